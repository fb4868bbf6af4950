package labtest

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/activity"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// Cue separates the preparation of a step from the experiment, which is all that an audience should see.
type Cue struct {
	Start <-chan struct{} // closed when the experiment may begin
	Begun func()          // called when it does
}

// await waits for the cue. The step's moment can only come after it.
func (d *Demonstrator) await(ctx context.Context, cue Cue) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-cue.Start:
	}

	d.tester.recorder.Note(recording.Note{})
	cue.Begun()
	return nil
}

// reset heals the lab, starts some files with a variant, and restores their traffic.
func (d *Demonstrator) reset(ctx context.Context, dir, variant string) error {
	if err := d.tester.restore(ctx, dir, variant); err != nil {
		return err
	}
	if err := d.tester.stage.Arrange(ctx, nil); err != nil {
		return err
	}
	return stoppable.Sleep(ctx, recordedCalm)
}

// show plays a step without an exercise.
func (d *Demonstrator) show(ctx context.Context, s lesson.Step, cue Cue) error {
	t := d.tester
	if s.Declared != nil {
		if err := d.reset(ctx, t.original, s.Declared.Variant); err != nil {
			return err
		}
	}
	if err := d.await(ctx, cue); err != nil {
		return err
	}

	if s.Declared != nil && len(s.Declared.Needs) > 0 { // they may be the step's fault, and depend on time
		if err := t.stage.Arrange(ctx, s.Declared.Needs); err != nil {
			return err
		}
	}
	defer t.recordClaims()
	return t.stage.Perform(ctx, s)
}

// exercise measures the number of a question, or solves a task.
func (d *Demonstrator) exercise(ctx context.Context, ex format.Exercise, cue Cue) error {
	dir, err := d.filesFor(ctx, ex)
	if err != nil {
		return err
	}
	if err := d.reset(ctx, dir, ex.Variant); err != nil {
		return err
	}

	if ex.Predict != nil {
		return d.measure(ctx, ex, cue)
	}
	return d.solve(ctx, ex, cue)
}

func (d *Demonstrator) measure(ctx context.Context, ex format.Exercise, cue Cue) error {
	t := d.tester
	l, err := t.running(ctx)
	if err != nil {
		return err
	}

	env := t.stage.Env
	return env.Using(ctx, *l.Running, ex.ID, func(lab labenv.LiveLab, doing func(activity.Activity)) (err error) {
		options := exercise.Options{Slug: l.Slug, Folder: l.Folder(), Workloads: l.Workloads(), Progress: doing}
		options.Measured = d.anticipate(ctx, lab, *ex.Predict.Number, options, cue)
		if ctx.Err() != nil {
			return ctx.Err()
		}

		// Whether a disturbed measurement is repeated depends on the answer, so it should be a right one.
		t.evidence, err = exercise.Collect(ctx, lab, ex, cmp.Or(t.givenNumber(ex), anyAnswer(ex)), options)
		t.recordAttempt(recording.Measured, 0, gradeNow(ex, t.evidence))
		return err
	})
}

// anticipate calms the lab before the cue, and measures after it. It returns nil, but not before the cue, if the lab
// must be measured from the start. That includes a measurement that the audience has not seen.
func (d *Demonstrator) anticipate(
	ctx context.Context, lab labenv.LiveLab, n format.Number, options exercise.Options, cue Cue,
) *exercise.Sample {
	var begun time.Time
	cued := make(chan struct{})
	go func() {
		defer close(cued)
		_ = d.await(ctx, cue) // the caller checks ctx
		begun = time.Now()
	}()

	var sample *exercise.Sample
	if len(n.Measure.Steps) > 0 {
		sample = exercise.Anticipate(ctx, lab, n, cued, options)
	}

	<-cued
	if sample == nil || sample.From.Before(begun) {
		return nil
	}
	return sample
}

// solve carries out the solution of a task, and checks it. Edits are applied before the cue, unless the change itself
// is part of the experiment.
func (d *Demonstrator) solve(ctx context.Context, ex format.Exercise, cue Cue) error {
	t := d.tester
	solution := t.solutions[ex.ID]
	if why := t.whyNot(ctx, ex.ID, solution); why != "" {
		return errors.New(why)
	}

	rounds := solution.Rounds()
	if len(rounds) == 1 && len(rounds[0].Commands) == 0 {
		if err := t.carryOut(ctx, rounds[0], ex.Variant, d.edits); err != nil {
			return err
		}
		_ = stoppable.Sleep(ctx, recordedCalm) // await reports an interruption
		rounds = nil
	}
	if err := d.await(ctx, cue); err != nil {
		return err
	}

	for _, round := range rounds {
		if err := t.carryOut(ctx, round, ex.Variant, d.edits); err != nil {
			return err
		}
	}
	result, err := t.grade(ctx, ex, nil)
	t.recordAttempt(recording.Solution, 0, result)
	return err
}
