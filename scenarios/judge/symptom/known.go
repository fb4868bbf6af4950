package symptom

import (
	"maps"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/diagram"
)

// cause is something that is known to be broken, and not guessed from figures: a fault, or a node that is out of
// action.
type cause struct {
	kind  string        // of the fault, or "" for a node that is out of action
	what  string        // the name of the node or the link
	delay time.Duration // the most that a delay adds, or 0 if that is not known
}

func causeOf(f telemetry.Fault) cause {
	delay, jitter := f.Delays()
	return cause{kind: f.Kind, what: f.Target, delay: delay + jitter}
}

// causes has the time at which each cause was last seen.
type causes map[cause]time.Time

// note records a cause, and reports whether that is news.
func (all *causes) note(k cause, now time.Time) bool {
	const kept = time.Minute // longer than the period of any figure
	if (*all)[k].Equal(now) {
		return false
	}

	if *all == nil {
		*all = causes{}
	}
	maps.DeleteFunc(*all, func(_ cause, at time.Time) bool { return now.Sub(at) > kept })
	(*all)[k] = now
	return true
}

// last returns when any of the causes was last seen, or the zero time.
func (all causes) last() (last time.Time) {
	for _, at := range all {
		if at.After(last) {
			last = at
		}
	}
	return last
}

// isBroken reports whether a node has a fault now, or is out of action.
func (n *node) isBroken() bool { return n.faults.last().Equal(n.seen) }

// noteCauses tells each node what is broken in it, downstream of it, and upstream of it.
func (l *lab) noteCauses(s telemetry.Snapshot) {
	broken := map[*node][]cause{}
	for _, n := range l.order {
		for _, f := range s.Faults {
			if diagram.Carries(n.Node, f) {
				broken[n] = append(broken[n], cause{kind: f.Kind, what: n.Name})
			}
		}
		if n.isOut() && n.Health != telemetry.HealthCompleted {
			broken[n] = append(broken[n], cause{what: n.Name})
		}
		for _, k := range broken[n] {
			n.faults.note(k, s.Time)
			if owner := l.nodes[n.NetworkOf]; owner != nil { // its probe may ask for the sidecar's port
				owner.probe.faults.note(k, s.Time)
			}
		}
	}

	for _, seen := range s.Links {
		from, to := l.nodes[seen.From], l.nodes[seen.To]
		if from == nil || to == nil {
			continue
		}

		onLink := faultsOn(seen, s)
		for _, k := range onLink {
			to.holdUp(k)
		}
		for _, k := range slices.Concat(onLink, broken[to]) {
			from.depend(k)
		}
		if from.group == to.group {
			for _, k := range slices.Concat(onLink, broken[from]) {
				to.depend(k)
			}
		}
	}
}

func faultsOn(l telemetry.Link, s telemetry.Snapshot) (all []cause) {
	for _, f := range s.Faults {
		if slices.Contains(l.Faults, f.ID) {
			all = append(all, causeOf(f))
		}
	}
	return all
}

// depend notes that a node depends on something broken, and so do its callers and the other members of its cluster.
func (n *node) depend(k cause) {
	if !n.downstream.note(k, n.seen) {
		return
	}

	for _, c := range n.in {
		c.from.depend(k)
	}
	for _, c := range n.out {
		if c.internal() {
			c.to.depend(k)
		}
	}
}

// holdUp notes that requests are held up on their way to a node, and so on their way to all that it calls.
func (n *node) holdUp(k cause) {
	if n.upstream.note(k, n.seen) {
		for _, c := range n.out {
			c.to.holdUp(k)
		}
	}
}
