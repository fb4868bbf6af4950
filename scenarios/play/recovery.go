package play

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/impact"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/judge/recovery"
)

const (
	// recoveryTimeout is how long a lab has to recover once the faults of a run are healed.
	recoveryTimeout = 10 * time.Second
	// usualPeriod is the time before a run that shows how the healthy lab works.
	usualPeriod = 2 * time.Second
)

// unrecovered waits until a lab works as it did before the start of a run. It returns what is still wrong, or "".
func unrecovered(ctx context.Context, seen *observe.Buffer, start time.Time) string {
	// The run may have changed the load, so latencies and the calls behind the service can rightly differ.
	goal := recovery.Goal{Within: recoveryTimeout}
	for _, usual := range impact.Measure(seen.Period(start.Add(-usualPeriod), start)) {
		isSending := func(t telemetry.Traffic) bool { return t.Workload == usual.Workload && t.Asked+t.Achieved > 0 }
		if slices.ContainsFunc(seen.Last().Traffic, isSending) {
			usual.P50, usual.P99 = 0, 0
			goal.Users = append(goal.Users, usual)
		}
	}

	result, err := recovery.Await(ctx, seen, seen.Now(), goal)
	if err != nil || !result.Never() {
		return ""
	}
	return fmt.Sprintf("the system has not recovered %s after the end of the run: %s", recoveryTimeout, result.Broken)
}
