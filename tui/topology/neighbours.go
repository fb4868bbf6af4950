package topology

import (
	"cmp"
	"slices"
	"sort"
)

// neighbourhood is one node with those that it has links with.
type neighbourhood struct {
	centre *node
	// The families on either side of it, the most important first.
	before, after []string
	around        content // the centre with all its neighbours, but only its own links
}

// neighbour is a family that has links with the centre.
type neighbour struct {
	family  string
	trouble int    // the highest severity of its nodes and links
	carried uint64 // bytes
}

// neighbourhoodOf returns the neighbours of a node in a picture. Those in trouble come first, and then those that have
// exchanged the most with it. Unlike rates, totals rarely change their order, so the picture holds still.
func (c content) neighbourhoodOf(centre *node) neighbourhood {
	byName := map[string]*node{}
	for _, n := range c.nodes {
		byName[n.Name] = n
	}

	h := neighbourhood{centre: centre, around: content{nodes: c.nodes}}
	before, after, linked := map[string]neighbour{}, map[string]neighbour{}, map[*node]bool{centre: true}
	for _, l := range c.links {
		var side map[string]neighbour
		var other *node
		switch from, to := l.course(); centre.Name {
		case to:
			side, other = before, byName[from]
		case from:
			side, other = after, byName[to]
		}
		if other == nil {
			continue
		}

		known := side[other.family]
		trouble := max(known.trouble, other.severity, min(len(l.faults), 1))
		side[other.family] = neighbour{other.family, trouble, known.carried + l.carried}
		linked[other] = true
		h.around.links = append(h.around.links, l)
	}

	h.before, h.after = ranked(before), ranked(after)
	h.around = h.around.keep(func(n *node) bool { return linked[n] })
	return h
}

func ranked(side map[string]neighbour) (families []string) {
	for family := range side {
		families = append(families, family)
	}
	slices.SortFunc(families, func(x, y string) int {
		a, b := side[x], side[y]
		return cmp.Or(cmp.Compare(b.trouble, a.trouble), cmp.Compare(b.carried, a.carried), natural(x, y))
	})
	return families
}

// nearest returns the centre with up to count families on each side.
func (h neighbourhood) nearest(count int) content {
	kept := slices.Concat(h.before[:min(count, len(h.before))], h.after[:min(count, len(h.after))])
	c := h.around.keep(func(n *node) bool { return n == h.centre || slices.Contains(kept, n.family) })
	c.star = true
	return c
}

// closeUp is the scene of a neighbourhood.
type closeUp struct {
	key     sceneKey
	updates int // of the Memory, when the neighbours were last compared
	centre  *node
	count   int     // the families that fit on each side
	nodes   []*node // those in the scene
	scene   *scene
}

// centre returns the node whose neighbours are shown: the selected one, or else the first one in the list.
func (v *View) centre() *node {
	if n := v.memory.nodes[v.selected]; n != nil {
		return n
	}
	if len(v.list.nodes) > 0 {
		return v.list.nodes[0]
	}
	return v.memory.order[0]
}

// closeUpFor returns the scene of the centre with as many neighbours as fit a size, and its key.
func (v *View) closeUpFor(w, h int) (*scene, sceneKey) {
	key, centre, last := v.keyFor(w, h), v.centre(), &v.closeUp
	sameFrame := last.key == key && last.centre == centre
	if sameFrame && last.updates == v.memory.updates {
		return last.scene, key
	}

	nodes, links := v.memory.withTopics()
	hood := content{nodes: nodes, links: links}.neighbourhoodOf(centre)
	if sameFrame && slices.Equal(hood.nearest(last.count).nodes, last.nodes) {
		last.updates = v.memory.updates
		return last.scene, key
	}

	h = max(h-1, 1) // the last row is for the legend
	count := v.fittingNeighbours(hood, w, h)
	shown := hood.nearest(count)
	p := v.memory.planner(shown, v.folds)
	s := p.build(p.best(w, h), w, h, v.zoom)
	s.centre, s.neighbours = centre.Name, len(hood.around.nodes)-len(shown.nodes)
	v.closeUp = closeUp{key, v.memory.updates, centre, count, shown.nodes, s}
	return s, key
}

// fittingNeighbours returns how many families fit on each side of the centre.
func (v *View) fittingNeighbours(hood neighbourhood, w, h int) int {
	most := min(max(len(hood.before), len(hood.after)), h)
	return max(1, sort.Search(most, func(i int) bool {
		p := v.memory.planner(hood.nearest(i+1), v.folds)
		smallest := size{widths{name: min(p.longest, usualName), box: minBox}, p.heights[0]}
		plan := p.draft(shape{bands: 1}, 0).scene(smallest, 0, w, 0).plan
		return plan.H > h
	}))
}
