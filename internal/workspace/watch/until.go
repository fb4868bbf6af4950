package watch

import (
	"context"
	"errors"
	"time"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

// Until waits until a lab meets a condition, and then prints its last Snapshot. It also prints that if the time is up,
// which is an error with the exit code Unmet. An interruption is an error too, so that no test passes by it.
func Until(
	ctx context.Context, con *console.Console, lab observe.Source, condition string, within time.Duration,
) error {
	seen := observe.Watch(ctx, lab, observe.Options{})
	defer seen.Close()

	con.Say("waiting up to %v for %s", within, condition)
	begin := seen.Now()
	err := check.Expect(ctx, seen, condition, within)
	switch {
	case err == nil:
		con.Say("%s, after %v", condition, seen.Now().Sub(begin).Round(100*time.Millisecond))
	case ctx.Err() != nil:
		return context.Cause(ctx)
	case seen.Err() != nil:
		return seen.Err()
	default:
		err = exit.AsUnmet(err)
	}

	if last := seen.Last(); !last.Time.IsZero() {
		return errors.Join(err, View(con, true)(last))
	}
	return err
}
