package study

import (
	"context"
	"errors"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/member"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

// exercises opens the lab in its current state.
func (t *teacher) exercises(ctx context.Context) (*Lab, error) {
	return Open(ctx, t.ws, t.lab.Project.Name)
}

// Prepare implements lesson.Tasks. It leaves an edited copy of the lab alone, because the task may be about it.
func (t *teacher) Prepare(ctx context.Context, ex format.Exercise) error {
	l, err := t.exercises(ctx)
	if err != nil || l.running == nil || l.running.Attached() {
		return err
	}
	if changed, err := l.ChangedFiles(); err != nil || len(changed) > 0 {
		return errors.Join(err, t.ws.HealAll(ctx, *l.running))
	}
	return restoreLab(ctx, t.ws, l, ex.ID, ex.Variant)
}

// Attempt implements lesson.Tasks.
func (t *teacher) Attempt(ctx context.Context, ex format.Exercise, answer string) (bool, error) {
	l, err := t.exercises(ctx)
	if err != nil {
		return false, err
	}
	result, err := Attempt(ctx, t.ws, l, ex, answer)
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
		member.SubmitTries(ctx, t.ws.Console, l.Slug, false)
		return false, nil
	}
	member.SubmitPassed(ctx, t.ws.Console, l.Slug, false)
	return true, nil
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
