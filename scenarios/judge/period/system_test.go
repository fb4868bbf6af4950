package period_test

import (
	"cmp"
	"context"
	"math"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
	"github.com/ddsctl/ddsctl/scenarios/traffic/protocol"
)

var origin = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)

// system is a server, its traffic, and the way its Snapshots arrive. Its times count from origin.
type system struct {
	rate             float64
	poisson          bool
	latency, timeout time.Duration
	refused, lost    float64 // fractions of the requests; a lost one times out
	freeze, thaw     time.Duration

	late    float64 // the fraction of Snapshots that repeat the previous report
	missing float64 // the fraction of Snapshots that never arrive
}

// healthy returns a system without faults.
func healthy(rate float64) system {
	return system{rate: rate, latency: 5 * time.Millisecond, timeout: 2 * time.Second}
}

// between returns a number whose logarithm is uniformly distributed.
func between(r *rand.Rand, low, high float64) float64 { return low * math.Pow(high/low, r.Float64()) }

func milliseconds(r *rand.Rand, low, high float64) time.Duration {
	return time.Duration(between(r, low, high)) * time.Millisecond
}

func anySystem(r *rand.Rand) system {
	sometimes := func(value float64) float64 { return value * float64(r.IntN(3)/2) }
	s := system{
		rate: between(r, 1, 1000), poisson: r.IntN(2) == 0,
		latency: milliseconds(r, 1, 400), timeout: milliseconds(r, 200, 8000),
		refused: sometimes(between(r, 0.001, 1)), lost: sometimes(between(r, 0.001, 1)),
		late: sometimes(r.Float64() / 2), missing: sometimes(r.Float64() / 5),
	}
	if r.IntN(2) == 0 {
		s.freeze = milliseconds(r, 1000, 12000)
		s.thaw = s.freeze + milliseconds(r, 200, 30000)
	}
	return s
}

// request returns what happens to a request.
func (s system) request(r *rand.Rand, due time.Duration) traffic.Result {
	result := traffic.Result{Due: due, Sent: due, End: due + time.Duration(float64(s.latency)*between(r, 0.5, 2))}
	if result.End >= s.freeze && due < s.thaw {
		result.End += s.thaw - max(due, s.freeze)
	}
	switch {
	case r.Float64() < s.refused:
		result.Kind = protocol.KindRefused
		result.End = due
	case r.Float64() < s.lost, result.End > due+s.timeout:
		result.Kind = protocol.KindTimeout
		result.End = due + s.timeout
	}
	return result
}

// lab plays a system in virtual time. It counts with the traffic client's code, and is the Clock of its Buffer.
type lab struct {
	system
	random *rand.Rand
	seen   *observe.Buffer
	ledger *traffic.Ledger

	now, next      time.Duration
	requests, open []traffic.Result
	shown, held    *telemetry.Traffic // the report in the last Snapshot, and those that have not arrived yet
}

func start(s system, random *rand.Rand) *lab {
	spec := workload.Spec{Name: "users", Target: []string{"redis://store"}, Timeout: workload.Duration(s.timeout)}
	l := &lab{system: s, random: random, ledger: traffic.NewLedger(spec, "client")}
	l.seen = observe.New(l)
	return l
}

func (l *lab) Now() time.Time { return origin.Add(l.now) }

// Wait advances to the next Snapshot.
func (l *lab) Wait(context.Context, time.Time, <-chan struct{}) {
	report := l.advance()
	if l.held != nil {
		report.Due = l.held.Due.Then(report.Due)
	}
	if l.shown != nil && l.random.Float64() < l.late {
		l.held = &report
	} else {
		l.shown = &report
		l.held = nil
	}
	if l.random.Float64() >= l.missing {
		l.seen.Add(telemetry.Snapshot{Time: l.Now(), Window: period.Step, Traffic: []telemetry.Traffic{*l.shown}})
	}
}

// advance makes the requests of one report.
func (l *lab) advance() telemetry.Traffic {
	l.now += period.Step
	for l.next < l.now {
		r := l.request(l.random, l.next)
		l.ledger.DueAt(r.Due, false)
		l.requests = append(l.requests, r)
		l.open = append(l.open, r)
		gap := 1.0
		if l.poisson {
			gap = l.random.ExpFloat64()
		}
		l.next += time.Duration(gap / l.rate * float64(time.Second))
	}
	l.open = slices.DeleteFunc(l.open, func(r traffic.Result) bool {
		if r.End < l.now {
			l.ledger.End(r)
		}
		return r.End < l.now
	})
	report := l.ledger.Window(period.Step, len(l.open))
	report.Due.Start = origin
	return report
}

// truth describes the requests that were due in a period.
type truth struct {
	requests, failed int
	latencies        []time.Duration // sorted; refused requests have none
}

func (l *lab) truth(from, to time.Duration) (t truth) {
	for _, r := range l.requests {
		if r.Due < from || r.Due >= to {
			continue
		}
		t.requests++
		if r.Kind != "" {
			t.failed++
		}
		if r.Kind != protocol.KindRefused {
			t.latencies = append(t.latencies, r.End-r.Due)
		}
	}
	slices.SortFunc(t.latencies, cmp.Compare)
	return t
}
