package grader

import (
	"context"
	"errors"
	"io/fs"
	"path/filepath"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/labcopy"
	"github.com/ddsctl/ddsctl/internal/learn/workbench"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// taskCopy is the learner's copy during a task with files.
type taskCopy struct {
	task      string // the ID of the exercise
	lab       *Lab   // as it was when the task began
	files     workbench.Files
	saved     chan struct{}
	taken     string // the version of the files that was applied last
	announced string // the version whose save the learner has been told about
	restored  string // their version after the learner has restored one, until that is applied

	simulates  bool                 // the task has simulated checks
	screened   string               // the version that they have judged last
	simulation *exercise.Simulation // what they have found, or nil if they are to run in the nodes

	changed time.Time   // when the applied version was new, or zero
	usual   []complaint // of the nodes before they ran the learner's files for this task
	told    []string    // the places of the exceptions that were printed for that version
	telling sync.Mutex  // for told, while the checks run

	earlier []engine.Container // the nodes before they ran the learner's files for this task
}

// Copy implements lesson.Copier.
func (g *Grader) Copy(ctx context.Context, ex format.Exercise) *lesson.Copy {
	g.copy = nil
	l, err := g.Exercises(ctx)
	if err != nil || !l.IsOurs() {
		return nil // Prepare reports the error
	}
	own, err := labcopy.Ensure(ctx, l.Lab, ex.Edit.Files...)
	if errors.Is(err, fs.ErrPermission) {
		err = hint.Wrap(err, "start the lesson again in a folder that you can write to")
	}
	if err != nil {
		g.env.Report(ctx, err)
		return nil
	}
	if own.News != "" {
		g.env.Say("%s", own.News)
	}
	l.Lab = own.Lab
	b := &taskCopy{task: ex.ID, lab: l, saved: make(chan struct{}, 1), simulates: len(exercise.SimulatedNodes(ex)) > 0}
	b.files = workbench.Files{Dir: own.Dir, Absolute: own.Absolute}
	for _, name := range ex.Edit.Files { // other files may be written by the lab itself
		b.files.Patterns = append(b.files.Patterns, filepath.Base(name))
	}
	b.taken = b.files.Version()
	go b.files.Watch(ctx, b.taken, b.saved)
	g.copy = b
	return &lesson.Copy{Dir: b.files.Dir, Saved: b.saved}
}

func (b *taskCopy) editedFiles(ex format.Exercise) []labcopy.File {
	return labcopy.Files(b.lab.Lab, b.files.Dir, ex.Edit.Files)
}

// request returns the request that makes a running lab use the copy for a task.
func (b *taskCopy) request(running workspace.Lab, ex format.Exercise) workspace.Request {
	r := running.Again()
	if running.Source != b.files.Absolute {
		r = running.AgainFrom(b.files.Absolute)
	}
	r.Source.Variant = ex.Variant
	return r
}

// copyOf returns the copy if the lesson keeps it for this exercise, and nil otherwise.
func (g *Grader) copyOf(ex format.Exercise) *taskCopy {
	if g.copy != nil && g.copy.task == ex.ID {
		return g.copy
	}
	return nil
}

// Apply implements lesson.Copier.
func (g *Grader) Apply(ctx context.Context, ex format.Exercise) error {
	if g.apply(ctx, g.copy, ex) {
		g.env.Say("the lab runs your files")
	}
	return ctx.Err()
}

// apply makes the lab run the copy, and reports whether it does. A mistake in the files is shown.
func (g *Grader) apply(ctx context.Context, b *taskCopy, ex format.Exercise) bool {
	b.forgetSave()
	if version := b.files.Version(); version != b.taken {
		g.announceSave(b, version)
		if b.changed.IsZero() {
			g.noteUsual(ctx, b, ex)
		}
		b.taken, b.changed, b.told = version, time.Now(), nil
	}
	stop := b.whenSaved(ctx, func() { g.env.Say("saved again: this change follows when the lab has the previous one") })
	err := g.start(ctx, b, ex)
	stop()
	if err != nil && ctx.Err() == nil {
		g.reportSlip(ctx, err)
		_ = b.lab.Sheet().KeepSource(ex, b.files.SourceOf(ex.Edit.Files)) // the next check reports an error
	}
	return err == nil
}

func (g *Grader) reportSlip(ctx context.Context, err error) {
	g.env.Report(ctx, err)
	g.env.Say("nothing was checked: correct this and save again, or enter u to restore the file")
}

// start makes the lab run the copy, also if the learner has removed the lab. It parses the programs of the task first,
// which is much quicker than replacing a node, and afterwards if their node was down.
func (g *Grader) start(ctx context.Context, b *taskCopy, ex format.Exercise) error {
	files := b.editedFiles(ex)
	unparsed, err := g.parse(ctx, labcopy.Programs(files))
	if err != nil {
		return err
	}
	running, err := g.env.Find(ctx, g.project)
	if err != nil {
		running = *b.lab.Running // applying reports an engine that is down
	}

	stopTelling := g.tellExceptionsOfNew(ctx, b, ex, running.State.Containers)
	err = g.env.Apply(ctx, b.request(running, ex))
	stopTelling()
	if crash := g.crashBehind(ctx, err, b, files); crash != nil {
		return crash
	}
	if err != nil {
		return labcopy.ExplainMistake(err, files, labcopy.EditedWords(ctx, b.lab.Lab, b.files.Dir, ex.Edit.Files)...)
	}

	_, err = g.parse(ctx, unparsed)
	return err
}

// parse parses programs in the running lab. If there is none, they all stay unparsed.
func (g *Grader) parse(ctx context.Context, programs []labcopy.Program) (unparsed []labcopy.Program, err error) {
	if len(programs) == 0 {
		return nil, nil
	}
	running, err := g.env.Find(ctx, g.project)
	if err != nil {
		return programs, nil
	}
	lab, err := g.env.Connect(ctx, running)
	if err != nil {
		return programs, nil
	}
	defer func() { _ = lab.Close() }()
	return labcopy.ParseProgram(ctx, lab, programs)
}

// attemptCopy runs the simulated checks, applies the copy if none of them fails, and runs the other checks. A save
// starts all of that again. The end of running stops the checks, but only the end of ctx interrupts the update of the
// lab, which would leave nodes missing.
func (g *Grader) attemptCopy(
	ctx, running context.Context, b *taskCopy, ex format.Exercise, release func(),
) (Grade, error) {
	onlyRestored := b.restored != b.taken && b.restored == b.files.Version()
	b.restored = ""
	if onlyRestored { // that is no attempt at the task
		release()
		return Grade{}, g.Apply(ctx, ex)
	}

	for {
		switch slip := g.screen(running, b, ex); {
		case running.Err() != nil:
			return Grade{}, running.Err()
		case slip != nil:
			g.reportSlip(ctx, slip)
			_ = b.lab.Sheet().KeepSource(ex, b.files.SourceOf(ex.Edit.Files)) // the next check reports an error
			return Grade{Ending: Rejected}, nil
		case b.simulation.Rejects():
			grade, err := g.rejectCopy(ctx, b, ex)
			if err != nil && ctx.Err() == nil { // for example, the Compose file has just been broken
				g.env.Report(ctx, err)
			}
			return grade, ctx.Err()
		}

		release()
		if running.Err() != nil {
			return Grade{}, running.Err()
		}
		if b.simulates && b.files.Version() != b.screened {
			continue
		}
		if !g.apply(ctx, b, ex) || running.Err() != nil {
			return Grade{}, running.Err()
		}
		if grade, again := g.checkApplied(running, b, ex); !again {
			return grade, running.Err()
		}
	}
}

// checkApplied checks the lab that runs the copy. again reports whether a save has ended the checks.
func (g *Grader) checkApplied(ctx context.Context, b *taskCopy, ex format.Exercise) (grade Grade, again bool) {
	checking, stop := context.WithCancel(ctx)
	var watching sync.WaitGroup
	var mistake *complaint
	watching.Go(func() {
		if again = b.awaitChange(checking, b.taken); again {
			g.AcknowledgeSave(ex) // ending the checks can take seconds
		}
		stop()
	})
	watching.Go(func() {
		if mistake = g.awaitSlip(checking, b, ex); mistake != nil {
			stop()
		}
	})
	grade, err := g.attempt(checking, ex, "")
	stop()
	watching.Wait()

	switch {
	case grade.Passed() || ctx.Err() != nil:
		return grade, false
	case again:
		return grade, true
	case mistake != nil && err == nil: // the checks had already reached their verdict
		g.tellException(b, *mistake)
	case mistake != nil:
		g.reportSlip(ctx, errors.New(mistake.String()))
	}
	if err != nil && !errors.Is(err, context.Canceled) {
		g.env.Report(ctx, err)
	}
	return grade, false
}

// forgetSave drops the notice of a save whose files are about to be read.
func (b *taskCopy) forgetSave() {
	select {
	case <-b.saved:
	default:
	}
}

// awaitChange reports whether the files differ from a version before ctx ends.
func (b *taskCopy) awaitChange(ctx context.Context, version string) bool {
	for {
		select {
		case <-ctx.Done():
			return false
		case <-b.saved:
			if b.files.Version() != version {
				return true
			}
		}
	}
}
