package exercise

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

// throughout keeps the totals of a workload. The traffic client counts them also while no ddsctl is running.
func (c *collector) throughout(ctx context.Context, t format.Throughout, sample *Sample) {
	err := c.seen.Await(ctx, time.Time{}, time.Now().Add(wireTimeout), func(s telemetry.Snapshot) bool {
		w, ok := trafficOf(t.Workload, s)
		if ok {
			totals := telemetry.Traffic{Workload: w.Workload, Interrupted: w.Interrupted}
			totals.TotalSucceeded, totals.TotalFailed = w.TotalSucceeded, w.TotalFailed
			sample.Snapshots = []telemetry.Snapshot{{Time: s.Time, Traffic: []telemetry.Traffic{totals}}}
		}
		return ok
	})
	if !errors.Is(err, observe.ErrTimeout) {
		sample.note(err)
	}
}

// trafficOf returns the first report of a workload.
func trafficOf(workload string, snapshots ...telemetry.Snapshot) (telemetry.Traffic, bool) {
	for _, s := range snapshots {
		for _, t := range s.Traffic {
			if t.Workload == workload {
				return t, true
			}
		}
	}
	return telemetry.Traffic{}, false
}

func gradeThroughout(t format.Throughout, s Sample) (verdict expect.Verdict, why string) {
	const again = ", so the task starts again"
	switch w, ok := trafficOf(t.Workload, s.Snapshots...); {
	case !ok:
		return expect.Unknown, "there is no report of " + t.Workload + ": `ddsctl traffic show` lists what is running"
	case w.TotalFailed > uint64(t.Failed):
		all := w.TotalFailed + w.TotalSucceeded
		return expect.Fails, fmt.Sprintf("%d of the %d requests of %s failed%s", w.TotalFailed, all, t.Workload, again)
	case w.TotalSucceeded == 0:
		return expect.Fails, t.Workload + " has had no successful request" + again
	case w.Interrupted:
		return expect.Fails, t.Workload + " was paused, which real users would have noticed" + again
	}
	return expect.Holds, ""
}

// startAgain undoes the learner's work, and only then restarts the count. Otherwise, checking twice would pass.
func (c *collector) startAgain(ctx context.Context, t format.Throughout) error {
	// Undoing a change of the workload restarts it.
	stop := format.Step{Traffic: &format.TrafficStep{Workload: t.Workload}}
	var sample Sample
	undo, err := c.steps(ctx, append(slices.Clone(t.Reset), stop), &sample)
	sample.note(err)
	undo()
	if sample.Problem != "" && ctx.Err() == nil {
		return fmt.Errorf("start the task again, because its first check failed: %s", sample.Problem)
	}
	return ctx.Err()
}
