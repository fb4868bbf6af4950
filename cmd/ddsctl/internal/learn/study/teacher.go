package study

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/class/classlabs"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/owncopy"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/shell"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/watch"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/internal/base/text/hint"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// teacher connects a lesson with the terminal, the running lab and the learner's progress.
type teacher struct {
	*tutor
	ws       *workspace.Workspace
	lab      *labs.Lab
	shell    *shell.Shell
	equip    sync.Once          // starts the tool container
	ponder   sync.Once          // shows what to think about during a build
	trusted  bool               // the lab is started with --trust
	prepared bool               // the lab was started or repaired for this lesson
	started  *workspace.Ensured // the lab, if this lesson started it
	begun    bool               // the learner has worked on this lesson before
	known    []string           // the lab's tools that the learner has been told about
}

func newTeacher(ws *workspace.Workspace, lab *labs.Lab, store progress.Store) (*teacher, error) {
	done, err := store.Load(lab.Slug)
	if err != nil {
		return nil, err
	}
	t := &teacher{begun: len(done.Steps) > 0, ws: ws, lab: lab, tutor: newTutor(environmentOf(ws), lab.Project.Name)}
	t.shell, err = shell.New(ws, lab.Project.Name)
	return t, err
}

// trust sets whether the learner trusts the lab, and enables the tools that this allows at the prompt.
func (t *teacher) trust(trusted bool) {
	t.trusted = trusted
	t.tools = shell.ToolsOf(t.lab, trusted)
	t.shell.LabTools = t.tools
}

func (t *teacher) close() error { return t.shell.Close() }

// Show implements lesson.Screen.
func (t *teacher) Show(markdown string) error { return t.ws.Markdown(t.withTools(markdown)) }

// Ask implements lesson.Screen.
func (t *teacher) Ask(ctx context.Context, prompt string) (string, error) {
	return t.ws.Ask(ctx, prompt)
}

// Start implements lesson.Lab. The first call also repairs a running lab: it heals its faults and restarts its nodes. It asks before it does that to a
// lab that runs for something else than this lesson.
func (t *teacher) Start(ctx context.Context) error {
	if err := t.startLab(ctx); err != nil {
		return err
	}
	t.equip.Do(func() { // now, because the build of an image must not come between a step's faults and its commands
		_ = t.shell.Prepare(ctx, commandsOf(stepsOf(t.lab))...) // the first line that needs it tries again, and reports the error
	})
	return nil
}

func (t *teacher) startLab(ctx context.Context) error {
	l, running, err := t.running(ctx)
	switch {
	case err != nil:
		return err
	case l.Attached():
		return l.RequireRunning()
	case l.Condition == workspace.Stopped && !l.LostFiles(): // it resumes without its faults
	case !running:
		return t.up(ctx, t.lab.Slug, "")
	case t.prepared:
		return nil
	default:
		if err := t.mayRepair(ctx); err != nil {
			return err
		}
		if err := t.ws.HealAll(ctx, l); err != nil {
			return err
		}
	}

	t.prepared = true
	if found, ok := t.ws.Definition(ctx, l); ok && t.supersedes(found) {
		owncopy.Remember(found)
		return t.up(ctx, t.lab.Slug, "")
	}
	return t.env.update(ctx, t.ws.Console, l.Again())
}

// supersedes reports whether the lesson is about another version of a class's lab than the one that is running, which
// may lack its exercises.
func (t *teacher) supersedes(running *labs.Lab) bool {
	return t.lab.IsOriginal() && running.Slug == t.lab.Slug && running.ClassVersion() != t.lab.ClassVersion()
}

// running returns the lab of the lesson, and reports whether it is running.
func (t *teacher) running(ctx context.Context) (workspace.Lab, bool, error) {
	all, err := t.ws.Labs(ctx)
	for _, l := range all {
		if l.Name == t.lab.Project.Name && l.Exists() {
			return l, l.Condition == workspace.Running, nil
		}
	}
	return workspace.Lab{}, false, err
}

// mayRepair asks whether the running lab can be changed, unless the learner has begun this lesson before.
func (t *teacher) mayRepair(ctx context.Context) error {
	if t.begun {
		return nil
	}
	if err := t.Show(fmt.Sprintf("\n%s is already running. The lesson needs it in its original state: faults are healed, and changed nodes start again.\n", t.lab.Project.Name)); err != nil {
		return err
	}
	line, err := t.Ask(ctx, "[Enter: continue, q: stop] ")
	if err == nil && strings.TrimSpace(line) != "" {
		err = lesson.ErrStopped
	}
	return err
}

