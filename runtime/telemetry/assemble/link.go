package assemble

import (
	"cmp"
	"maps"
	"slices"

	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// link contains the counters of a link in both directions.
type link struct{ forward, backward flow }

type flow struct{ packets, bytes, dropped counter }

func (f *flow) counters() []*counter { return []*counter{&f.packets, &f.bytes, &f.dropped} }

func (l *link) counters() []*counter { return append(l.forward.counters(), l.backward.counters()...) }

func values(l wire.LinkCount) []uint64 {
	return []uint64{l.Forward.Packets, l.Forward.Bytes, l.Forward.Dropped, l.Backward.Packets, l.Backward.Bytes, l.Backward.Dropped}
}

// count adds the wire's counters.
func (a *Assembler) count(c wire.Counters) {
	if !c.Since.Equal(a.since) {
		for _, l := range a.links {
			for _, known := range l.counters() {
				known.restart() // the helper was restarted
			}
		}
	}
	same := c.Since.Equal(a.since)
	seen := map[wire.Link]bool{}
	for _, counted := range c.Links {
		seen[counted.Link] = true
		l := a.links[counted.Link]
		if l == nil {
			l = &link{}
			a.links[counted.Link] = l
			if same && !a.counted.IsZero() {
				for _, known := range l.counters() {
					known.add(a.counted, 0, a.window) // it did not exist then, so it had carried nothing
				}
			}
		}
		for i, known := range l.counters() {
			known.add(c.Time, float64(values(counted)[i]), a.window)
		}
	}
	for key, l := range a.links {
		if same && !seen[key] && (a.moved[key.From] || a.moved[key.To]) { // it was counted under outdated names
			delete(a.links, key)
			continue
		}
		if !seen[key] { // the kernel let it expire because it is idle
			for _, known := range l.counters() {
				known.add(c.Time, known.last, a.window)
			}
		}
	}
	a.since, a.counted = c.Since, c.Time
}

// follow notes the nodes that have other addresses than before.
func (a *Assembler) follow(t wire.Topology) {
	for name, now := range t.Nodes {
		if len(now) == 0 {
			continue
		}
		if before := a.addresses[name]; before != nil && !slices.Equal(before, now) {
			a.moved[name] = true
		}
		a.addresses[name] = now
	}
}

// linksOf returns the links that have carried traffic or are declared.
func (a *Assembler) linksOf(t wire.Topology, nodes []telemetry.Node, in Inputs) []telemetry.Link {
	a.follow(t)
	if in.Counters != nil {
		a.count(*in.Counters)
		// Requests are read under outdated names, too, and a connection may outlive the node that had its address.
		maps.DeleteFunc(a.requests, func(key wire.Link, l *readLink) bool {
			return l.stream == "" && a.links[key] == nil && (a.moved[key.From] || a.moved[key.To])
		})
	}
	exists := func(name string) bool {
		_, ok := t.Nodes[name]
		return ok || name == wire.Host || name == wire.Outside
	}
	var links []telemetry.Link
	for key, l := range a.links {
		if !exists(key.From) || !exists(key.To) {
			delete(a.links, key)
			continue
		}
		if in.Counters == nil {
			continue // leave out figures that are not being measured now
		}
		links = append(links, telemetry.Link{From: key.From, To: key.To, Port: key.Port, Protocol: key.Protocol, Observed: true,
			Forward: l.forward.told(), Backward: l.backward.told()})
	}
	links = a.withRequests(links, func(name string) bool {
		return exists(name) || slices.ContainsFunc(nodes, func(n telemetry.Node) bool { return n.Name == name })
	})
	links = a.withDeclared(links, t)
	for i := range links {
		for _, s := range in.States {
			if !fault.IsHidden(s.ID) && touches(t, s.Fault, links[i].From, links[i].To) {
				links[i].Faults = append(links[i].Faults, s.ID)
			}
		}
		slices.Sort(links[i].Faults)
		// Only ddsctl knows what it has dropped. Until the journal has been read, that may be a secret.
		if (a.concealed || !a.journal) && len(links[i].Faults) == 0 {
			links[i].Forward.Dropped, links[i].Backward.Dropped = 0, 0
		}
	}
	slices.SortFunc(links, func(x, y telemetry.Link) int {
		return cmp.Or(cmp.Compare(x.From, y.From), cmp.Compare(x.To, y.To), cmp.Compare(x.Port, y.Port), cmp.Compare(x.Protocol, y.Protocol))
	})
	return links
}

func (f *flow) told() telemetry.LinkFlow {
	told := telemetry.LinkFlow{Packets: uint64(f.packets.total()), Bytes: uint64(f.bytes.total()), Dropped: uint64(f.dropped.total())}
	told.PacketsPerSecond, _ = f.packets.rate()
	told.BytesPerSecond, _ = f.bytes.rate()
	return told
}

// withDeclared marks the measured links that the lab expects, and adds the expected ones that are silent.
func (a *Assembler) withDeclared(links []telemetry.Link, t wire.Topology) []telemetry.Link {
	between := map[[2]string][]int{}
	for i, l := range links {
		ends := [2]string{l.From, l.To}
		between[ends] = append(between[ends], i)
	}
	mark := func(d Link) (found bool) {
		for _, i := range between[[2]string{d.From, d.To}] {
			if d.hasPortOf(links[i]) {
				links[i].Declared, found = true, true
			}
		}
		return found
	}

	for _, d := range expand(a.about.Possible, t) {
		mark(d)
	}
	for _, d := range expand(a.about.Links, t) {
		if !mark(d) {
			ends := [2]string{d.From, d.To}
			between[ends] = append(between[ends], len(links))
			silent := telemetry.Link{From: d.From, To: d.To, Port: d.Port, Protocol: d.Protocol, Declared: true}
			links = append(links, silent)
		}
	}
	return links
}

// expand returns the links between nodes that declared links stand for. A service stands for all its replicas.
func expand(links []Link, t wire.Topology) []Link {
	var all []Link
	seen := make(map[Link]bool, len(links))
	for _, d := range links {
		from, err := t.Expand([]string{d.From})
		to, other := t.Expand([]string{d.To})
		if err != nil || other != nil {
			continue // scaled to zero, or disabled by a profile
		}
		for _, f := range from {
			for _, to := range to {
				l := Link{From: f, To: to, Port: d.Port, Protocol: d.Protocol}
				if f != to && !seen[l] {
					seen[l] = true
					all = append(all, l)
				}
			}
		}
	}
	return all
}

// touches reports whether a fault affects the link between two nodes, in either direction.
func touches(t wire.Topology, f wire.Fault, a, b string) bool {
	has := func(names []string, node string) bool {
		for _, name := range names {
			if nodes, err := t.Expand([]string{name}); err == nil && slices.Contains(nodes, node) {
				return true
			}
		}
		return false
	}
	if len(f.Sets) == 0 {
		return has(f.From, a) && has(f.To, b) || has(f.From, b) && has(f.To, a)
	}
	for i, one := range f.Sets {
		for j, other := range f.Sets {
			if i != j && has(one, a) && has(other, b) {
				return true
			}
		}
	}
	return false
}

// total adds up each node's links.
func total(nodes []telemetry.Node, links []telemetry.Link) {
	received, sent := map[string]float64{}, map[string]float64{}
	for _, l := range links {
		sent[l.From] += l.Forward.BytesPerSecond
		received[l.To] += l.Forward.BytesPerSecond
		sent[l.To] += l.Backward.BytesPerSecond
		received[l.From] += l.Backward.BytesPerSecond
	}
	for i := range nodes {
		if nodes[i].Address == "" {
			continue // no links of its own
		}
		in, out := received[nodes[i].Name], sent[nodes[i].Name]
		nodes[i].Received, nodes[i].Sent = &in, &out
	}
}
