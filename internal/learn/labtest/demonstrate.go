package labtest

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"

	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/grader"
	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/internal/learn/lessonrun"
	"github.com/ddsctl/ddsctl/internal/learn/lessonrun/perform"
	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/shell"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/activity"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// Demonstrator plays single steps of a lesson for an audience, in any order, and tasks with their model solutions.
// Like `lab test`, it never opens a learner's progress. It does one thing at a time: further calls wait.
type Demonstrator struct {
	Lab   *labs.Lab
	Steps []lesson.Step
	// Borrowed is the lab of the same name, if it is stopped or its owner has agreed to its use. Close restores it.
	Borrowed *workspace.Lab
	// Adopted means that Close removes the Borrowed lab instead.
	Adopted bool

	busy      sync.Mutex
	tester    *tester
	temporary string
	edits     backup
	claimed   bool // the project is this Demonstrator's to change
}

// NewDemonstrator reads a lab. It needs no engine yet. doing gets what the lab is busy with. Close it afterwards.
func NewDemonstrator(
	ctx context.Context, config workspace.Config, ref string, trusted bool, doing func(activity.Activity),
) (*Demonstrator, error) {
	lab, steps, err := lessonrun.Open(ctx, ref, trusted)
	if err != nil {
		return nil, err
	}
	t := &tester{lab: lab, trusted: trusted, original: handout.Ref(lab)}
	if t.solutions, err = lab.ModelSolutions(); err != nil {
		return nil, err
	}
	t.quiet = workspace.New(config, console.New(nil, &t.output, &statusWriter{&t.output, doing}))
	t.ws, t.stage = t.quiet, perform.Stage{Env: labenv.Of(t.quiet), Project: lab.Project.Name, Performer: t}
	return &Demonstrator{Lab: lab, Steps: steps, tester: t, edits: backup{}}, nil
}

// statusWriter is an output.Status.
type statusWriter struct {
	io.Writer
	doing func(activity.Activity)
}

func (w *statusWriter) Status(doing activity.Activity) { w.doing(doing) }

// Start starts the lab, so that the first step need not wait for it.
func (d *Demonstrator) Start(ctx context.Context) error {
	d.busy.Lock()
	defer d.busy.Unlock()
	return d.start(ctx)
}

func (d *Demonstrator) start(ctx context.Context) (err error) {
	t := d.tester
	if t.shell != nil {
		return nil
	}
	if !d.claimed && d.Borrowed == nil {
		if l, err := t.ws.Lookup(ctx, t.lab.Project.Name); err == nil && l.Name == t.lab.Project.Name {
			return hint.Wrap(fmt.Errorf("%s is in use", l.Name), "start the lecture again, so that it can ask for it")
		}
	}
	d.claimed = true
	up, err := t.ws.Ensure(ctx, t.request(t.original, ""))
	t.started = append(t.started, up)
	if err != nil {
		return err
	}
	if d.temporary, err = os.MkdirTemp(t.ws.SharedFolder(ctx), "ddsctl-lecture-"); err != nil {
		return err
	}
	if t.shell, err = shell.New(t.quiet, t.lab.Project.Name); err != nil {
		return err
	}
	t.shell.LabTools = shell.ToolsOf(t.lab, t.trusted)
	// The first line that needs it tries again, and reports the error.
	_ = t.shell.Prepare(ctx, lessonrun.CommandsOf(d.Steps)...)
	return t.shell.Isolate(filepath.Join(d.temporary, "home"))
}

// Play brings the lab into the state that a step needs, plays the step at the cue, and waits for its moment. The
// recorder gets the Snapshots and the verdicts, under the step's name.
func (d *Demonstrator) Play(
	ctx context.Context, s lesson.Step, name string, recorder *recording.Recorder, cue Cue,
) error {
	d.busy.Lock()
	defer d.busy.Unlock()
	if ctx.Err() != nil {
		return ctx.Err()
	}
	if s.Withheld != "" {
		return errors.New(needsTrust)
	}
	if err := d.start(ctx); err != nil {
		return err
	}
	t := d.tester
	t.recorder, t.current, t.checked = recorder, t.original, perform.Claims{}
	recorder.Begin(name)
	ctx, cancel := context.WithCancel(ctx)
	var following sync.WaitGroup
	defer following.Wait()
	defer cancel()
	following.Go(func() {
		for ctx.Err() == nil {
			t.followLab(ctx, recordedInterval)
			_ = stoppable.Sleep(ctx, recordedInterval)
		}
	})
	var err error
	if s.Exercise == nil {
		err = d.show(ctx, s, cue)
	} else {
		err = d.exercise(ctx, *s.Exercise, cue)
	}
	t.testMoment(ctx, lessonrun.DeclarationOf(t.lab.Format, s), err == nil)
	return err
}

// filesFor returns the lab that an exercise starts with: the original, or a copy with the edits of all earlier tasks,
// whether they were played or not.
func (d *Demonstrator) filesFor(ctx context.Context, ex format.Exercise) (string, error) {
	t := d.tester
	if !(&grader.Lab{Lab: t.lab}).AboutCopy(ex) {
		return t.original, nil
	}
	if t.edited == "" {
		dir := filepath.Join(d.temporary, "edited", t.lab.Slug)
		if _, err := labs.Init(ctx, handout.Resolve(t.original), dir); err != nil {
			return "", err
		}
		t.edited = dir
	}
	err := d.edits.restore(t.edited)
	for _, s := range d.Steps {
		switch {
		case s.Exercise == nil:
		case s.Exercise.ID == ex.ID:
			return t.edited, err
		case s.Exercise.Edit != nil:
			err = errors.Join(err, d.edit(s.Exercise.ID))
		}
	}
	return t.edited, err
}

// edit writes the solution of a task into the copy.
func (d *Demonstrator) edit(task string) (err error) {
	solution := d.tester.solutions[task]
	if !solution.Acts() {
		return fmt.Errorf("the earlier task %s has no `solution` in the answers file", task)
	}
	for _, round := range solution.Rounds() {
		for _, edit := range round.Edits {
			err = errors.Join(err, d.edits.replace(d.tester.edited, edit))
		}
	}
	return err
}

// Close removes the lab, or brings a borrowed one back to its own files. It does so even if ctx has ended.
func (d *Demonstrator) Close(ctx context.Context) (err error) {
	d.busy.Lock()
	defer d.busy.Unlock()
	t := d.tester
	defer t.ws.Close()
	ctx = context.WithoutCancel(ctx)
	if t.shell != nil {
		err = t.shell.Close()
	}
	if d.claimed && d.Adopted {
		_, failure := t.ws.Down(ctx, d.Borrowed.Name, lifecycle.DownOptions{})
		err = errors.Join(err, failure)
	} else if d.claimed && d.Borrowed != nil {
		err = errors.Join(err, d.giveBack(ctx))
	}
	return errors.Join(err, t.removeLabs(ctx), os.RemoveAll(d.temporary))
}

// giveBack restores the Borrowed lab. If its start was interrupted, it has no faults, and its helpers may not run yet.
func (d *Demonstrator) giveBack(ctx context.Context) (err error) {
	t, env := d.tester, d.tester.stage.Env
	l, missing := env.Find(ctx, d.Borrowed.Name)
	hasStarted := t.shell != nil
	isStopped := l.Condition == workspace.Stopped
	if missing != nil || (isStopped && !hasStarted) {
		return nil
	}

	if hasStarted && !isStopped {
		err = env.HealLab(ctx, l)
	}
	err = errors.Join(err, env.Update(ctx, env.Console, d.Borrowed.Again()))
	return errors.Join(err, t.stage.Arrange(ctx, nil))
}
