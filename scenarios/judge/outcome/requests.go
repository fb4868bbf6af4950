package outcome

import (
	"maps"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/diagram"
	"github.com/ddsctl/ddsctl/scenarios/judge/symptom"
)

// Requests is how the requests of users fare at one moment.
type Requests struct {
	// State is Unmeasured if no request ends or waits.
	State State
	// Unknown means that the traffic client has not reported, so nobody knows whether there are requests.
	Unknown bool
	// Rate is the number of requests that end per second, and Failed the fraction of them that fail.
	Rate, Failed float64
	// P99 is that of the slowest workload, in seconds.
	P99 float64

	workloads []string // those that count
	partial   bool     // others are running too
	failing   []string // those with errors
	stalled   []string // those that get no response
	open      int      // requests
	waiting   int      // the open requests of the workloads that have far more than usual
	slow      slowdown
	unsent    float64 // per second, for lack of a connection
	limited   bool    // by the client
	before    baseline
}

// slowdown is a percentile of a workload's latency that has risen far above its usual value.
type slowdown struct {
	workload    string
	median      bool // or else the p99
	now, before float64
}

// badShare is the fraction of failed requests above which the outcome is bad.
const badShare = 0.01

// smallShare is the fraction of failed requests below which a few seconds can pass without a failure.
const smallShare = 0.05

// users follows the workloads that count.
type users struct {
	now   Requests
	usual map[string]*usual
}

func (u *users) add(s telemetry.Snapshot, counts func(workload string) bool) {
	r := Requests{Unknown: series.TrafficUnmeasured(s), before: u.now.before}
	var succeeded float64
	for _, t := range s.Traffic {
		if !counts(t.Workload) {
			r.partial = true
			continue
		}

		steady := t.Steadied()
		r.workloads = append(r.workloads, t.Workload)
		if steady.ErrorRate() > 0 {
			r.failing = append(r.failing, t.Workload)
		}
		r.open += t.InFlight
		r.Rate += steady.Achieved
		succeeded += steady.Succeeded
		r.P99 = max(r.P99, steady.Latency.P99)
		r.unsent += symptom.Unsent(steady) - steady.Dropped
		r.limited = r.limited || steady.AtClientLimit()
		u.compare(&r, t, s)
	}
	r.Failed = telemetry.Traffic{Achieved: r.Rate, Succeeded: succeeded}.ErrorRate()

	r.State = r.judge()
	r.before.add(s, r.Failed, r.Rate > 0 && r.State != Bad)
	maps.DeleteFunc(u.usual, func(_ string, old *usual) bool { return s.Time.Sub(old.seen) > acceptAfter })
	u.now = r
}

func (r Requests) judge() State {
	switch {
	case len(r.stalled) > 0 || r.Failed > badShare:
		return Bad
	case r.Failed > 0 || r.waiting > 0 || r.slow.now > 0 || r.limited:
		return Degraded
	case r.Rate > 0:
		return Good
	}
	return Unmeasured
}

// compare notes in r how a workload differs from its past, and learns from it if it does not.
func (u *users) compare(r *Requests, t telemetry.Traffic, s telemetry.Snapshot) {
	if u.usual == nil {
		u.usual = map[string]*usual{}
	}
	past := u.usual[t.Workload]
	if past == nil {
		past = &usual{}
		u.usual[t.Workload] = past
	}

	stalled, steady := diagram.Stalled(t), t.Steadied()
	if stalled {
		r.stalled = append(r.stalled, t.Workload)
	}
	if stalled || past.pilesUp(steady) {
		r.waiting += t.InFlight
	}

	slow := past.slowdown(steady)
	r.slow = slices.MaxFunc([]slowdown{r.slow, slow}, worse)
	past.learn(s, steady, slow.now > 0)
}
