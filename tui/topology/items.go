package topology

import (
	"slices"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/layout"
)

// item is a box: a node, or a family of nodes that are folded into one box.
type item struct {
	id      string // name of the node, or of the family with foldSuffix
	members []*node
	band    int
	broker  bool
	callers int    // services whose lines to this box are left out
	entries int    // lines from different services at its left side
	machine string // the frame that it is in, or ""
	// A box at which a pipeline is cut continues in one band, and is continued in the next.
	continues, continued bool
}

// foldSuffix is the end of a folded family's ID. Container names cannot end with it.
const foldSuffix = "/*"

func (it *item) folded() bool { return len(it.members) > 1 }

// hasOneState reports whether a box has a single node, or only nodes that are out of action in the same way.
func (it *item) hasOneState() bool {
	differs := func(n *node) bool { return !n.out() || n.mark() != it.members[0].mark() }
	return !it.folded() || !slices.ContainsFunc(it.members, differs)
}

// topic returns the topic that a box represents, or nil.
func (it *item) topic() *topic { return it.members[0].topic }

func (it *item) matches(filter string) bool {
	return slices.ContainsFunc(it.members, func(n *node) bool { return n.matches(filter) })
}

// scene is a layout together with the boxes and links that it contains.
type scene struct {
	plan       layout.Plan
	items      []*item
	byID       map[string]int // index of each box
	of         map[string]int // index of the box that contains a node
	size       size
	routes     []*bundle // in the order of plan.Routes
	folds      map[string]bool
	centre     string           // the node whose neighbours it shows, or "" if it shows the whole picture
	neighbours int              // those that are left out for lack of room
	omitted    int              // nodes that are left out for lack of room
	taken      []bool           // the cells that boxes, lines, frames and labels need; set together with room
	room       map[[2]int]*slot // for labels; nil until it is needed
	kinds      map[[2]int]int   // nil until it is needed
}

// bundle contains the links that share a route.
type bundle struct {
	links    []*link
	from, to int  // indexes of items
	peers    bool // it is a part of the bracket of a cluster, and has no links
}

// pulled reports whether the work on all its links is fetched by the box at which it arrives.
func (b *bundle) pulled() bool {
	return !b.peers && !slices.ContainsFunc(b.links, func(l *link) bool { return !l.pull })
}

type sceneKey struct {
	version, w, h, zoom, folds, focus int
}

// maxLoose is the maximum number of nodes of a family that are drawn as separate boxes, unless the user unfolds them.
const maxLoose = 12

// crowds returns the families that are folded by default, because they have many nodes.
func (m *Memory) crowds() map[string]bool {
	folds, count := map[string]bool{}, map[string]int{}
	for _, n := range m.order {
		count[n.family]++
		if count[n.family] > maxLoose {
			folds[n.family] = true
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
	tools  int // the last items, which are not laid out
	bands  int // 0 if the picture has no topics, and is not wrapped
	folds  map[string]bool
	byID   map[string]int
	of     map[string]int // index of the box that contains a node
}

func (m *Memory) draft(c content, folds map[string]bool, form shape) *draft {
	of := map[string]int{}
	d := &draft{byID: map[string]int{}, of: of, folds: folds}
	nodes, tools := withoutTools(c.nodes)
	links := slices.DeleteFunc(slices.Clone(c.links), m.inner)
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
		links = slices.DeleteFunc(links, func(l *link) bool { return l.to == n.Name })
		d.items[of[n.Name]].callers = form.aside.callers
	}
	d.findMachines()
	d.edges, d.routes = bundled(links, d.items, of)
	d.joinPeers(m.clusters(c.links))
	d.layers = layout.Layers(d.nodes(zooms[len(zooms)-1]), d.edges)
	if c.topics || form.bands > 1 {
		d.cut(form.bands)
	}
	d.countEntries()

	for _, n := range tools {
		d.byID[n.Name], of[n.Name] = len(d.items), len(d.items)
		d.items = append(d.items, &item{id: n.Name, members: []*node{n}, band: parked})
	}
	d.tools = len(tools)
	return d
}

func (d *draft) countEntries() {
	type entry struct {
		box    int
		family string
		back   bool // the line leads from right to left
	}
	seen := map[entry]bool{}
	for _, b := range d.routes {
		left, right := b.from, b.to
		if d.layers[left] > d.layers[right] {
			left, right = right, left
		}
		e := entry{right, d.items[left].members[0].family, left != b.from}
		if d.layers[left] != d.layers[right] && !seen[e] {
			seen[e] = true
			d.items[right].entries++
		}
	}
}

// nodes returns the boxes for a level of detail.
func (d *draft) nodes(z size) []layout.Node {
	items := d.items[:len(d.items)-d.tools]
	widths := d.widths(items, z)
	nodes := make([]layout.Node, len(items))
	for i, it := range items {
		n := it.members[0]
		nodes[i] = layout.Node{ID: it.id, Group: n.family, W: widths[n.family], H: z.rows(it, widths[n.family]), Root: n.root()}
		nodes[i].Frame = it.machine
		if it.repeated() {
			nodes[i].W, nodes[i].H = cell.Width(it.repetition(z))+2, z.height
		}
	}
	return nodes
}

// widths returns the width of the boxes of each family. Those of one layer are equal: it needs the columns anyway.
func (d *draft) widths(items []*item, z size) map[string]int {
	widths, columns := map[string]int{}, map[int]int{}
	for i, it := range items {
		family := it.members[0].family
		widths[family] = max(widths[family], z.width(it))
		if d.layers != nil && d.bands <= 1 && it.band != shelf {
			columns[d.layers[i]] = max(columns[d.layers[i]], widths[family])
		}
	}
	for i, it := range items {
		if n := it.members[0]; len(columns) > 0 && !n.outsider {
			widths[n.family] = max(widths[n.family], columns[d.layers[i]])
		}
	}
	return widths
}

// fits reports whether the most compact layout of a size fits a window.
func (d *draft) fits(z size, w, h int) bool {
	if minW, minH := layout.MinSize(d.nodes(z), d.layers, layout.Options{}); d.bands == 0 && (minW > w || minH > h) {
		return false
	}
	plan := d.scene(z, 0, w, 0).plan
	return plan.W <= w && plan.H <= h
}

func (d *draft) scene(z size, rowGap int, w, h int) *scene {
	s := &scene{items: d.items, byID: d.byID, of: d.of, size: z, routes: d.routes, folds: d.folds}
	o := layout.Options{Width: w, Height: h, Label: z.label, RowGap: rowGap, Tight: z.padded == 0, Flat: z.flat}
	if d.bands > 0 {
		s.plan = d.stack(d.nodes(z), o, z)
	} else {
		if d.hasCluster() {
			o.Width -= 2 * len(clusterWord) // the plan is centred
		}
		s.plan = layout.Arrange(d.nodes(z), d.edges, o)
	}
	for _, tool := range d.items[len(d.items)-d.tools:] {
		park(&s.plan, tool)
	}
	return s
}

func bundled(links []*link, items []*item, of map[string]int) (edges []layout.Edge, bundles []*bundle) {
	index := map[[2]int]*bundle{}
	for _, l := range links {
		source, target := l.course()
		from, known := of[source]
		to, also := of[target]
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
