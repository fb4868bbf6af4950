package topology

import (
	"maps"
	"time"
)

// A command that a learner runs in a node, such as curl, makes a link that is no part of the lab. Drawing it would
// rearrange the picture at the moment when the learner wants to read it. It is in the table of links.
// The traffic client is the exception: the lab's shell uses its network, and its requests are drawn at once.

const (
	// A link is part of the lab once it has been in use for steadyTime without a pause, or has carried regularPackets.
	// The commands of a lesson come with pauses, so they do not add up.
	steadyTime     = 30 * time.Second
	longestPause   = 10 * time.Second
	regularPackets = 1000
	// A reader of a topic is part of the lab once it has read for regularTime in total.
	regularTime = 15 * time.Second
)

// usage measures for how long something has been in use.
type usage struct {
	total time.Duration
	last  time.Time
}

// note records that it is in use now.
func (u *usage) note(now time.Time) {
	u.total += min(now.Sub(u.last), time.Second)
	u.last = now
}

// findCasual marks the links that are hardly used, between nodes whose links lab.yaml declares. It reports whether that
// has changed. The links of other projects are only guessed, so all that are seen there belong to the picture.
func (m *Memory) findCasual() (changed bool) {
	described, families := map[string]bool{}, map[linkName]bool{}
	for _, l := range m.links {
		if l.declared {
			families[betweenFamilies(l)] = true
		}
		for _, end := range []string{l.from, l.to} {
			if n := m.nodes[end]; l.declared && n != nil && n.Role != "" {
				described[end] = true
			}
		}
	}

	// A caller that has a role in lab.yaml but no links is one in which commands run, such as a certificate authority.
	// A server of that kind was added by a variant, so the calls to it belong to the lab.
	callers := maps.Clone(described)
	for name, n := range m.nodes {
		if len(described) > 0 && n.Role != "" && !n.RoleReported {
			callers[name] = true
		}
		if n.Kind == "client" {
			delete(callers, name)
		}
	}

	for _, l := range m.links {
		u := &l.activity
		u.regular = u.regular || u.usage.total >= steadyTime
		casual := !l.declared && !u.regular && callers[l.from] && described[l.to] &&
			!m.betweenPeers(l) && !ofFurtherReplica(l, families)
		if casual != u.casual {
			u.casual, changed = casual, true
		}
	}
	return changed
}

// betweenPeers reports whether a link connects two members of a cluster. They call each other in both directions, of
// which a lab declares only one.
func (m *Memory) betweenPeers(l *link) bool {
	from, _ := numbered(l.from)
	to, _ := numbered(l.to)
	back := m.links[linkName{l.to, l.from}]
	return from == to && back != nil && back.declared
}

// ofFurtherReplica reports whether a link repeats a declared one for another replica of its caller or server. Variants
// add such replicas, and cannot declare their links.
func ofFurtherReplica(l *link, declared map[linkName]bool) bool {
	families := betweenFamilies(l)
	return families.from != families.to && declared[families] // otherwise betweenPeers decides
}

// betweenFamilies returns the name of a link without the numbers of replicas.
func betweenFamilies(l *link) linkName {
	from, _ := numbered(l.from)
	to, _ := numbered(l.to)
	return linkName{from, to}
}

// casualReader reports whether a node of a lab reads the results of its own messages, and has not done so for long,
// like an audit that is run in the publisher's container. received is its rate.
func (m *Memory) casualReader(n *node, t *topic, received float64) bool {
	if n.Role == "" || t.services[member{n.Service, true}] || !m.feeds(n.Name, t.node.Name, map[string]bool{}) {
		return false
	}
	if n.Role == "publisher" { // it is declared to do nothing else
		return true
	}
	use := t.readers[n.Service]
	if received > 0 {
		use.note(m.clock)
		t.readers[n.Service] = use
	}
	return use.total < regularTime
}

// feeds reports whether messages get from one box to another.
func (m *Memory) feeds(from, to string, visited map[string]bool) bool {
	visited[from] = true
	for name := range m.flows {
		if name.from == from && (name.to == to || !visited[name.to] && m.feeds(name.to, to, visited)) {
			return true
		}
	}
	return false
}
