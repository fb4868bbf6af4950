package history

import (
	"maps"
	"math"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Users is what the users of some workloads got in each interval.
//
// Served, Failed and Waiting divide the requests per second that they have sent. Counting requests only when they end
// would leave a gap while they wait, and make a spike when they time out. So the growth of a backlog is Waiting, and
// the requests with which a backlog shrinks only contribute their share of failures.
type Users struct {
	Times                   []time.Time
	Served, Failed, Waiting []float64
	// P99 is the latency of the slowest workload, in seconds.
	P99 []float64
}

// Users returns the last n intervals of the workloads for which counts is true.
func (h *History) Users(n int, counts func(workload string) bool) Users {
	times := last(h.Times, n)
	unknown := func() []float64 { return slices.Repeat([]float64{math.NaN()}, len(times)) }
	u := Users{times, unknown(), unknown(), unknown(), unknown()}
	add := func(a, b float64) float64 { return a + b }
	for _, name := range slices.Sorted(maps.Keys(h.Workloads)) {
		if w := h.Workloads[name]; counts(name) {
			merge(u.Served, w.served.Last(n), add)
			merge(u.Failed, w.failed.Last(n), add)
			merge(u.Waiting, w.waiting.Last(n), add)
			merge(u.P99, w.P99.Last(n), math.Max)
		}
	}
	return u
}

// merge combines the known values of a series with those of another.
func merge(into, values []float64, combine func(a, b float64) float64) {
	for i, v := range last(values, len(into)) {
		switch {
		case math.IsNaN(into[i]):
			into[i] = v
		case !math.IsNaN(v):
			into[i] = combine(into[i], v)
		}
	}
}

// flow is what the users of a workload got in an interval, in requests per second.
type flow struct {
	served, failed, waiting float64

	report telemetry.Traffic
	seen   time.Time
}

func (f flow) total() float64 { return f.served + f.failed + f.waiting }

// hasBacklog reports whether a workload has more open requests than the latency of its responses explains.
func hasBacklog(t telemetry.Traffic) bool {
	const chance, minSeconds = 2, 0.25
	return float64(t.InFlight) > chance+t.Succeeded*max(1.5*t.Latency.P99, minSeconds)
}

// next returns the flow for the following report of a workload.
func (f flow) next(t telemetry.Traffic, now time.Time) flow {
	before := f.report
	if !t.Since.IsZero() && t.Since.Equal(before.Since) { // the client has not reported again yet
		return f
	}

	next := flow{served: t.Succeeded, failed: max(t.Achieved-t.Succeeded, 0), waiting: t.Dropped, report: t, seen: now}
	seconds, continues := f.interval(t, now)
	if !continues {
		return next
	}
	if t.TotalSucceeded+t.TotalFailed > 0 { // the totals also cover the reports that a recording has left out
		next.served = float64(t.TotalSucceeded-before.TotalSucceeded) / seconds
		next.failed = float64(t.TotalFailed-before.TotalFailed) / seconds
	}

	ended, opened := next.served+next.failed, t.InFlight-before.InFlight
	growth := float64(opened) / seconds
	switch {
	case ended == 0 && opened <= 0 && hasBacklog(t): // no more can be sent, as in a closed loop
		next.waiting = max(next.waiting, f.total(), 1)
	case hasBacklog(t) && (ended == 0 || (opened > 1 && growth > ended/8)):
		next.waiting += growth
	case hasBacklog(before) && opened < 0 && ended > f.total():
		share := max(ended+growth, f.total()) / ended
		next.served *= share
		next.failed *= share
	}
	return next
}

// interval returns the seconds from the flow's report to the next one, and whether that continues it.
func (f flow) interval(t telemetry.Traffic, now time.Time) (seconds float64, continues bool) {
	const shortest, longest = 100 * time.Millisecond, 3 * time.Second
	before, passed := f.report, now.Sub(f.seen)
	if passed <= longest && !before.Since.IsZero() {
		passed = t.Since.Sub(before.Since)
	}

	restarted := t.TotalSucceeded < before.TotalSucceeded || t.TotalFailed < before.TotalFailed
	return passed.Seconds(), passed >= shortest && passed <= longest && !restarted
}
