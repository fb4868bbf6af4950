package step

import (
	"context"
	"errors"
	"fmt"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/invariant"
)

// checkInvariant carries out a step with the key invariant. The first one with its text takes the baseline, and later
// ones are judged against that, so that what earlier runs have broken does not count.
func (r *Runner) checkInvariant(ctx context.Context, s Step) Outcome {
	lab := invariant.Lab{Seen: r.Seen, Nodes: r.Lab}
	i := format.Invariant{Name: s.Invariant, Command: (*format.Command)(s.Run)}
	if s.When == "" { // otherwise, within is the timeout of the condition
		i.Within = s.Within
	}
	before, known := r.baselines[i.Name]
	if !known {
		before = lab.Baseline(ctx, i, r.Seen.Now())
		if r.baselines == nil {
			r.baselines = map[string]invariant.Reading{}
		}
		r.baselines[i.Name] = before
	}
	switch {
	case before.Err != nil:
		return Outcome{Output: before.Output, Err: check.Unmeasured(before.Err)}
	case !before.Usable():
		err := fmt.Errorf("it did not hold before the fault, and has no number (measured: %s)", before.Measured)
		return Outcome{Output: before.Output, Err: check.Unmeasured(err)}
	case !known:
		return Outcome{Output: before.Output}
	}
	after := lab.Await(ctx, i, before, r.Seen.Now())
	return Outcome{Output: after.Output, Err: judgeChange(before, after)}
}

// judgeChange returns nil if an invariant has survived.
func judgeChange(before, after invariant.Reading) error {
	measured := "measured " + after.Since(before)
	switch change := new(invariant.Ledger).Compare("", before, after); {
	case change.Passes():
		return nil
	case change == invariant.Worsened:
		return errors.New(measured)
	case after.Err != nil:
		return check.Unmeasured(after.Err)
	case change == invariant.Shifted:
		return check.Unmeasured(errors.New(measured + ": it was broken already, and one error can cancel another"))
	}
	return check.Unmeasured(errors.New(measured + ": there was nothing left to lose"))
}
