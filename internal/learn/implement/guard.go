package implement

import (
	"context"

	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/trial"
)

// guard is the trial around one run of the program, from its start to the verdict of the rules.
type guard struct {
	*trial.Trial
	seen *observe.Buffer
}

// beginTrial starts the program, and guards its run. The caller must call endTrial.
func (t *tester) beginTrial(ctx context.Context, doing func(string), onFlood func()) error {
	if err := t.start(ctx, doing, onFlood); err != nil {
		return err
	}

	seen := observe.Watch(ctx, t.lab, observe.Options{})
	begun, err := trial.Begin(ctx, t.lab, seen, trial.Options{})
	if err != nil {
		seen.Close()
		return err
	}

	t.guard = &guard{begun, seen}
	return nil
}

// endTrial returns the outcome of a run that proves nothing, and false if the run counts. A fault without effect does
// not spoil the whole run: a check is unknown then, and a search does not count that fault.
func (t *tester) endTrial(ctx context.Context) (_ outcome, isSpoilt bool) {
	g := t.guard
	if g == nil {
		return outcome{}, false
	}
	t.guard = nil
	defer g.seen.Close()
	defer g.End()

	if ctx.Err() != nil {
		return outcome{}, false
	}
	spoilt := g.Check(ctx, trial.NoEffect)
	t.disturbed = spoilt.Why
	return outcome{verdict: expect.Unknown, why: spoilt.Why}, spoilt.Cause != ""
}
