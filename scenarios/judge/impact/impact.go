// Package impact decides whether the users of a workload feel a change, and allows for chance.
//
//	for _, usual := range impact.Measure(healthy) {
//		effect := usual.Compare(later, impact.Limits{Share: 0.02, Delay: 20 * time.Millisecond})
//		if effect.Failing == impact.Clear { ... }
//	}
package impact

import (
	"fmt"
	"math"
	"time"

	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// Figures are what the users of one workload got in a period.
type Figures struct {
	Workload string
	// Requests counts those with a known result, and Failed those of them that failed or never got a response.
	Requests, Failed float64
	P50, P99         float64 // in seconds

	period expect.Run
}

// Measure returns the figures of each workload that runs at the end of a period.
func Measure(period expect.Run) []Figures {
	if len(period.Snapshots) == 0 {
		return nil
	}
	var all []Figures
	for _, t := range period.Snapshots[len(period.Snapshots)-1].Traffic {
		all = append(all, measure(period, t.Workload))
	}
	return all
}

// overdue is the time after which a request without a response counts as failed.
const overdue = expect.SettleLimit / 2

func measure(period expect.Run, workload string) Figures {
	counts := period.Requests(workload)
	f := Figures{Workload: workload, Requests: float64(counts.Ended), Failed: float64(counts.Failed), period: period}
	if last := len(period.Snapshots) - 1; last >= 0 && period.Snapshots[last].Time.Sub(period.End) >= overdue {
		f.Requests = float64(counts.Due)
		f.Failed += float64(counts.Due - counts.Ended)
	}
	f.P50 = Value(period, "p50{workload=%s}", workload)
	f.P99 = Value(period, "p99{workload=%s}", workload)
	return f
}

// Value returns a value in the language of expectations, or 0 if the period does not have it.
func Value(period expect.Run, format string, args ...any) float64 {
	value, err := expect.CompileValue(fmt.Sprintf(format, args...))
	if err != nil {
		return 0
	}
	v, _ := value.Measure(period)
	return v
}

// FailedShare returns the fraction of the requests that failed, or 0 if there were none.
func (f Figures) FailedShare() float64 { return f.Failed / max(f.Requests, 1) }

// Rate returns the number of requests per second.
func (f Figures) Rate() float64 { return f.Requests / f.seconds() }

// SuccessRate returns the number of successful requests per second.
func (f Figures) SuccessRate() float64 { return (f.Requests - f.Failed) / f.seconds() }

func (f Figures) seconds() float64 { return max(f.period.End.Sub(f.period.Start), 1).Seconds() }

// MinShare is the smallest share of the requests whose failure users notice.
const MinShare = 0.02

// Limits are the smallest changes that users feel.
type Limits struct {
	Share float64       // of the requests that fail or are very slow, beyond the usual ones
	Delay time.Duration // by which a typical request takes longer, if that is also twice as long
}

// Sign is how sure it is that something has become worse.
type Sign int

// The signs, from the weakest to the strongest.
const (
	Absent   Sign = iota // the change is within the Limits
	Possible             // it is beyond them, but with so few requests that chance explains it
	Clear
)

// Effect compares a period with the usual figures.
type Effect struct {
	Figures      // of the period
	Failing Sign // more requests fail
	Slow    Sign // most requests take much longer, or some take much longer than the slowest usual ones
	Fewer   Sign // less than half as many requests succeed per second, perhaps because fewer are sent
}

const (
	slowFactor = 2   // by which a latency is higher than the usual one
	tailDelay  = 0.1 // seconds by which a very slow request exceeds the usual p99
	most       = 0.5 // of the requests
)

// Compare returns what has become worse in a period, compared with the usual figures f.
func (f Figures) Compare(period expect.Run, limits Limits) Effect {
	now := measure(period, f.Workload)
	e := Effect{Figures: now}
	e.Failing = limits.Exceeds(Part{f.Failed, f.Requests}, Part{now.Failed, now.Requests})
	e.Slow = limits.Slow(f.latencies(), now.latencies())
	if now.SuccessRate() < most*f.SuccessRate() {
		e.Fewer = signOf(CountsDiffer(now.Requests-now.Failed, f.Requests-f.Failed, now.seconds()/f.seconds()))
	}
	return e
}

func (f Figures) latencies() Latencies {
	return Latencies{Requests: f.Requests, Typical: f.P50, Tail: f.P99, Slower: func(seconds float64) float64 {
		share := Value(f.period, "slower{workload=%s,than=%.0fms}", f.Workload, math.Ceil(1000*seconds))
		return math.Round(share * f.Requests)
	}}
}

// Part is a number of requests with a bad result, out of a total.
type Part struct{ Count, Of float64 }

// Share returns the part as a fraction, or 0 if there were no requests.
func (p Part) Share() float64 { return p.Count / max(p.Of, 1) }

// Exceeds tests whether a part of the requests, such as the failed ones, is larger than usual.
func (l Limits) Exceeds(usual, now Part) Sign {
	if now.Share() <= usual.Share()+l.Share {
		return Absent
	}
	return signOf(moreOften(now.Count, now.Of, usual.Count, usual.Of, failurePrior))
}

// Latencies describes how long the requests of a period took, in seconds.
type Latencies struct {
	Requests, Typical, Tail float64
	// Slower counts the requests that took longer than some seconds.
	Slower func(seconds float64) float64
}

// Slow tests whether most requests take much longer than typical ones, or some much longer than the usual tail.
func (l Limits) Slow(usual, now Latencies) Sign {
	slower := func(than, delay, share float64) Sign {
		seconds := max(slowFactor*than, than+delay)
		slow := now.Slower(seconds)
		if slow <= share*now.Requests {
			return Absent
		}
		return signOf(moreOften(slow, now.Requests, usual.Slower(seconds), usual.Requests, latencyPrior))
	}

	delay := l.Delay.Seconds()
	return max(slower(usual.Typical, delay, most), slower(usual.Tail, max(delay, tailDelay), l.Share))
}

func signOf(beyondChance bool) Sign {
	if beyondChance {
		return Clear
	}
	return Possible
}
