package study

import (
	"context"
	"errors"

	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// exercises opens the lab in its current state.
func (t *teacher) exercises(ctx context.Context) (*Lab, error) {
	return Open(ctx, t.ws, t.lab.Project.Name)
}

var _ lesson.Anticipator = (*teacher)(nil)

// Prepare implements lesson.Tasks. A task with files goes on after an error, which may be in the learner's files.
func (t *teacher) Prepare(ctx context.Context, ex format.Exercise) error {
	err := t.prepare(ctx, ex)
	if err != nil && ex.Edit != nil && ctx.Err() == nil {
		t.ws.Report(ctx, err)
		return nil
	}
	return err
}

func (t *teacher) prepare(ctx context.Context, ex format.Exercise) error {
	l, err := t.exercises(ctx)
	if err != nil || l.running == nil || l.running.Attached() {
		return err
	}
	if err := establish(ctx, t.ws, l, ex); err != nil {
		return err
	}
	if back := l.backToCopy(); ex.Edit != nil && back != "" {
		t.ws.Say("%s", back)
	}
	opened, err := t.ws.OpenLive(ctx, *l.running)
	if err != nil {
		return err
	}
	defer func() { _ = opened.Close() }()
	return opened.RestoreTraffic(ctx)
}

// Attempt implements lesson.Tasks.
func (t *teacher) Attempt(ctx context.Context, ex format.Exercise, answer string) (bool, error) {
	measured := t.anticipated(ctx, ex)
	l, err := t.exercises(ctx)
	if err != nil {
		return false, err
	}
	if ex.Do == nil && needsLab(ex) && l.running != nil && !l.running.Attached() && l.keepsCopy(ex) {
		err = runCopy(ctx, t.ws, l, ex) // `lab apply` ends the variant if it replaces the original lab
	}
	var result exercise.Result
	if err == nil {
		result, err = attempt(ctx, t.ws, l, ex, answer, measured)
	}
	if err != nil {
		if ctx.Err() != nil {
			return false, err
		}
		t.ws.Report(ctx, err) // for example, the task needs a copy of the lab
		return false, nil
	}
	state, err := tellResult(t.ws.Console, l, ex, result)
	if err != nil {
		return false, err
	}
	if ex.Predict != nil && len(result.Checks) > 0 {
		t.measured[ex.ID] = result.Checks[0].Measured
	}
	if !result.Passed() {
		sayWorth(t.ws.Console, ex, result, state, "s shows the explanation")
	}
	l.Sheet().Submit(ctx, t.ws.Console, result.Passed())
	return result.Passed(), nil
}

// Hint implements lesson.Tasks.
func (t *teacher) Hint(ctx context.Context, ex format.Exercise) error {
	l, err := t.exercises(ctx)
	if err != nil {
		return err
	}
	err = Hint(ctx, t.ws.Console, l, ex)
	if errors.Is(err, progress.ErrNoHint) {
		t.ws.Say("%v; s shows the explanation", progress.ErrNoHint)
		return nil
	}
	return err
}

// Reveal implements lesson.Tasks.
func (t *teacher) Reveal(ctx context.Context, ex format.Exercise) error {
	l, err := t.exercises(ctx)
	if err != nil {
		return err
	}
	if measured := t.measured[ex.ID]; measured != "" {
		t.ws.Tell("the lab measured %s", measured)
	}
	return Reveal(ctx, t.ws.Console, l, ex, false)
}
