package topology

import (
	"maps"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

const (
	// ghostTime is how long a removed node keeps its place, so that nothing moves while it is recreated.
	ghostTime = 5 * time.Second
	// dormantTime is how long a link that is not declared stays in the picture without being used.
	dormantTime = time.Minute
)

// activity records when a link was in the Snapshots, and when it was used.
type activity struct {
	seen, used time.Time
	dormant    bool // left out of the picture
	recurring  bool // it was used again after it had been dormant, so it stays
	usage      usage
	regular    bool // it is used too much to come from a learner's command
	casual     bool // left out of the picture until it is regular
}

// see updates the activity with one port of the link.
func (u *activity) see(l telemetry.Link, now time.Time) {
	u.seen = now
	if u.used.IsZero() || inUse(l) {
		u.used = now
	}
	if l.Forward.BytesPerSecond > 0 {
		if now.Sub(u.usage.last) > longestPause {
			u.usage.total = 0
		}
		u.usage.note(now)
	}
	u.regular = u.regular || l.Forward.Packets >= regularPackets
}

func inUse(l telemetry.Link) bool {
	if r := l.Requests; r != nil && (r.Connections > 0 || r.Waiting > 0) {
		return true
	}
	return l.Forward.BytesPerSecond > 0 || l.Backward.BytesPerSecond > 0
}

// expire removes what no longer exists, and reports whether the picture has changed.
func (m *Memory) expire() (changed bool) {
	for name, n := range m.nodes {
		if n.present || (n.outsider && m.unmeasured) {
			continue
		}
		if m.clock.Sub(n.seen) > ghostTime || m.renamed(n) {
			delete(m.nodes, name)
			changed = true
		}
	}
	if changed {
		m.dropLooseEnds()
	}
	if m.unmeasured {
		return changed
	}
	for name, l := range m.links {
		if !l.present && m.clock.Sub(l.activity.seen) > ghostTime {
			delete(m.links, name)
			changed = true
		} else if l.updateDormant(m.clock) {
			changed = true
		}
	}
	return changed
}

// renamed reports whether a node that has disappeared is there under another name: the only replica of a service gets
// a number when others are added.
func (m *Memory) renamed(old *node) bool {
	for _, n := range m.nodes {
		if n.present && n.Number > 0 && n.Number == old.Number && n.Service == old.Service {
			return true
		}
	}
	return false
}

// updateDormant reports whether a link has become dormant, or has woken up.
func (l *link) updateDormant(now time.Time) bool {
	u := &l.activity
	dormant := !l.declared && !u.recurring && now.Sub(u.used) > dormantTime
	if dormant == u.dormant {
		return false
	}
	u.recurring = u.dormant
	u.dormant = dormant
	return true
}

// dropLooseEnds removes the links and topics of nodes that were removed.
func (m *Memory) dropLooseEnds() {
	maps.DeleteFunc(m.links, func(name linkName, _ *link) bool {
		return m.nodes[name.from] == nil || m.nodes[name.to] == nil
	})
	families := map[string]bool{}
	for _, n := range m.nodes {
		families[n.family] = true
	}
	maps.DeleteFunc(m.topics, func(_ string, t *topic) bool { return !families[t.broker] })
	exists := func(name string) bool { return m.nodes[name] != nil || m.topics[name] != nil }
	maps.DeleteFunc(m.flows, func(name linkName, _ *link) bool { return !exists(name.from) || !exists(name.to) })
}

// Forget removes nodes and topics that no longer exist at once, and closes the gaps.
func (m *Memory) Forget() {
	maps.DeleteFunc(m.nodes, func(_ string, n *node) bool { return !n.present })
	clear(m.topics) // those that are in use return with the next Snapshot
	m.dropLooseEnds()
	m.arrange()
}
