package topology

import (
	"slices"

	"github.com/ddsctl/ddsctl/lib/draw/layout"
)

// This file decides how much of a large project is drawn. Links without traffic give way first. If that is not enough,
// the view shows one node with its neighbours.

// A picture is small if it has at most smallServices services, with smallLines lines from them. If it does not fit
// the window, the user pans it.
const smallServices, smallLines = 16, 24

// maxWrapped is the maximum number of services in a picture that is wrapped into bands to make it fit.
const maxWrapped = 30

// skeleton is a picture with one box for each family, and one line for each pair of them.
type skeleton struct {
	nodes    []layout.Node
	edges    []layout.Edge
	services int // the nodes that are not topics
	lines    int // the edges that begin at services
}

func (c content) skeleton() (s skeleton) {
	family, known, isService := map[string]string{}, map[string]bool{}, map[string]bool{}
	smallest := size{widths{name: usualName, box: minBox}, heights{height: 1}}
	for _, n := range c.nodes {
		family[n.Name] = n.family
		if known[n.family] {
			continue
		}
		known[n.family] = true
		width := smallest.width(&item{members: []*node{n}})
		s.nodes = append(s.nodes, layout.Node{ID: n.family, Group: n.family, W: width, H: 1, Root: n.root()})
		if n.topic == nil {
			s.services++
			isService[n.family] = true
		}
	}

	joined := map[layout.Edge]bool{}
	for _, l := range c.links {
		from, to := l.course()
		if e := (layout.Edge{From: family[from], To: family[to]}); e.From != e.To && !joined[e] {
			joined[e] = true
			s.edges = append(s.edges, e)
			if isService[e.From] {
				s.lines++
			}
		}
	}
	return s
}

func (s skeleton) small() bool { return s.services <= smallServices && s.lines <= smallLines }

// mayFit reports whether it is worth trying to lay out a picture for a window.
func (s skeleton) mayFit(w, h int) bool {
	switch {
	case s.small():
		return true
	case layout.Tangled(s.nodes, s.edges):
		return false
	case s.services <= maxWrapped:
		return true
	}

	minW, minH := layout.MinSize(s.nodes, layout.Layers(s.nodes, s.edges), layout.Options{})
	return minW <= w && minH <= h
}

// dropSilent leaves out the links that have never carried traffic, if there are too many links to draw. Without
// measurements, all links are equally likely, so they stay.
func (m *Memory) dropSilent() {
	m.silent = 0
	all := content{nodes: m.order, links: m.edges}.skeleton()
	if m.unmeasured || !layout.Dense(len(all.nodes), len(all.edges)) {
		return
	}

	before := len(m.edges)
	m.edges = slices.DeleteFunc(m.edges, func(l *link) bool { return !l.observed })
	m.silent = before - len(m.edges)
}