// up starts a lab, usually the one of the lesson. If it is running already, it keeps its name and its ports.
func (t *teacher) up(ctx context.Context, ref, variant string) error {
	t.prepared = true
	r, own := workspace.Request{Ref: ref}, ref == t.lab.Slug
	r.Source.Variant = variant
	if own {
		l, _, err := t.running(ctx)
		if err != nil {
			return err
		}
		r.OnImage = t.building
		r.Ref, r.IfRunning = classlabs.Ref(t.lab), workspace.Adapt
		r.Source.Name, r.Source.NoTraffic, r.Source.Trust = t.lab.Project.Name, l.Asked().NoTraffic, t.trusted
	}
	up, err := t.ws.Ensure(ctx, r)
	if own && up.Started() {
		t.started = up
		(&Lab{Lab: t.lab}).writeNote("started", []byte(t.instance(ctx)))
	}
	switch {
	case err != nil || up.Files == nil:
	case own:
		showUp(ctx, t.ws, up)
	default:
		up.SayUp()
	}
	return err
}

// instance identifies the running lab, until it is removed. It returns "" if there is none.
func (t *teacher) instance(ctx context.Context) string {
	l, _, _ := t.running(ctx)
	return instanceOf(l)
}

// instanceOf returns an ID that changes if a lab is removed and started again.
func instanceOf(l workspace.Lab) string {
	for _, c := range l.State.Containers {
		if c.Helper() == engine.HelperWire {
			return c.ID
		}
	}
	return ""
}

// startedEarlier reports whether an earlier sitting of the lesson has started the lab that is running.
func (t *teacher) startedEarlier(ctx context.Context) bool {
	started := string((&Lab{Lab: t.lab}).readNote("started"))
	return started != "" && started == t.instance(ctx)
}

// building gives the learner something to think about if the start has to build an image.
func (t *teacher) building(p engine.ImageProgress) {
	if p.Stage != engine.StageBuild && p.Stage != engine.StageBootstrap {
		return
	}
	t.ponder.Do(func() {
		text := "\n**The first start builds the lab's images.** That takes one to five minutes, and happens only once."
		if questions := lesson.Predictions(t.lab.Guide()); questions != "" {
			text += " Meanwhile, think about what you expect:\n\n" + questions
		}
		_ = t.Show(text + "\n") // the next step reports a screen that has gone
	})
}

// startOf returns the lab and the variant of a command that only starts a lab.
func startOf(command string) (ref, variant string, ok bool) {
	words := strings.Fields(command)
	if strings.ContainsAny(command, "|&;<>$`'\"") || len(words) < 4 || !slices.Equal(words[:3], []string{"ddsctl", "lab", "up"}) {
		return "", "", false
	}
	switch {
	case len(words) == 4 && !strings.HasPrefix(words[3], "-"):
		return words[3], "", true
	case len(words) == 6 && words[4] == "--variant":
		return words[3], words[5], true
	}
	return "", "", false
}

// Run implements lesson.Lab.
func (t *teacher) Run(ctx context.Context, command string) error {
	return t.run(ctx, command, io.Discard)
}

// run runs a command line, and writes a copy of its output to printed.
func (t *teacher) run(ctx context.Context, command string, printed io.Writer) error {
	if ref, variant, ok := startOf(command); ok { // without the suggestions that `lab up` prints
		err := t.up(ctx, ref, variant)
		if next := hint.Of(err); next != "" {
			err = fmt.Errorf("%w (%s)", err, next)
		}
		return err
	}
	return t.shell.Run(ctx, command, printed)
}

// Look implements lesson.Lab.
func (t *teacher) Look(ctx context.Context) error {
	l, running, err := t.running(ctx)
	if err != nil {
		return err
	}
	if !running {
		t.ws.Say("%s is not running", t.lab.Project.Name)
		t.ws.SayIfStopped(l)
		return nil
	}
	opened, err := t.ws.OpenLive(ctx, l)
	if err != nil {
		return err
	}
	defer func() { _ = opened.Close() }()
	return watch.Follow(ctx, t.ws.Console, opened, true, watch.Brief(t.ws.Console))
}
