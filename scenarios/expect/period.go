package expect

import (
	"math"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

// SettleLimit is how long after the end of a period it is worth waiting for its open requests.
const SettleLimit = 15 * time.Second

// Requests counts the requests that were due in a period. Those that have not ended are still open.
type Requests struct {
	Due, Ended uint64
	Failed     uint64 // including those that the client dropped
}

// Requests counts the requests of a workload that were due between Start and End. The name "" selects all workloads.
// Older recordings have only the requests that ended in this time.
func (r Run) Requests(workload string) Requests {
	if p, ok := period.Of(r.Snapshots, period.Workloads(workload), r.span()); ok {
		n := p.Count()
		ended := n.Succeeded + n.Failed + n.Dropped
		return Requests{Due: ended + n.Open, Ended: ended, Failed: ended - n.Succeeded}
	}
	labels := map[string]string{}
	if workload != "" {
		labels["workload"] = workload
	}
	samples := measuredSince(within(r.Snapshots, r.Start, r.End), r.Start)
	failed, all := ofRequests(failedRequests).sum(samples, labels)
	ended := uint64(math.Round(all))
	return Requests{Due: ended, Ended: ended, Failed: uint64(math.Round(failed))}
}

// span returns the time of the whole run. Without phases, it is a measurement that may end with the last report.
func (r Run) span() period.Span {
	return period.Span{From: r.Start, To: r.End, Loose: len(r.Phases) == 0}
}

// Settled reports whether all requests of the workloads that were due between Start and End have ended. The Snapshots
// after End show how they ended.
func (r Run) Settled() bool {
	p, ok := period.Of(r.Snapshots, period.Workloads(""), r.span())
	return !ok || p.Settled
}

// Settled reports whether later Snapshots can no longer change the verdict.
func (e Expectation) Settled(run Run) bool { return Value{call: e.call, window: e.window}.Settled(run) }

// Settled reports whether later Snapshots can no longer change the value.
func (v Value) Settled(run Run) bool {
	p, ok := v.call.period(run, v.window)
	return !ok || p.Settled
}

// ofOutcomes reports whether the call describes how requests ended. Rates are throughput: they count what happened in
// a window, whenever it was due.
func (c call) ofOutcomes() bool {
	switch c.metric.name {
	case "failed":
		return c.function == "" || c.function == "increase"
	case "misses": // the client does not report them by the time at which they were due
		return false
	}
	return c.metric.dimension == Duration || c.metric.dimension == Ratio
}

// period returns the requests that were due in a window. It returns false if the call is not about their outcomes, or
// the Snapshots are from an older version.
func (c call) period(run Run, w window) (*period.Period, bool) {
	from, to, err := w.bounds(run)
	if err != nil || !c.ofOutcomes() || !to.After(from) {
		return nil, false
	}
	source := period.Workloads(c.labels["workload"])
	if c.metric.ofLinks {
		source = period.Source{Name: telemetry.SourceRequests, Streams: c.links}
	}
	loose := w.kind == sustained || w.kind == wholeRun && run.span().Loose
	p, ok := period.Of(run.Snapshots, source, period.Span{From: from, To: to, Loose: loose})
	return &p, ok
}

// over returns the samples of a period, and the call that reads them.
func (c call) over(p *period.Period, guess *period.Guess) (call, []telemetry.Snapshot) {
	if c.metric.ofLinks {
		c.metric, _ = lookupMetric(c.metric.name) // its form for workloads
		c.labels = nil
	}
	samples := p.Snapshots(period.Step, guess)
	if !c.metric.counter {
		return c, samples
	}
	sum := telemetry.Traffic{Workload: c.labels["workload"]}
	totals := []telemetry.Snapshot{{Time: p.From, Traffic: []telemetry.Traffic{sum}}}
	for _, s := range samples {
		sum.Completed = 0
		for _, t := range s.Traffic {
			sum.Completed += t.Completed
			sum.TotalFailed += t.Failed
		}
		totals = append(totals, telemetry.Snapshot{Time: s.Time, Traffic: []telemetry.Traffic{sum}})
	}
	return c, totals
}
