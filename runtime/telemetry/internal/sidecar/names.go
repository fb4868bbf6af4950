package sidecar

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Names names the ends of connections in the shared namespaces of a lab. Use Update before its other methods. It is not
// safe for concurrent use.
type Names struct {
	nodes  map[string]string // node names by container ID
	spaces map[string]*space // by the ID of the owner
}

// space contains what is known about a Namespace. All containers are given by their IDs, because names change when a
// service is scaled.
type space struct {
	members   Members
	listeners map[uint16]Basis // of the ports that were used
	callers   map[uint16]end   // of the ports that were used over the loopback interface
}

// end is one end of a connection.
type end struct {
	id    string
	basis Basis
}

// maxPorts limits the number of ports of a namespace that are remembered.
const maxPorts = 256

// Update sets the lab's nodes, and returns their namespaces.
func (n *Names) Update(nodes []engine.Container) map[string]Namespace {
	all, before := Namespaces(nodes), n.spaces
	n.nodes, n.spaces = engine.NodeNames(nodes), map[string]*space{}
	for id, namespace := range all {
		s := cmp.Or(before[id], &space{listeners: map[uint16]Basis{}, callers: map[uint16]end{}})
		members := Members{}
		for _, c := range namespace.Members {
			members[c.ID] = cmp.Or(s.members[c.ID], &Member{})
		}
		maps.DeleteFunc(s.callers, func(_ uint16, e end) bool { return e.id != "" && members[e.id] == nil })
		s.members, n.spaces[id] = members, s
	}
	return all
}

// Member returns the member with a container ID, or nil.
func (n *Names) Member(id string) *Member {
	for _, s := range n.spaces {
		if m := s.members[id]; m != nil {
			return m
		}
	}
	return nil
}

// owner returns the ID of the container whose shared namespace a node uses, or "".
func (n *Names) owner(node string) string {
	for owner, s := range n.spaces {
		for id := range s.members {
			if n.nodes[id] == node {
				return owner
			}
		}
	}
	return ""
}

func (s *space) listener(port uint16, used bool) string {
	id, basis := s.members.Listener(port)
	if _, known := s.listeners[port]; known || used && len(s.listeners) < maxPorts {
		s.listeners[port] = basis
	}
	return id
}

// Loopback names the links and exchanges in a report about the loopback interface of a node's namespace. It leaves
// out those whose ends are unknown, and those within one container.
func (n *Names) Loopback(node string, r linkreport.Report) linkreport.Report {
	links, exchanges := r.Links, r.Exchanges
	r.Links, r.Exchanges = nil, nil
	s := n.spaces[n.owner(node)]
	if s == nil {
		return r
	}
	ends := func(port uint16) (from, to string, ok bool) {
		from, to = n.nodes[s.callers[port].id], n.nodes[s.listener(port, false)]
		return from, to, from != "" && to != "" && from != to
	}
	for _, l := range links {
		port := l.Link.Port
		listener := s.listener(port, true)
		if _, known := s.listeners[port]; known && listener != "" {
			caller, basis := s.members.Caller(listener, port)
			// Short connections are gone before their owner can be seen, and a health check looks like any other caller.
			unproven := basis == Inferred && s.members[listener].Explains(l.Counts.Sent, r.Time.Add(-r.Period))
			if was := s.callers[port]; !unproven && (was.id == "" || was.id == listener || basis > was.basis && caller != listener) {
				s.callers[port] = end{caller, basis}
			}
		}
		var ok bool
		if l.Link.From, l.Link.To, ok = ends(port); ok {
			r.Links = append(r.Links, l)
		}
	}
	for _, e := range exchanges {
		var ok bool
		if e.From, e.To, ok = ends(e.Port); ok {
			r.Exchanges = append(r.Exchanges, e)
		}
	}
	return r
}

// Widen returns a Tap for the wire that also selects the owners of the nodes that tap names.
func (n *Names) Widen(tap telemetry.Tap) telemetry.Tap {
	for _, nodes := range []*[]string{&tap.To, &tap.Nodes} {
		for _, node := range *nodes {
			if owner := n.owner(node); owner != "" {
				*nodes = append(slices.Clip(*nodes), n.nodes[owner])
			}
		}
	}
	return tap
}

// Rename marks a Snapshot's loopback links, and lets the other links and exchanges end at the member that listens.
func (n *Names) Rename(snapshot *telemetry.Snapshot) {
	if len(n.spaces) == 0 {
		return
	}
	rename := func(from string, to *string, port uint16, used bool) (loopback bool) {
		owner := n.owner(*to)
		if owner == "" || owner == n.owner(from) {
			return owner != ""
		}
		if port != 0 {
			*to = cmp.Or(n.nodes[n.spaces[owner].listener(port, used)], *to)
		}
		return false
	}
	for i := range snapshot.Links {
		if l := &snapshot.Links[i]; l.Protocol == "tcp" || l.Protocol == "" {
			l.Loopback = rename(l.From, &l.To, l.Port, l.Observed)
		}
	}
	for i := range snapshot.Exchanges {
		e := &snapshot.Exchanges[i]
		rename(e.From, &e.To, e.Port, true)
	}
	slices.SortStableFunc(snapshot.Links, func(x, y telemetry.Link) int {
		return cmp.Or(cmp.Compare(x.From, y.From), cmp.Compare(x.To, y.To), cmp.Compare(x.Port, y.Port))
	})
}

// Doubts describes the names in an owner's namespace that were not measured, or returns "". missing is true if an end
// has no name at all.
func (n *Names) Doubts(owner string) (text string, missing bool) {
	s := n.spaces[owner]
	if s == nil {
		return "", false
	}
	var all []string
	for _, port := range slices.Sorted(maps.Keys(s.listeners)) {
		switch listener := n.nodes[s.listener(port, false)]; s.listeners[port] {
		case Unknown:
			all = append(all, fmt.Sprintf("it is unknown which container listens on port %d: add it to that service's `expose`", port))
			missing = true
			continue
		case Inferred:
			all = append(all, fmt.Sprintf("port %d counts as %s's, which declares it", port, listener))
		}
		switch caller, used := s.callers[port]; {
		case used && caller.basis == Unknown:
			all = append(all, fmt.Sprintf("local requests to port %d are left out: several containers may have sent them", port))
			missing = true
		case used && caller.basis == Inferred:
			all = append(all, fmt.Sprintf("local requests to port %d count as %s's, the only other container", port, n.nodes[caller.id]))
		}
	}
	return strings.Join(all, "; "), missing
}
