package check

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

// Expect is Until for a user's own test. No condition is met while a fault is known to have no effect.
func Expect(ctx context.Context, seen *observe.Buffer, condition string, within time.Duration) error {
	begin := seen.Now()
	err := Until(ctx, seen, condition, begin.Add(within), func(s telemetry.Snapshot) error {
		for _, f := range s.Faults {
			if f.Verified == string(wire.No) {
				return fmt.Errorf("it is true, but the fault %s %s has no effect", f.Kind, f.Target)
			}
		}
		return nil
	})
	if err == nil || ctx.Err() != nil {
		return err
	}

	if VerdictOf(err) == expect.Unknown {
		err = NoFigure(err)
	}
	if gap := hostload.GapIn(seen.Since(begin), begin, seen.Now()); gap.Why != "" {
		return fmt.Errorf("%s, so this may not be the lab's fault: %w", gap.Why, err)
	}
	return err
}

// NoFigure returns the error for a figure that has no value. cause may be nil.
func NoFigure(cause error) error {
	return hint.Wrap(errors.Join(errors.New("nothing was measured"), cause),
		"check the names in its labels; figures of requests need traffic, which `ddsctl traffic start` sends")
}
