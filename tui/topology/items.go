package topology

import (
	"cmp"
	"maps"
	"slices"

	"github.com/ddsctl/ddsctl/internal/cell"
	"github.com/ddsctl/ddsctl/internal/layout"
)

// item is a box: a node, or a family of nodes that are folded into one box.
type item struct {
	id      string // name of the node, or of the family with foldSuffix
	members []*node
	band    int
	broker  bool
	callers int // services whose lines to this box are left out
	// A topic at which a pipeline is cut continues in one band, and is continued in the next.
	continues, continued bool
}

// foldSuffix is the end of a folded family's ID. Container names cannot end with it.
const foldSuffix = "/*"

func (it *item) folded() bool { return len(it.members) > 1 }

// topic returns the topic that a box represents, or nil.
func (it *item) topic() *topic { return it.members[0].topic }

func (it *item) matches(filter string) bool {
	return slices.ContainsFunc(it.members, func(n *node) bool { return n.matches(filter) })
}

// size is a level of detail.
type size struct {
	height, label      int
	minWidth, maxWidth int
}

// sizes are the levels of detail, from most to least detailed, so that a larger window never shows less: figures on links
// matter most, then the lines in boxes, then their width.
var sizes = func() (out []size) {
	for height := maxBoxHeight; height >= 3; height-- {
		for _, wide := range []size{
			{label: 19, minWidth: 24, maxWidth: 30}, {label: 19, minWidth: 20, maxWidth: 24}, {label: 12, minWidth: 20, maxWidth: 26},
			{label: 8, minWidth: 20, maxWidth: 24}, {label: 8, minWidth: 18, maxWidth: 22},
			{label: 7, minWidth: 15, maxWidth: 18}, {label: 6, minWidth: 12, maxWidth: 16},
		} {
			wide.height = height
			out = append(out, wide)
		}
	}
	for height := maxBoxHeight; height >= 3; height-- {
		out = append(out, size{height: height, label: 0, minWidth: 12, maxWidth: 16})
	}
	return append(out, size{height: 1, label: 8, minWidth: 22, maxWidth: 30}, size{height: 1, label: 8, minWidth: 12, maxWidth: 20}, size{height: 1, label: 0, minWidth: 10, maxWidth: 15})
}()

// roomy is the number of levels with figures on links and at least two lines in each box, and labelled that with figures
// on links and boxes. Families are folded before the detail falls below them, because a folded box with figures tells
// more than many small ones without: large families before roomy, small ones before labelled.
var (
	roomy    = slices.IndexFunc(sizes, func(z size) bool { return z.label == 0 || z.height < 4 })
	labelled = slices.IndexFunc(sizes, func(z size) bool { return z.label == 0 })
)

// smallFamily is the maximum number of nodes of a small family.
const smallFamily = 4

// maxBoxHeight is the height of the most detailed box: three lines of statistics and a sparkline between its edges.
const maxBoxHeight = 6

// maxRowGap is the maximum number of rows between boxes.
const maxRowGap = 2

// scene is a layout together with the boxes and links that it contains.
type scene struct {
	plan   layout.Plan
	items  []*item
	byID   map[string]int // index of each box
	of     map[string]int // index of the box that contains a node
	size   size
	level  int
	routes []*bundle // in the order of plan.Routes
	folds  map[string]bool
	room   map[[2]int]*slot // for labels; nil until it is needed
}

// bundle contains the links that share a route.
type bundle struct {
	links    []*link
	from, to int // indexes of items
}

type sceneKey struct {
	version, w, h, zoom, folds int
}

// build returns the most detailed layout that fits. If it would have too little detail, the largest families are folded.
// forced contains the families that the user has folded or unfolded.
func (m *Memory) build(w, h, zoom int, forced map[string]bool) *scene {
	d, best := m.fold(w, h, shape{bands: 1}, forced)
	fits := func(s *scene) bool { return s.plan.W <= w && s.plan.H <= h }
	if sink := m.sink(); sink.node != nil && best.level >= labelled {
		if other, s := m.fold(w, h, shape{bands: 1, aside: sink}, forced); fits(s) && s.level < best.level {
			d, best = other, s
		}
	}
	for bands := 2; len(m.topics) > 0 && bands <= maxBands && (!fits(best) || best.size.height < 3); bands++ {
		if other, s := m.fold(w, h, shape{bands: bands}, forced); fits(s) && (!fits(best) || s.level < best.level) {
			d, best = other, s
		}
	}
	return d.zoomed(best, zoom, w, h)
}

