package symptom

import (
	"cmp"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/fault"
)

// One rule decides whether a known cause excuses a node, for its callers and for its readiness probe: the cause must
// reach the link, the symptom must be new, and the cause must be able to produce it.

// place is where a cause is, seen from a link.
type place int

const (
	inTarget place = iota
	behindTarget
	onLink
	inCaller
	beforeCaller
	besideCaller // in something else that the caller depends on
)

// suspect is a cause whose effects can be in the figures of a link.
type suspect struct {
	cause
	place place
	seen  time.Time
}

const (
	// aftermath is how long after a fault its requests may still end: they wait for a timeout, or for TCP to try again.
	aftermath = 5 * time.Second
	// giveUpWithin is how long after a node's recovery its callers may still give up requests that they sent before.
	giveUpWithin = 10 * time.Second
	// reportWithin is how long the engine may take to report that a container was removed or disconnected.
	reportWithin = 3 * time.Second
)

// covers reports whether the figures of a link can include the effects of something that was last seen at a time.
func (c *link) covers(at time.Time) bool { return c.seen.Sub(at) <= c.Period+aftermath }

// suspects returns the causes that reach a link, the latest first.
func (c *link) suspects() (all []suspect) {
	for at, known := range []causes{inTarget: c.to.faults, behindTarget: c.to.downstream, onLink: c.faults,
		inCaller: c.from.faults, beforeCaller: c.from.upstream, besideCaller: c.from.downstream} {
		for k, seen := range known {
			if c.covers(seen) {
				all = append(all, suspect{k, place(at), seen})
			}
		}
	}

	slices.SortFunc(all, func(a, b suspect) int {
		return cmp.Or(b.seen.Compare(a.seen), cmp.Compare(a.place, b.place), cmp.Compare(a.what, b.what))
	})
	return all
}

// excuse returns the known cause that explains a symptom on a link, so that its target is not to blame.
func (c *link) excuse(s Symptom) (suspect, bool) {
	if c.hadBefore(s) || (c.to.isBroken() && s.Kind != NotReady) {
		return suspect{}, false
	}

	for _, k := range c.suspects() {
		if k.canCause(c, s) {
			return k, true
		}
	}
	return suspect{}, false
}

// canCause reports whether a suspect can produce a symptom on a link.
func (k suspect) canCause(c *link, s Symptom) bool {
	const maxRoundTrips = 100 // for one request, including those that it queues behind
	if k.isSlight() && (s.delay == 0 || s.delay > maxRoundTrips*k.delay.Seconds()) {
		return false
	}

	healed := k.seen.Before(c.seen)
	switch k.place {
	case inTarget: // what was sent to it before its recovery still fails
		leftOver := s.lost && answers(c.Latest) > 0 && c.failedAt.Sub(k.seen) <= giveUpWithin
		return healed && (leftOver || s.Kind == NotReady)
	case behindTarget:
		return true
	case onLink: // packets that are late or lost make no server answer with an error
		return s.Status == "" || fault.TraitsOf(k.kind).AltersData
	case inCaller:
		return !healed
	case beforeCaller: // the requests that it has held up arrive at once
		return healed
	}
	return false
}

// isSlight reports whether a cause is a delay that is too short to make anything fail.
func (k cause) isSlight() bool { return k.delay > 0 && k.delay < 5*time.Millisecond }

// ownTrouble is the symptom for which the target of a link was blamed while no known cause reached the link.
type ownTrouble struct {
	symptom      Symptom
	since, until time.Time
	possibleAt   time.Time // when it was last seen, or may have been hidden
}

// noteOwn remembers that the target of a link is blamed for a symptom, if there is no doubt about it.
func (c *link) noteOwn(s Symptom) {
	if len(c.suspects()) > 0 || !c.isConclusive(s) {
		return
	}

	if c.own.symptom.Kind != s.Kind {
		c.own.since = c.seen
	}
	c.own.symptom = s
	c.own.until = c.seen
}

// forgetOwn forgets trouble that has ended. The symptoms of a known cause may only hide it.
func (c *link) forgetOwn() {
	if c.own.symptom.Kind == "" {
		return
	}

	if c.own.until.Equal(c.seen) || (c.followed && len(c.suspects()) > 0) {
		c.own.possibleAt = c.seen
	}
	if c.to.isOut() || c.seen.Sub(c.own.possibleAt) > reportWithin {
		c.own = ownTrouble{}
	}
}

// hadBefore reports whether a link had a symptom of the same kind and size before the known causes that reach it now.
func (c *link) hadBefore(s Symptom) bool {
	const growth = 2
	was := c.own.symptom
	alike := was.Kind == s.Kind && was.lost == s.lost && was.Status == s.Status
	grown := s.share > growth*was.share+minErrors || (s.Kind == Slow && s.Seconds > growth*was.Seconds)

	return alike && !grown && c.own.until.Sub(c.own.since) >= reportWithin && len(c.suspects()) > 0
}

// stillFails returns the failures that a link had before a fault, so that the fault's own symptom does not hide them.
func (c *link) stillFails() Symptom {
	failed, worst := c.failures()
	if failed == 0 || c.own.symptom.Kind != Fails {
		return Symptom{}
	}

	if s := c.failing(worst); c.hadBefore(s) {
		return s.because(", as before the fault")
	}
	return Symptom{}
}

// isConclusive reports whether a symptom without an excuse is enough to name a cause. A new one is not if the machine
// was busy, or if a known cause reaches the caller, which can spoil all its calls. Nor is it if some of the target's
// own calls get no response, although too few to be a symptom.
func (c *link) isConclusive(s Symptom) bool {
	if c.to.isBroken() || c.hadBefore(s) {
		return true
	}

	spoils := func(k suspect) bool { return (k.place == inCaller || k.place == besideCaller) && !k.isSlight() }
	unanswered := func(next *link) bool { return next.Unanswered > 0 && !next.cancels }
	return !c.covers(c.busyAt) && !slices.ContainsFunc(c.suspects(), spoils) &&
		!slices.ContainsFunc(c.to.out, unanswered)
}

// mayBePassingOn reports whether a node's trouble is so new that the loss of a node that it calls may be unknown yet.
func (n *node) mayBePassingOn() bool {
	return len(n.out) > 0 && !n.isBroken() && n.seen.Sub(n.untroubledAt) < reportWithin
}
