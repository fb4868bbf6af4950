package expect

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/due"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

// extremes returns the ends of open requests that make the value lowest and highest.
func (c call) extremes() (low, high *period.Guess) {
	const otherStatus, endless = 999, 24 * time.Hour
	status, _ := strconv.Atoi(strings.ReplaceAll(c.labels["code"], "x", "0"))
	low = &period.Guess{Status: otherStatus, By: c.labels["by"]}
	if c.metric.name == "share" {
		low.By = "not " + low.By
	}
	failure := due.Outcome{Error: "open", Status: status, By: c.labels["by"]}
	return low, &period.Guess{Outcome: failure, Latency: endless, Dropped: true}
}

// judgePeriod evaluates the expectation over the requests that were due in its window. If some are still open or
// were never sent, the verdict must be the same however they would end.
func (e Expectation) judgePeriod(unknown Result, run Run, p *period.Period) Result {
	if p.Incomplete {
		unknown.Why = "some reports about the requests in this part of the run are missing"
		return unknown
	}
	low, high := e.call.extremes()
	plain := e
	var samples []telemetry.Snapshot
	plain.call, samples = e.call.over(p, low)
	result := plain.judgeSamples(unknown, run, samples, p.From)
	n := p.Count()
	if n.Open+n.Dropped > 0 {
		_, worst := e.call.over(p, high)
		if !e.agree(result, plain.judgeSamples(unknown, run, worst, p.From)) {
			unknown.Why = "it depends on " + unfinished(n)
			return unknown
		}
	}
	if n.Open > 0 {
		result.Why = cmp.Or(result.Why, "regardless of "+unfinished(n))
	} else if value, at, ok := e.call.total(run, e.window); ok { // the same requests, with exact latencies
		result = e.decide(unknown, run, value, at)
	}
	if result.Verdict != Holds {
		return result
	}
	if e.window.kind == after && e.window.within > 0 { // only the requests since the recovery show it
		samples = within(samples, run.Start.Add(*result.When-1), p.To)
	}
	if n, needed := plain.call.count(samples), e.needed(); n < needed {
		result.Verdict = Unknown
		result.Why = fmt.Sprintf("too few requests: %.0f of the %.0f that this claim needs; "+
			"measure longer or at a higher rate", n, needed)
	}
	return result
}

// unfinished describes the requests without a result.
func unfinished(n period.Counts) string {
	if n.Dropped > 0 {
		return fmt.Sprintf("the requests that were dropped (%d) or have not ended (%d)", n.Dropped, n.Open)
	}
	return fmt.Sprintf("the requests that have not ended (%d)", n.Open)
}

// agree reports whether all values between those of two results have the same verdict.
func (e Expectation) agree(low, high Result) bool {
	if low.Verdict != high.Verdict || low.Value == nil || high.Value == nil {
		return low.Verdict == high.Verdict
	}
	equality := e.op == "==" || e.op == "!="
	return !equality || e.bound <= *low.Value || e.bound >= *high.Value
}

// count returns the number of requests that the value is based on.
func (c call) count(samples []telemetry.Snapshot) float64 {
	of := c.metric.of
	if of == nil && c.metric.dimension == Duration {
		of = meanLatency
	} else if of == nil {
		of = failedRequests
	}
	_, whole := of.sum(samples, c.labels)
	return whole
}

// needed returns the number of requests that a pass needs. A claim allows a fraction of exceptions: 1 % for
// `errors < 1%`, `share > 99%` and `p99 < 1s`. With this many requests, a system with ten times as many exceptions, or
// with half of its requests, shows at least one in 95 % of the cases.
func (e Expectation) needed() float64 {
	const chance, worse, half, enough = 0.05, 10, 0.5, 100
	allowed := e.bound
	switch q, isPercentile := percentiles[e.call.metric.name]; {
	case e.call.function == "count":
		return 0
	case isPercentile:
		allowed = 1 - q
	case e.call.metric.dimension != Ratio:
		return 1 // a number, a mean or an extreme claims no fraction
	}
	if strings.HasPrefix(e.op, ">") {
		allowed = 1 - allowed
	}
	if allowed <= 0 || e.op == "==" || e.op == "!=" { // about these requests, and not about a rate
		allowed = half
	}
	return min(enough, math.Ceil(math.Log(chance)/math.Log(1-min(worse*allowed, half))))
}

// overdue reports whether open requests speak against a condition that the last samples meet. A server that has just
// frozen causes no errors and no latencies until the first timeout. A request is overdue if it is older than the
// slowest one that has ended, and then counts as failed.
func (e Expectation) overdue(snapshots []telemetry.Snapshot, now time.Time) bool {
	upperBound := strings.HasPrefix(e.op, "<") || e.op == "==" && e.bound == 0
	if !upperBound || slices.Contains([]string{"share", "status", "failed"}, e.call.metric.name) {
		return false
	}
	recent := window{kind: sustained, within: max(e.window.within, period.Step) + period.Lag}
	p, ok := e.call.period(Run{End: now, Snapshots: snapshots}, recent)
	if !ok {
		return false
	}
	recent.within -= period.Lag
	if p, ok = e.call.period(Run{End: p.Overdue(), Snapshots: snapshots}, recent); !ok || p.Settled {
		return false
	}
	_, high := e.call.extremes()
	high.Dropped = false
	c, samples := e.call.over(p, high)
	value, _, ok := c.sumUp(samples)
	return ok && !compare(value, e.op, e.bound)
}