// shape contains the ways in which a picture can be rearranged so that it fits.
type shape struct {
	bands int
	aside sink
}

func (m *Memory) fold(w, h int, form shape, forced map[string]bool) (*draft, *scene) {
	folds := m.peers()
	for family, folded := range forced {
		folds[family] = folded
	}
	maps.DeleteFunc(folds, func(_ string, folded bool) bool { return !folded })
	for {
		d := m.draft(folds, form)
		family, count := m.largest(folds, forced)
		levels := roomy
		switch {
		case family == "":
			levels = len(sizes)
		case count <= smallFamily:
			levels = labelled
		}
		for level := range levels {
			if s, ok := d.fitting(level, w, h); ok {
				return d, s
			}
		}
		if family == "" {
			return d, d.scene(len(sizes)-1, 0, w, h)
		}
		folds[family] = true
	}
}

// maxLoose is the maximum number of nodes of a family that are drawn as separate boxes, unless the user unfolds them.
const maxLoose = 12

// peers returns the families that are folded by default: those whose nodes are declared to talk to each other, such as
// the brokers of a cluster, and those with many nodes.
func (m *Memory) peers() map[string]bool {
	folds, count := map[string]bool{}, map[string]int{}
	for _, n := range m.order {
		if count[n.family]++; count[n.family] > maxLoose {
			folds[n.family] = true
		}
	}
	for _, l := range m.edges {
		if from, to := m.nodes[l.from], m.nodes[l.to]; l.declared && from != nil && to != nil && from.family == to.family && count[from.family] > 2 && !m.isBroker(from) {
			folds[from.family] = true
		}
	}
	return folds
}

// draft contains what all levels of detail have in common.
type draft struct {
	items  []*item
	edges  []layout.Edge
	routes []*bundle
	layers []int
	bands  int // 0 if the picture has no topics
	folds  map[string]bool
	byID   map[string]int
	of     map[string]int // index of the box that contains a node
}

func (m *Memory) draft(folds map[string]bool, form shape) *draft {
	of := map[string]int{}
	d := &draft{byID: map[string]int{}, of: of, folds: maps.Clone(folds)}
	nodes, links := m.drawn()
	for _, n := range nodes {
		id := n.Name
		if folds[n.family] {
			id = n.family + foldSuffix
		}
		i, ok := d.byID[id]
		if !ok {
			i = len(d.items)
			d.byID[id] = i
			d.items = append(d.items, &item{id: id, broker: m.isBroker(n)})
		}
		d.items[i].members = append(d.items[i].members, n)
		of[n.Name] = i
	}
	if n := form.aside.node; n != nil {
		links = slices.DeleteFunc(slices.Clone(links), func(l *link) bool { return l.to == n.Name })
		d.items[of[n.Name]].callers = form.aside.callers
	}
	d.edges, d.routes = bundled(links, d.items, of)
	d.layers = layout.Layers(d.nodes(sizes[len(sizes)-1]), d.edges)
	if len(m.topics) > 0 {
		d.cut(form.bands)
	}
	return d
}

// nodes returns the boxes for a level of detail.
func (d *draft) nodes(z size) []layout.Node {
	widths := map[string]int{}
	for _, it := range d.items {
		family := it.members[0].family
		widths[family] = max(widths[family], z.width(it))
	}
	nodes := make([]layout.Node, len(d.items))
	for i, it := range d.items {
		n := it.members[0]
		nodes[i] = layout.Node{ID: it.id, Group: n.family, W: widths[n.family], H: z.rows(it, widths[n.family]), Root: n.root()}
		if n.outsider && z.height > 3 {
			nodes[i].H = 3
		}
	}
	return nodes
}

// fitting returns the layout for a level of detail if it fits, with as much space between boxes as possible.
func (d *draft) fitting(level int, w, h int) (*scene, bool) {
	z := sizes[level]
	if minW, minH := layout.MinSize(d.nodes(z), d.layers, layout.Options{}); d.bands == 0 && (minW > w || minH > h) {
		return nil, false
	}
	best := d.scene(level, 0, w, h)
	if best.plan.W > w || best.plan.H > h {
		return nil, false
	}
	for gap := maxRowGap; gap > 0; gap-- {
		if _, minH := layout.MinSize(d.nodes(z), d.layers, layout.Options{RowGap: gap}); d.bands == 0 && minH > h {
			continue
		}
		if s := d.scene(level, gap, w, h); s.plan.H <= h && s.plan.W <= w {
			return s, true
		}
	}
	return best, true
}

