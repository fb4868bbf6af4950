package ddstest

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

// Expect waits until a condition is true, and fails the test if that takes longer than within. Only what is measured
// after the call counts. Conditions are written as in scenarios (docs/checks.md lists the figures):
//
//	errors > 90%
//	p99{from=api,to=db} < 50ms for 2s
//	nodes_down == 0
//
// With "for", the condition must be true in every measurement of that time, about two per second, so it needs steady
// traffic. A figure that cannot be measured meets no condition. Neither does any while a fault is known to have no effect.
func (s *System) Expect(condition string, within time.Duration) {
	s.t.Helper()
	start := time.Now()
	s.must(fmt.Sprintf("expect %s within %v", condition, within), await(s.ctx, s.lab, condition, within))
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
	seen := observe.Watch(s.ctx, s.lab, observe.Options{})
	defer seen.Close()
	start := seen.Now()
	end := start
	s.must("measure "+figure, seen.Await(s.ctx, start, start.Add(firstSnapshot), func(first telemetry.Snapshot) bool {
		end = first.Time.Add(max(over, minMeasured))
		return true
	}))
	run, err := seen.Settled(s.ctx, start, end, compiled)
	s.must("measure "+figure, err)
	value, ok := compiled.Measure(run)
	if !ok {
		s.must("measure "+figure, unmeasured(nil))
	}
	return value
}

const (
	minMeasured   = 2 * time.Second // a shorter time may contain no whole report of the traffic
	firstSnapshot = time.Minute     // how long a busy engine may take to deliver it
)

// unmeasured returns the error for a figure that has no value. cause may be nil.
func unmeasured(cause error) error {
	return hint.Wrap(errors.Join(errors.New("nothing was measured"), cause),
		"check the names in its labels; figures of requests need traffic, such as that of System.Traffic")
}

// await returns nil as soon as a lab meets a condition. If that takes too long, it returns the reason.
func await(ctx context.Context, lab observe.Source, condition string, within time.Duration) error {
	seen := observe.Watch(ctx, lab, observe.Options{})
	defer seen.Close()
	err := check.Until(ctx, seen, condition, seen.Now().Add(within), func(s telemetry.Snapshot) error {
		for _, f := range s.Faults {
			if f.Verified == string(wire.No) {
				return fmt.Errorf("it is true, but the fault %s %s has no effect", f.Kind, f.Target)
			}
		}
		return nil
	})
	if check.VerdictOf(err) == expect.Unknown {
		return unmeasured(err)
	}
	return err
}
