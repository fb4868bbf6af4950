package lessonrun

import (
	"context"
	"fmt"
	"io"
	"sync"

	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/learn/grader"
	"github.com/ddsctl/ddsctl/internal/learn/labcopy"
	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/internal/learn/lessonrun/perform"
	"github.com/ddsctl/ddsctl/internal/learn/note"
	"github.com/ddsctl/ddsctl/internal/shell"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/internal/workspace/watch"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// labDriver starts the lab of a lesson, runs command lines in it, and shows the lesson's texts.
type labDriver struct {
	ws       *workspace.Workspace
	Lab      *labs.Lab
	env      labenv.Env
	project  string
	shell    *shell.Shell
	tools    shell.LabTools     // that its prompt runs
	equip    sync.Once          // starts the tool container
	ponder   sync.Once          // shows what to think about during a build
	Trusted  bool               // the lab is started with --trust
	prepared bool               // the lab was started or repaired for this lesson
	started  *workspace.Ensured // the lab, if this lesson started it
	begun    bool               // the learner has worked on this lesson before
	known    []string           // the lab's tools that the learner has been told about
}

func newLabDriver(ws *workspace.Workspace, lab *labs.Lab, store progress.Store) (*labDriver, error) {
	done, err := store.Load(lab.Slug)
	if err != nil {
		return nil, err
	}
	t := &labDriver{begun: len(done.Steps) > 0, ws: ws, Lab: lab, env: labenv.Of(ws), project: lab.Project.Name}
	t.shell, err = shell.New(ws, lab.Project.Name)
	return t, err
}

// trust sets whether the learner trusts the lab, and enables the tools that this allows at the prompt.
func (d *labDriver) trust(trusted bool) {
	d.Trusted = trusted
	d.tools = shell.ToolsOf(d.Lab, trusted)
	d.shell.LabTools = d.tools
}

// Close ends the shell of the lesson. The lab keeps running.
func (d *labDriver) Close() error { return d.shell.Close() }

// Show implements lesson.Screen.
func (d *labDriver) Show(markdown string) error { return d.ws.Markdown(d.withTools(markdown)) }

// Ask implements lesson.Screen.
func (d *labDriver) Ask(ctx context.Context, prompt string) (string, error) {
	return d.ws.Ask(ctx, prompt)
}

// Start implements lesson.Lab. The first call also repairs a running lab: it heals its faults and restarts its nodes.
// It asks before it does that to a lab that runs for something else than this lesson.
func (d *labDriver) Start(ctx context.Context) error {
	if err := d.startLab(ctx); err != nil {
		return err
	}
	d.equip.Do(func() { // now, because the build of an image must not come between a step's faults and its commands
		// The first line that needs it tries again, and reports the error.
		_ = d.shell.Prepare(ctx, CommandsOf(StepsOf(d.Lab))...)
	})
	return nil
}

func (d *labDriver) startLab(ctx context.Context) error {
	l, running, err := d.running(ctx)
	switch {
	case err != nil:
		return err
	case l.Attached():
		return l.RequireRunning()
	case l.Condition == workspace.Stopped && !l.LostFiles(): // it resumes without its faults
	case !running:
		return d.up(ctx, d.Lab.Slug, "")
	case d.prepared:
		return nil
	default:
		if err := d.mayRepair(ctx); err != nil {
			return err
		}
		if err := d.ws.HealAll(ctx, l); err != nil {
			return err
		}
	}

	d.prepared = true
	if found, ok := d.ws.Definition(ctx, l); ok && d.supersedes(found) {
		labcopy.Remember(found)
		return d.up(ctx, d.Lab.Slug, "")
	}
	return d.env.Update(ctx, d.ws.Console, l.Again())
}

// supersedes reports whether the lesson is about another version of a class's lab than the one that is running, which
// may lack its exercises.
func (d *labDriver) supersedes(running *labs.Lab) bool {
	return d.Lab.IsOriginal() && running.Slug == d.Lab.Slug && running.ClassVersion() != d.Lab.ClassVersion()
}

// running returns the lab of the lesson, and reports whether it is running.
func (d *labDriver) running(ctx context.Context) (workspace.Lab, bool, error) {
	all, err := d.ws.Labs(ctx)
	for _, l := range all {
		if l.Name == d.Lab.Project.Name && l.Exists() {
			return l, l.Condition == workspace.Running, nil
		}
	}
	return workspace.Lab{}, false, err
}

// mayRepair asks whether the running lab can be changed, unless the learner has begun this lesson before.
func (d *labDriver) mayRepair(ctx context.Context) error {
	if d.begun {
		return nil
	}
	text := fmt.Sprintf("\n%s is already running. The lesson needs it in its original state: "+
		"faults are healed, and changed nodes start again.\n", d.Lab.Project.Name)
	if err := d.Show(text); err != nil {
		return err
	}
	goesOn, err := d.ws.AskToContinue(ctx)
	if err == nil && !goesOn {
		err = lesson.ErrStopped
	}
	return err
}

// up starts a lab, usually the one of the lesson. If it is running already, it keeps its name and its ports.
func (d *labDriver) up(ctx context.Context, ref, variant string) error {
	d.prepared = true
	r, own := workspace.Request{Ref: ref}, ref == d.Lab.Slug
	r.Source.Variant = variant
	if own {
		l, _, err := d.running(ctx)
		if err != nil {
			return err
		}
		r.OnImage, r.NeedsTraffic = d.building, d.Lab.Format != nil && d.Lab.Format.HasExercises()
		r.Ref, r.IfRunning = handout.Ref(d.Lab), workspace.Adapt
		r.Source.Name, r.Source.NoTraffic, r.Source.Trust = d.Lab.Project.Name, l.Asked().NoTraffic, d.Trusted
	}
	up, err := d.ws.Ensure(ctx, r)
	if own && up.Started() {
		d.started = up
		note.Write(d.Lab.Slug, "started", []byte(d.instance(ctx)))
	}
	switch {
	case err != nil || up.Files == nil:
	case own:
		labenv.ShowUp(ctx, d.ws, up)
	default:
		up.SayUp()
	}
	return err
}

// instance identifies the running lab, until it is removed. It returns "" if there is none.
func (d *labDriver) instance(ctx context.Context) string {
	l, _, _ := d.running(ctx)
	return labenv.InstanceOf(l)
}

// building gives the learner something to think about if the start has to build an image.
func (d *labDriver) building(p engine.ImageProgress) {
	if p.Stage != engine.StageBuild && p.Stage != engine.StageBootstrap {
		return
	}
	d.ponder.Do(func() {
		text := "\n**The first start builds the lab's images.** That takes one to five minutes, and happens only once."
		if questions := lesson.Predictions(d.Lab.Guide()); questions != "" {
			text += " Meanwhile, think about what you expect:\n\n" + questions
		}
		_ = d.Show(text + "\n") // the next step reports a screen that has gone
	})
}

// Run implements lesson.Lab.
func (d *labDriver) Run(ctx context.Context, command string) error {
	return d.RunLine(ctx, command, io.Discard)
}

// RunLine runs a command line, and writes a copy of its output to printed.
func (d *labDriver) RunLine(ctx context.Context, command string, printed io.Writer) error {
	if ref, variant, ok := perform.StartOf(command); ok { // without the suggestions that `lab up` prints
		err := d.up(ctx, ref, variant)
		if next := hint.Of(err); next != "" {
			err = fmt.Errorf("%w (%s)", err, next)
		}
		return err
	}
	return d.shell.Run(ctx, command, printed)
}

// Look implements lesson.Lab.
func (d *labDriver) Look(ctx context.Context) error {
	l, running, err := d.running(ctx)
	if err != nil {
		return err
	}
	if !running {
		d.ws.Say("%s is not running", d.Lab.Project.Name)
		d.ws.SayIfStopped(l)
		return nil
	}
	opened, err := d.ws.OpenLive(ctx, l)
	if err != nil {
		return err
	}
	defer func() { _ = opened.Close() }()
	return watch.Follow(ctx, d.ws.Console, opened, true, watch.Brief(d.ws.Console))
}

// RestoreFiles implements perform.Performer.
func (d *labDriver) RestoreFiles(ctx context.Context, variant string) error {
	return grader.RestoreOriginal(ctx, d.env, d.project, variant)
}

// Abbreviated implements perform.Performer.
func (d *labDriver) Abbreviated(line string) string {
	short, _ := d.tools.Shorten(line)
	return short
}

// Echo implements perform.Performer.
func (d *labDriver) Echo(line string) { d.env.Say("$ %s", d.Abbreviated(line)) }

// ShowClaims implements perform.Performer.
func (d *labDriver) ShowClaims(checked perform.Claims) { checked.Say(d.env.Console) }