// zoomed returns a layout with more or less detail than the one that fits.
func (d *draft) zoomed(s *scene, zoom int, w, h int) *scene {
	level := min(max(s.level-zoom, 0), len(sizes)-1)
	if level == s.level {
		return s
	}
	gap := 1
	if sizes[level].height == 1 {
		gap = 0
	}
	return d.scene(level, gap, w, h)
}

// largest returns the family with the most nodes that can still be folded.
func (m *Memory) largest(folds, forced map[string]bool) (family string, nodes int) {
	count := map[string]int{}
	best := ""
	for _, n := range m.order {
		if _, fixed := forced[n.family]; fixed || folds[n.family] || m.isBroker(n) {
			continue
		}
		count[n.family]++
		if c := count[n.family]; c > 1 && (best == "" || c > count[best]) {
			best = n.family
		}
	}
	return best, count[best]
}

func (d *draft) scene(level, rowGap int, w, h int) *scene {
	s := &scene{items: d.items, byID: d.byID, of: d.of, size: sizes[level], level: level, routes: d.routes, folds: d.folds}
	o := layout.Options{Width: w, Height: h, Label: s.size.label, RowGap: rowGap, Tight: s.size.label == 0}
	if d.bands > 0 {
		s.plan = d.stack(d.nodes(s.size), o)
	} else {
		s.plan = layout.Arrange(d.nodes(s.size), d.edges, o)
	}
	return s
}

func bundled(links []*link, items []*item, of map[string]int) (edges []layout.Edge, bundles []*bundle) {
	index := map[[2]int]*bundle{}
	for _, l := range links {
		from, known := of[l.from]
		to, also := of[l.to]
		if !known || !also || from == to {
			continue
		}
		b := index[[2]int{from, to}]
		if b == nil {
			b = &bundle{from: from, to: to}
			index[[2]int{from, to}] = b
			bundles = append(bundles, b)
			edges = append(edges, layout.Edge{From: items[from].id, To: items[to].id})
		}
		b.links = append(b.links, l)
	}
	return edges, bundles
}

// width returns the width that a box needs for its title, within the limits of the level.
func (z size) width(it *item) int {
	n := it.members[0]
	w := cell.Width(n.Name) + 6
	switch {
	case n.topic != nil && z.height == 1:
		return min(cell.Width(n.topic.name)+z.minWidth-7, z.maxWidth)
	case n.topic != nil:
		return min(max(cell.Width(n.topic.name)+6, 12), z.maxWidth)
	case it.folded():
		w = max(cell.Width(n.family)+11, cell.Width(n.Name)+13)
	case z.height == 1:
		w = cell.Width(n.Name) + 7
	case n.Role != "" && n.Role != n.Name:
		w += cell.Width(n.Role) + 4
	}
	if n.outsider {
		return min(max(w, 8), 12)
	}
	return min(max(w, z.minWidth), z.maxWidth)
}

// maxListed is the maximum number of nodes that a folded box lists one by one.
const maxListed = 8

// rows returns the height of a box. A folded one lists its nodes if the level has room for them.
func (z size) rows(it *item, width int) int {
	switch {
	case it.topic() != nil:
		return min(z.height, 3)
	case !it.folded() || z.height <= 3:
		return z.height
	case it.lists(z):
		return len(it.members) + 2
	}
	dots := (len(it.members) + width - 5) / max(width-4, 1)
	return z.height + min(dots, z.height-3) - 1
}

// lists reports whether a folded box lists its nodes instead of summarizing them.
func (it *item) lists(z size) bool { return len(it.members) <= maxListed && z.height > 3 }

// worst returns the members of a folded family, those that need attention first.
func (it *item) worst() []*node {
	if !slices.ContainsFunc(it.members, func(n *node) bool { return n.severity > 0 }) {
		return it.members
	}
	out := slices.Clone(it.members)
	slices.SortStableFunc(out, func(a, b *node) int { return cmp.Compare(b.severity, a.severity) })
	return out
}
