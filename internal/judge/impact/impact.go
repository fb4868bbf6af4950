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
	if now.FailedShare() > f.FailedShare()+limits.Share {
		e.Failing = signOf(moreOften(now.Failed, now.Requests, f.Failed, f.Requests, failurePrior))
	}
	typical := f.slower(now, max(slowFactor*f.P50, f.P50+limits.Delay.Seconds()), most)
	e.Slow = max(typical, f.slower(now, max(slowFactor*f.P99, f.P99+tailDelay), limits.Share))
	if now.SuccessRate() < most*f.SuccessRate() {
		e.Fewer = signOf(CountsDiffer(now.Requests-now.Failed, f.Requests-f.Failed, now.seconds()/f.seconds()))
	}
	return e
}

// slower tests whether more than a share of the requests now take longer than some seconds, and more than usual.
func (f Figures) slower(now Figures, seconds, share float64) Sign {
	count := func(of Figures) float64 {
		slow := Value(of.period, "slower{workload=%s,than=%.0fms}", f.Workload, math.Ceil(1000*seconds))
		return math.Round(slow * of.Requests)
	}
	slow := count(now)
	if slow <= share*now.Requests {
		return Absent
	}
	return signOf(moreOften(slow, now.Requests, count(f), f.Requests, latencyPrior))
}

func signOf(beyondChance bool) Sign {
	if beyondChance {
		return Clear
	}
	return Possible
}
