package play

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

const (
	// recoveryTimeout is how long a lab has to recover once the faults of a run are healed.
	recoveryTimeout = 10 * time.Second
	// failureSlack is the share of the requests that may fail beyond that at the start.
	failureSlack = 0.1
)

// unrecovered waits until a lab works as it did at the start of the run. It returns what is still wrong, or "".
func unrecovered(ctx context.Context, seen *observe.Buffer, start telemetry.Snapshot) string {
	why := damage(start, seen.Last())
	if why == "" {
		return ""
	}

	err := seen.Await(ctx, seen.Now(), seen.Now().Add(recoveryTimeout), func(s telemetry.Snapshot) bool {
		why = damage(start, s)
		return why == ""
	})
	if !errors.Is(err, observe.ErrTimeout) {
		return ""
	}
	return fmt.Sprintf("the system has not recovered %s after the end of the run: %s", recoveryTimeout, why)
}

// damage describes how a Snapshot is worse than the one at the start, or returns "".
func damage(start, now telemetry.Snapshot) string {
	if share := failing(now); share > failing(start)+failureSlack {
		return numfmt.Percent(share) + " of the requests fail"
	}
	return observe.Unready(now)
}

// failing returns the share of the requests that fail.
func failing(s telemetry.Snapshot) float64 {
	var ended, failed float64
	for _, t := range s.Traffic {
		ended, failed = ended+t.Achieved, failed+t.Achieved-t.Succeeded
	}

	if ended == 0 {
		return 0
	}
	return failed / ended
}
