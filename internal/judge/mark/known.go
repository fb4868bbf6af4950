package mark

import (
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/judge/diagram"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// What is known to be broken is not guessed from figures: a fault, or a node that is out of action.

// aftermath is how long after a fault its requests may still end: they wait for a timeout, or for TCP to try again.
const aftermath = 5 * time.Second

// noteBroken remembers which nodes are broken now, and which depend on something that is.
func (l *lab) noteBroken(s telemetry.Snapshot) {
	for _, n := range l.order {
		carried := func(f telemetry.Fault) bool { return diagram.Carries(n.Node, f) }
		if slices.ContainsFunc(s.Faults, carried) || (n.isOut() && n.Health != telemetry.HealthCompleted) {
			n.brokenAt = s.Time
		}
	}
	for _, seen := range s.Links {
		from, to := l.nodes[seen.From], l.nodes[seen.To]
		if from == nil || to == nil {
			continue
		}
		if len(seen.Faults) > 0 || to.brokenAt.Equal(s.Time) {
			from.depend(s.Time)
		}
		if len(seen.Faults) > 0 {
			to.holdUp(s.Time)
		}
		if from.group == to.group && (len(seen.Faults) > 0 || from.brokenAt.Equal(s.Time)) {
			to.depend(s.Time)
		}
	}
}

// depend notes that a node depends on something broken, and so do its callers and the other members of its cluster.
func (n *node) depend(now time.Time) {
	if n.dependedAt.Equal(now) {
		return
	}
	n.dependedAt = now
	for _, c := range n.in {
		c.from.depend(now)
	}
	for _, c := range n.out {
		if c.internal() {
			c.to.depend(now)
		}
	}
}

// holdUp notes that requests are held up on their way to a node, and so on their way to all that it calls.
func (n *node) holdUp(now time.Time) {
	if n.heldUpAt.Equal(now) {
		return
	}
	n.heldUpAt = now
	for _, c := range n.out {
		c.to.holdUp(now)
	}
}

// carriesBacklog reports whether the figures of a link can include requests that a healed fault has released at once.
func (c *link) carriesBacklog() bool {
	return c.covers(c.from.heldUpAt) && !c.from.heldUpAt.Equal(c.seen)
}

// covers reports whether the figures of a link can include the effects of something that was last seen at a time.
func (c *link) covers(at time.Time) bool { return c.seen.Sub(at) <= c.Period+aftermath }

// hasKnownCause reports whether something broken, other than its target, explains the trouble on a link: the link
// itself, its caller, or something that its target depends on.
func (c *link) hasKnownCause() bool {
	if c.to.brokenAt.Equal(c.seen) {
		return false
	}
	return c.covers(c.faultAt) || c.from.brokenAt.Equal(c.seen) || c.covers(c.to.dependedAt)
}

// giveUpWithin is how long after a node's recovery its callers may still give up requests that they sent before.
const giveUpWithin = 10 * time.Second

// hasRecovered reports whether the target of a link answers again, and the last failure can be from before that.
func (c *link) hasRecovered() bool {
	wasBroken := c.covers(c.to.brokenAt) && !c.to.brokenAt.Equal(c.seen)
	return wasBroken && answers(c.Latest) > 0 && c.failedAt.Sub(c.to.brokenAt) <= giveUpWithin
}

// isConclusive reports whether the trouble on a link is enough to name a cause. It is not if the machine was busy, or
// if the caller has just been broken or depends on something that was, which can spoil all its calls. Nor is it if
// some of the target's own calls get no response, although too few to be a symptom, or during a backlog.
func (c *link) isConclusive() bool {
	doubtful := c.covers(c.busyAt) || c.covers(c.from.brokenAt) || c.covers(c.from.dependedAt) ||
		c.carriesBacklog() ||
		slices.ContainsFunc(c.to.out, func(next *link) bool { return next.Unanswered > 0 && !next.cancels })
	return !doubtful || c.to.brokenAt.Equal(c.seen)
}

// reportWithin is how long the engine may take to report that a container was removed or disconnected.
const reportWithin = 3 * time.Second

// mayBePassingOn reports whether a node's trouble is so new that the loss of a node that it calls may be unknown yet.
func (n *node) mayBePassingOn() bool {
	return len(n.out) > 0 && !n.brokenAt.Equal(n.seen) && n.seen.Sub(n.untroubledAt) < reportWithin
}
