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
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

// Expect is Until for a user's own test. No condition is met while a fault is known to have no effect.
func Expect(ctx context.Context, seen *observe.Buffer, condition string, within time.Duration) error {
	err := Until(ctx, seen, condition, seen.Now().Add(within), func(s telemetry.Snapshot) error {
		for _, f := range s.Faults {
			if f.Verified == string(wire.No) {
				return fmt.Errorf("it is true, but the fault %s %s has no effect", f.Kind, f.Target)
			}
		}
		return nil
	})
	if ctx.Err() == nil && VerdictOf(err) == expect.Unknown {
		return NoFigure(err)
	}
	return err
}

// NoFigure returns the error for a figure that has no value. cause may be nil.
func NoFigure(cause error) error {
	return hint.Wrap(errors.Join(errors.New("nothing was measured"), cause),
		"check the names in its labels; figures of requests need traffic, from System.Traffic or ddsctl traffic start")
}
