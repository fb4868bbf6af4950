package symptom

import (
	"fmt"
	"net/url"
	"slices"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Users are the lab's workloads or, if it has no client, the callers on the host. They are harmed if their requests
// fail, which includes timeouts. Without a past, nothing tells whether a latency is too long.

// failedShare returns the fraction of a workload's requests that fail, or 0 unless that is clearly more than minErrors.
func failedShare(t telemetry.Traffic) float64 {
	period := 1.0
	if t.Steady != nil {
		period = t.Steady.Period.Seconds()
	}
	t = t.Steadied()
	requests := t.Achieved * period
	if t.ErrorRate()*requests < minFailures || !clearlyMore(t.ErrorRate(), requests, minErrors, enoughRequests) {
		return 0
	}
	return t.ErrorRate()
}

// findHarm describes the worst harm to users, or returns "".
func (l *lab) findHarm() string {
	text, worst := "", 0.0
	for _, t := range l.traffic {
		if share := failedShare(t); share > worst {
			text = fmt.Sprintf("%s of the requests of %s fail", numfmt.Percent(share), t.Workload)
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
	failed, _ := c.failures()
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
		_, worst := c.failures()
		return c.failing(worst).because(why)
	case c.ErrorRate != nil && c.Rate > 0: // the server has not failed, even if users dislike its responses
		return Symptom{}
	}
	for _, t := range l.traffic {
		steady := t.Steadied()
		failed, rejected := steady.Achieved-steady.Succeeded, steady.Errors["status_"+tooManyRequests]
		if 2*Unsent(steady) > failed { // no server has seen them
			continue
		}
		if share := failedShare(t); share > 0 && t.Client == c.from.Name && l.isOnlyTarget(c.to, t) {
			s := c.newFailure(share, operation{})
			s.share = share
			s.rejected = onlyRejected(rejected, failed-rejected, steady.Achieved)
			s.delay = steady.Latency.P99
			return s.because(why)
		}
	}
	return Symptom{}
}

// isOnlyTarget reports whether a workload sends all its requests to a node.
func (l *lab) isOnlyTarget(n *node, t telemetry.Traffic) bool {
	target, err := url.Parse(t.Target)
	if err != nil || t.OtherTargets > 0 {
		return false
	}
	replica := func(other *node) bool { return other != n && other.Service == n.Service }
	name := target.Hostname()
	return name == n.Name || name == n.Service && !slices.ContainsFunc(l.peers[n.group], replica)
}
