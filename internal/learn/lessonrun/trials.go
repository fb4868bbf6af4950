package lessonrun

import (
	"context"
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/grader"
	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/internal/learn/review"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

// trialRunner runs the trials for the cards of a lesson in the background, while the learner reads. Call stop before
// anything else uses the lab.
type trialRunner struct {
	env     labenv.Env
	project string
	slug    string

	// measured has the valid trials of the declared designs, by experiment. A running job may change it.
	measured map[string]experiment.Table
	skip     atomic.Pointer[func()] // nil unless a job has been started
	done     chan struct{}
}

var errSkipped = errors.New("the trial was skipped")

// start runs a job. Its context ends if it is skipped.
func (c *trialRunner) start(ctx context.Context, job func(skippable context.Context, skip func())) {
	c.stop()
	skippable, cancel := context.WithCancelCause(ctx)
	skip, done := func() { cancel(errSkipped) }, make(chan struct{})
	c.skip.Store(&skip)
	c.done = done

	go func() {
		defer close(done)
		job(skippable, skip)
	}()
}

// busy reports whether a job is running.
func (c *trialRunner) busy() bool {
	select {
	case <-c.done:
		return false
	default:
		return c.skip.Load() != nil
	}
}

// stop skips the rest of a running trial, and waits until its failure has ended.
func (c *trialRunner) stop() {
	c.skipRunning()
	c.wait("restoring the lab")
	c.skip.Store(nil)
}

// skipRunning skips the rest of a running trial without waiting. Any goroutine may call it.
func (c *trialRunner) skipRunning() {
	if skip := c.skip.Load(); skip != nil {
		(*skip)()
	}
}

// wait shows a line of progress until a running job has ended.
func (c *trialRunner) wait(text string) {
	if c.busy() {
		defer c.env.Working(text)()
		<-c.done
	}
}

func (c *trialRunner) keep(e format.Experiment, trial experiment.Trial) {
	if !trial.Valid() || trial.Design == experiment.Solution {
		return
	}
	if c.measured == nil {
		c.measured = map[string]experiment.Table{}
	}

	trial.Seen = nil
	c.measured[e.Name] = c.measured[e.Name].With(trial)
}

func (c *trialRunner) has(e format.Experiment, design string) bool {
	return slices.ContainsFunc(c.measured[e.Name].Trials, func(t experiment.Trial) bool { return t.Row() == design })
}

// measureControl starts the trial of the control for a task with files, unless it has had one. It leaves a lab alone
// that runs the learner's copy, which may be half edited.
func (c *trialRunner) measureControl(ctx context.Context, e format.Experiment, task format.Exercise) {
	c.stop()
	control := e.Designs[0]
	l, err := grader.OpenLab(ctx, c.env, c.project)
	if err != nil || !l.IsOurs() || l.Folder() != nil || c.has(e, control.Label) {
		return
	}

	c.env.Say("meanwhile, ddsctl measures the design %q for comparison", control.Label)
	quiet := c.env.Quiet() // messages would overwrite the prompt
	c.start(ctx, func(skippable context.Context, _ func()) {
		// Only the end of the lesson interrupts a change of the lab, because the task needs a whole one.
		if control.Variant == task.Variant || grader.RestoreOriginal(ctx, quiet, c.project, control.Variant) == nil {
			trial := c.try(ctx, skippable, e, control.Label, func(experiment.Trial) {})
			c.keep(e, trial)
			if !trial.Began.IsZero() && e.Needs != nil {
				_ = c.env.Bench(c.project).Reset(ctx, e) // the next attempt restores the lab again
			}
		}
		_ = grader.NewGrader(quiet, c.project).Establish(ctx, task) // applying the learner's files reports a broken lab
	})
}

// compare measures the design that the lab runs, unless that has had a trial, and calls show whenever the table
// changes.
func (c *trialRunner) compare(ctx context.Context, comparison experiment.Comparison, show func(experiment.Comparison)) {
	c.stop()
	e := comparison.Recorded.Experiment
	earlier := c.measured[e.Name].Trials
	if comparison.Subject == "" {
		comparison.Subject = experiment.Solution
	}
	if comparison.NeedsNoTrial() && len(earlier) < len(experiment.Designs(e)) {
		show(comparison)
		return
	}
	if c.has(e, comparison.Subject) {
		comparison.Measured = earlier
		c.keepTable(comparison)
		show(comparison)
		return
	}

	report := func(trial experiment.Trial) {
		comparison.Subject, comparison.Measured = trial.Row(), append(slices.Clip(earlier), trial)
		if trial.Valid() {
			c.keepTable(comparison)
		}
		show(comparison)
	}
	report(experiment.Trial{Design: comparison.Subject})

	c.start(ctx, func(skippable context.Context, skip func()) {
		defer c.env.Page.Interruptible(skip)()
		c.keep(e, c.try(ctx, skippable, e, comparison.Subject, report))
	})
}

// keepTable remembers a table with the learner's own trials for the end of the path. If it lacks the control, the
// recorded table says more.
func (c *trialRunner) keepTable(comparison experiment.Comparison) {
	if comparison.HasControl() {
		review.KeepTable(c.slug, comparison.Recorded.Experiment.Name, comparison.Card(time.Now()).Table)
	}
}

// try runs a trial on the design that the lab has, and reports its result. Its faults and rates end with it.
func (c *trialRunner) try(
	ctx, skippable context.Context, e format.Experiment, design string, report func(experiment.Trial),
) experiment.Trial {
	e.Lasts = false
	order := experiment.Order{Experiment: e, Trial: experiment.Trial{Design: design}, Commands: ctx}
	trial, _ := c.env.Bench(c.project).Try(skippable, order, report) // an error is the trial's problem
	return trial
}
