package symptom

import (
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

const (
	// probePeriod is how old the result of a readiness probe usually is at most.
	probePeriod = 5 * time.Second
	// probeTimeout is the number of seconds after which a probe may give up.
	probeTimeout = 1
)

// excuseProbe returns the mark of a node whose readiness probe fails through no fault of its own. The probe is judged
// as one more link to the node.
func (f findings) excuseProbe(n *node) Mark {
	c := &link{linkState: &n.probe, from: &node{nodeState: &nodeState{}}, to: n}
	c.seen = n.seen
	c.Period = probePeriod
	if n.Health != telemetry.HealthFailing {
		c.own = ownTrouble{}
		return Mark{}
	}

	s := Symptom{Kind: NotReady}
	k, excused := c.excuse(s)
	switch {
	case excused && k.place == inTarget:
		return Mark{Kind: NotReady, Text: "recovering",
			Reason: n.Name + " runs again, but has not passed its readiness probe yet."}
	case n.isBroken() || c.hadBefore(s):
		return Mark{}
	case excused:
		return n.needs(k.what)
	}

	if i := slices.IndexFunc(n.out, f.leadsToTrouble); i >= 0 {
		return n.needs(n.out[i].to.Name)
	}

	if f.lab.loadExplains(c, Symptom{Kind: NoAnswer, delay: probeTimeout}) {
		c.busyAt = c.seen
	}
	if c.covers(c.busyAt) {
		return Mark{Kind: NotReady, Text: string(NotReady),
			Reason: "The readiness probe of " + n.Name + " fails; the machine is busy, which may be the cause."}
	}
	c.noteOwn(s)
	return Mark{}
}

// leadsToTrouble reports whether the target of a link is blamed, or fails its probe without calling back.
func (f findings) leadsToTrouble(c *link) bool {
	callsBack := slices.ContainsFunc(c.to.out, func(back *link) bool { return back.to == c.from })
	fails := c.to.Health == telemetry.HealthFailing && !callsBack

	return !c.internal() && (fails || (c.followed && f.victims[c.from]))
}

func (n *node) needs(what string) Mark {
	text := "needs " + what
	if strings.ContainsAny(what, ">|") { // the picture names a fault on links, whose target is too cryptic for a box
		text = string(NotReady)
	}
	return Mark{Kind: NotReady, Text: text,
		Reason: n.Name + " runs, but its readiness probe fails. It depends on " + what + ", which has trouble."}
}

// HealthWith returns the health that pictures show for a node with a mark. One whose probe is excused is not failing.
func HealthWith(k Kind, probed telemetry.Health) telemetry.Health {
	if k == NotReady {
		return telemetry.HealthUnknown
	}
	return probed
}
