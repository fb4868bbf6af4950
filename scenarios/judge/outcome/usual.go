package outcome

import (
	"cmp"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// usual is the latency of a workload while no fault is active.
type usual struct {
	p50, p99 float64
	watched  time.Duration // how long it was learned
	seen     time.Time
	normal   time.Time // when the workload was last not slow, or had a fault to explain it
}

const (
	// minWatched is the time from which a usual latency counts.
	minWatched = 3 * time.Second
	// acceptAfter is the time after which a latency that no fault explains is the usual one.
	acceptAfter = 2 * time.Minute
	// A percentile is slow at slowFactor times its usual value, if it has also risen by these seconds. Smaller changes
	// happen on any busy machine.
	slowFactor             = 3
	minP50Rise, minP99Rise = 0.02, 0.15
)

// learn follows an improvement faster than a decline, because the first figures may be those of a start.
func (u *usual) learn(s telemetry.Snapshot, t telemetry.Traffic, slow bool) {
	const improveWithin, declineWithin, maxInterval = 3 * time.Second, time.Minute, 2 * time.Second
	interval := min(max(s.Time.Sub(u.seen), 0), maxInterval)
	u.seen = s.Time
	if !slow || len(s.Faults) > 0 {
		u.normal = s.Time
	}

	switch {
	case len(s.Faults) > 0 || t.Latency.P99 == 0:
	case u.p99 == 0 || s.Time.Sub(u.normal) > acceptAfter:
		u.p50, u.p99 = t.Latency.P50, t.Latency.P99
	case !slow:
		follow := func(old, value float64) float64 {
			within := declineWithin
			if value < old || u.watched < minWatched {
				within = improveWithin
			}
			return old + (value-old)*interval.Seconds()/within.Seconds()
		}
		u.p50, u.p99 = follow(u.p50, t.Latency.P50), follow(u.p99, t.Latency.P99)
		u.watched += interval
	}
}

// slowdown returns the zero value unless the workload is much slower than usual.
func (u *usual) slowdown(t telemetry.Traffic) slowdown {
	// The p99 of a few requests is the slowest one, which proves nothing.
	const minCount, fewRequests, enoughForP99 = 3, 10, 200
	l, slowTail := t.Latency, max(slowFactor*u.p99, u.p99+minP99Rise)
	hasTail := l.Count >= enoughForP99 || (l.Count > fewRequests && l.P90 > slowTail)
	switch {
	case u.watched < minWatched || l.Count < minCount:
	case l.P50 > max(slowFactor*u.p50, u.p50+minP50Rise, u.p99):
		return slowdown{workload: t.Workload, median: true, now: l.P50, before: u.p50}
	case hasTail && l.P99 > slowTail:
		return slowdown{workload: t.Workload, now: l.P99, before: u.p99}
	}
	return slowdown{}
}

// pilesUp reports whether far more requests are open than those that have ended explain. They are in no error rate yet.
func (u *usual) pilesUp(t telemetry.Traffic) bool {
	const burst, minSeconds = 5, 0.25
	explained := max(t.Asked, t.Achieved) * max(2*t.Latency.P99, slowFactor*u.p99, minSeconds)
	return t.Asked > 0 && float64(t.InFlight) > burst+explained
}

// worse orders slowdowns by what the typical user feels.
func worse(a, b slowdown) int {
	switch {
	case a.median == b.median:
		return cmp.Compare(a.now, b.now)
	case a.median:
		return 1
	}
	return -1
}
