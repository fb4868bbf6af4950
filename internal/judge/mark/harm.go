package mark

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"

	"github.com/ddsctl/ddsctl/internal/figure"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Users are the lab's workloads or, if it has no client, the callers on the host. They are harmed if their requests
// fail, which includes timeouts. Without a past, nothing tells whether a latency is too long.

// failedShare returns the fraction of a workload's requests that fail, or 0 if these are too few to matter.
func failedShare(t telemetry.Traffic) float64 {
	period := 1.0
	if t.Steady != nil {
		period = t.Steady.Period.Seconds()
	}
	t = t.Steadied()
	if t.ErrorRate() < minErrors || (t.Achieved-t.Succeeded)*period < minFailures {
		return 0
	}
	return t.ErrorRate()
}

// findHarm describes the worst harm to users, or returns "".
func (l *lab) findHarm() string {
	text, worst := "", 0.0
	for _, t := range l.traffic {
		if share := failedShare(t); share > worst {
			text = fmt.Sprintf("%s of the requests of %s fail", figure.Percent(share), t.Workload)
			worst = share
		}
	}
	if text == "" && slices.ContainsFunc(l.nodes[host].out, (*link).failsAtAll) {
		return "requests from the host fail"
	}
	return text
}

// failsAtAll reports whether enough of a link's work fails to matter, whatever its past.
func (c *link) failsAtAll() bool {
	failed := 0.0
	for _, o := range c.operations {
		if !o.check {
			failed += o.Rate * o.ErrorRate
		}
	}
	return failed >= minErrors*c.ease()*c.work() && c.count(failed) >= minFailures*c.ease()
}

// harmOn returns the symptom that users have on one of their links.
func (l *lab) harmOn(c *link) Symptom {
	const why = ", and these are the requests of users"
	switch {
	case l.harm == "" || !c.from.isUser():
		return Symptom{}
	case c.silence >= minWait && c.overdue() > 0:
		return c.waiting().because(", and " + l.harm)
	case c.failsAtAll():
		worst := slices.MaxFunc(c.operations, byFailedWork)
		s := c.failing(worst).because(why)
		s.share = max(s.share, worst.Rate*worst.ErrorRate/c.work())
		return s
	case c.ErrorRate != nil && c.Rate > 0: // the server has not failed, even if users dislike its responses
		return Symptom{}
	}
	for _, t := range l.traffic {
		if share := failedShare(t); share > 0 && t.Client == c.from.Name && l.isOnlyTarget(c.to, t) {
			s := c.newSymptom(Fails, "%s of the %s fail", figure.Percent(share), c.requests(operation{}))
			s.share = share
			s.delay = t.Steadied().Latency.P99
			return s.because(why)
		}
	}
	return Symptom{}
}

func byFailedWork(a, b operation) int {
	failed := func(o operation) float64 {
		if o.check {
			return 0
		}
		return o.Rate * o.ErrorRate
	}
	return cmp.Compare(failed(a), failed(b))
}

// isOnlyTarget reports whether a workload sends all its requests to a node.
func (l *lab) isOnlyTarget(n *node, t telemetry.Traffic) bool {
	target, err := url.Parse(t.Target)
	if err != nil {
		return false
	}
	replica := func(other *node) bool { return other != n && other.Service == n.Service }
	name := target.Hostname()
	return name == n.Name || name == n.Service && !slices.ContainsFunc(l.peers[n.group], replica)
}
