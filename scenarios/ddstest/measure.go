package ddstest

import (
	"fmt"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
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
	seen := observe.Watch(s.ctx, s.lab, observe.Options{})
	defer seen.Close()

	s.must(fmt.Sprintf("expect %s within %v", condition, within), check.Expect(s.ctx, seen, condition, within))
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
		s.must("measure "+figure, check.NoFigure(nil))
	}
	return value
}

const (
	minMeasured   = 2 * time.Second // a shorter time may contain no whole report of the traffic
	firstSnapshot = time.Minute     // how long a busy engine may take to deliver it
)
