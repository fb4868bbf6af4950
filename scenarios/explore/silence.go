package explore

import (
	"slices"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/symptom"
)

// Lost is a link that carried requests in the healthy lab, and that its node no longer uses although the other one runs again.
type Lost struct {
	From string `json:"from"`
	To   string `json:"to"`
}

// silent returns those of the links that are not used in a period after a fault. replaced are the ones whose calls have moved to
// another link, and lost all others.
func (e *explorer) silent(links []link, after usage) (lost, replaced []link) {
	for _, l := range links {
		switch {
		case after.seconds == 0, !e.comparable(l, e.watcher.Last()),
			e.use.rate(l, after) >= silentShare*e.use.rate(l, e.use):
		case e.takenOver(l, after):
			replaced = append(replaced, l)
		default:
			lost = append(lost, l)
		}
	}
	return lost, replaced
}

// takenOver reports whether the calls of a silent link have moved: its node calls a replica or a standby instead, or another
// node does its work.
func (e *explorer) takenOver(l link, after usage) bool {
	alike := func(a, b string) bool {
		x, _ := nodeOf(e.healthy, a)
		y, _ := nodeOf(e.healthy, b)
		return x.Service == y.Service || describe(x) == describe(y)
	}
	gained := 0.0
	for _, other := range after.links() {
		before, now := e.use.rate(other, e.use), e.use.rate(other, after)
		if e.use.requests[l] > 0 { // in the unit of l
			before, now = e.use.requests[other]/e.use.seconds, after.requests[other]/after.seconds
		}
		standby := before < silentShare*now
		if other != l && (other.from == l.from && (standby || alike(other.to, l.to)) || other.to == l.to && (standby || alike(other.from, l.from))) {
			gained += now - before
		}
	}
	return gained >= e.use.rate(l, e.use)/2
}

// stopped returns the nodes that are to blame for lost links. A node that still receives requests and has stopped calling is
// broken. One that no longer receives any has nothing to do. A node that fetches its work itself may have nothing to do either,
// so it is only named if nothing else explains its silence. explained is true if another node is known to be broken.
func (e *explorer) stopped(lost []link, after usage, explained bool) []Damage {
	var serving, fetching []link
	for _, l := range lost {
		before, now := 0.0, 0.0
		for _, in := range e.use.links() {
			if in.to == l.from {
				before, now = before+e.use.rate(in, e.use), now+e.use.rate(in, after)
			}
		}
		switch {
		case before < minRate:
			fetching = append(fetching, l)
		case now >= resumedShare*before, e.waitedFor(l.from):
			serving = append(serving, l)
		}
	}
	if explained || len(serving) > 0 {
		fetching = slices.DeleteFunc(fetching, e.mayLackWork)
	}
	var all []Damage
	for _, l := range slices.Concat(serving, fetching) {
		all = append(all, Damage{Node: l.from, Kind: Silent, Peer: l.to})
	}
	return all
}

// waitedFor reports whether callers wait for a node. They may send nothing else meanwhile, although the node has work.
func (e *explorer) waitedFor(node string) bool {
	now := e.watcher.Last().Time
	return slices.ContainsFunc(e.changes(e.watcher.Since(now.Add(-recently))), func(c symptom.Change) bool {
		return c.To == node && c.Kind == symptom.NoAnswer && !c.Last.Before(now)
	})
}

// mayLackWork reports whether the node of a link asks for work there, or may get its work from another node.
func (e *explorer) mayLackWork(silent link) bool {
	return slices.ContainsFunc(e.watcher.Last().Links, func(l telemetry.Link) bool {
		blocking := l.Requests != nil && l.Requests.Waiting > 0 && l.Requests.LongestWait == 0
		return l.From == silent.from && (blocking || l.To != silent.to && e.use.rate(link{l.From, l.To}, e.use) > 0)
	})
}
