package ddstest

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/hint"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// Expect waits until a condition is true, and fails the test if that takes longer than within. Only what is measured
// after the call counts. Conditions are written as in scenarios (docs/scenarios.md lists the figures):
//
//	errors > 90%
//	p99{from=api,to=db} < 50ms for 2s
//	nodes_down == 0
//
// With "for", the condition must be true in every measurement of that time, about two per second, so it needs steady
// traffic. A figure that cannot be measured meets no condition. Neither does any while a fault is known to have no effect.
func (s *System) Expect(condition string, within time.Duration) {
	s.t.Helper()
	compiled, err := expect.CompileCondition(condition)
	s.must("expect", err)
	start := time.Now()
	ctx, cancel := context.WithTimeout(s.ctx, within)
	defer cancel()
	s.must(fmt.Sprintf("expect %s within %v", condition, within), await(compiled, start, s.lab.Snapshots(ctx)))
	s.t.Logf("ddstest: %s, after %v", condition, time.Since(start).Round(100*time.Millisecond))
}

// Figure measures a figure such as errors, p99{from=api,to=db} or max(memory{node=db}) for the given time, at least two
// seconds, and returns it in its base unit: seconds, bytes, a fraction of 1. It fails the test if nothing was measured.
func (s *System) Figure(figure string, over time.Duration) float64 {
	s.t.Helper()
	compiled, err := expect.CompileValue(figure)
	if err == nil && compiled.Windowed() {
		err = fmt.Errorf("%q has a window, but a test has no phases or steps: leave it out", figure)
	}
	s.must("measure", err)
	run := expect.Run{Start: time.Now()}
	ctx, cancel := context.WithTimeout(s.ctx, max(over, minMeasured)+firstSnapshot)
	defer cancel()
	var lost error
	for snapshot, err := range s.lab.Snapshots(ctx) {
		if lost = err; err != nil {
			continue
		}
		run.Snapshots, run.End = append(run.Snapshots, snapshot), snapshot.Time
		if run.End.Sub(run.Snapshots[0].Time) >= max(over, minMeasured) {
			value, ok := compiled.Measure(run)
			if !ok {
				s.must("measure "+figure, errUnmeasured)
			}
			return value
		}
	}
	s.must("measure "+figure, errors.Join(errors.New("the measurements ended early"), lost))
	return 0
}

const (
	minMeasured   = 2 * time.Second // a shorter time may contain no whole report of the traffic
	firstSnapshot = time.Minute     // how long a busy engine may take to deliver it
)

var errUnmeasured = hint.Wrap(errors.New("nothing was measured"), "check the names in its labels; figures of requests need traffic, such as that of System.Traffic")

// await returns nil as soon as the Snapshots meet a condition. If they end before, it returns the reason.
func await(condition expect.Expectation, start time.Time, snapshots iter.Seq2[telemetry.Snapshot, error]) error {
	var seen []telemetry.Snapshot
	why := errUnmeasured
	for snapshot, err := range snapshots {
		if err != nil {
			if !errors.Is(err, context.DeadlineExceeded) {
				why = err
			}
			continue
		}
		// The first reports of the traffic client contain requests from before the call.
		snapshot.Traffic = slices.DeleteFunc(slices.Clone(snapshot.Traffic), func(t telemetry.Traffic) bool {
			return !t.Since.IsZero() && t.Since.Before(start)
		})
		seen = append(seen, snapshot)
		if !condition.Met(seen, snapshot.Time) {
			if result := condition.Judge(expect.Run{Start: start, End: snapshot.Time, Snapshots: seen}); result.Verdict == expect.Fails {
				why = fmt.Errorf("measured %s", result.Measured)
			} else if result.Verdict == expect.Holds {
				why = fmt.Errorf("measured %s overall, but the condition did not stay true in each measurement", result.Measured)
			}
			continue
		}
		i := slices.IndexFunc(snapshot.Faults, func(f telemetry.Fault) bool { return f.Verified == string(wire.No) })
		if i < 0 {
			return nil
		}
		why = fmt.Errorf("it is true, but the fault %s %s has no effect", snapshot.Faults[i].Kind, snapshot.Faults[i].Target)
	}
	return why
}
