package topology

import (
	"slices"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/diagram"
)

// content contains the boxes and lines of a picture.
type content struct {
	nodes  []*node
	links  []*link
	topics bool // whether some of the nodes are topics
	star   bool // all links meet in one node, so the picture is not rearranged to make it fit
}

// seeDiagram notes which nodes share a machine or have finished, and which links are pulled. It reports whether any of
// that has changed.
func (m *Memory) seeDiagram(s telemetry.Snapshot) (changed bool) {
	machines := diagram.Machines(s.Nodes)
	for _, seen := range s.Nodes {
		n := m.nodes[seen.Name]
		if finished := diagram.Finished(s, seen); finished != n.finished {
			n.finished, changed = finished, true
		}
		// A sidecar stays in its group while the owner of its network is recreated.
		if machine := machines[n.Name]; machine != "" && machine != n.machine {
			n.machine, changed = machine, true
		}
	}
	pulled := map[linkName]bool{}
	for _, l := range s.Links {
		if l.Pull {
			pulled[linkName{l.From, l.To}] = true
		}
	}
	for name, l := range m.links {
		if l.present && l.pull != pulled[name] {
			l.pull, changed = pulled[name], true
		}
	}
	return changed
}

// drawn returns the whole picture. It leaves out finished set-up containers, unless there is nothing else.
func (m *Memory) drawn() content {
	nodes, links := m.withTopics()
	all := content{nodes: nodes, links: links, topics: len(m.topics) > 0}
	if working := all.keep(func(n *node) bool { return !n.finished }); working.containers() > 0 {
		return working
	}
	return all
}

// keep returns some of the nodes, with the links between them.
func (c content) keep(wanted func(*node) bool) (part content) {
	kept := map[string]bool{}
	for _, n := range c.nodes {
		if wanted(n) {
			part.nodes, kept[n.Name] = append(part.nodes, n), true
			part.topics = part.topics || n.topic != nil
		}
	}
	for _, l := range c.links {
		if kept[l.from] && kept[l.to] {
			part.links = append(part.links, l)
		}
	}
	return part
}

// containers returns the number of nodes that belong to the lab.
func (c content) containers() (count int) {
	for _, n := range c.nodes {
		if n.topic == nil && !n.outsider {
			count++
		}
	}
	return count
}

// only returns the nodes with the given names or services, and the topics that they use.
func (c content) only(names []string) content {
	named := map[string]bool{}
	for _, n := range c.nodes {
		named[n.Name] = n.named(names)
	}
	return c.keep(func(n *node) bool {
		return named[n.Name] || n.topic != nil && slices.ContainsFunc(c.links, func(l *link) bool {
			return l.from == n.Name && named[l.to] || l.to == n.Name && named[l.from]
		})
	})
}
