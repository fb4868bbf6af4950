package topology

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// list names all nodes beside a neighbourhood, those that need attention first.
type list struct {
	nodes []*node
	first int // the index of the first one on display
}

// aroundEntry is the number of columns that an entry needs besides its name: a pointer, its symbol, and two spaces.
const aroundEntry = 4

// listed returns the nodes for the list.
func (m *Memory) listed(p Picture) []*node {
	nodes := slices.DeleteFunc(slices.Clone(m.order), func(n *node) bool {
		return !n.present || n.outsider || !n.matches(p.Filter)
	})
	if !p.Bare {
		slices.SortStableFunc(nodes, func(a, b *node) int { return cmp.Compare(b.severity, a.severity) })
	}
	return nodes
}

// drawList draws the list at the left of a region, and returns the rest. It takes up to a third of the width. Its size
// depends on all nodes, so that a filter does not move the picture.
func (v *View) drawList(r cell.Region, p Picture) cell.Region {
	longest := 0
	for _, n := range v.memory.order {
		longest = max(longest, cell.Width(n.Name))
	}
	width := min(min(longest, usualName)+aroundEntry, r.W/3)
	needed := (len(v.memory.order) + r.H - 1) / r.H
	columns := min(needed, max(r.W/3/max(width, 1), 1))
	area := r.Sub(0, 0, columns*width, r.H)

	l := &v.list
	l.nodes = v.memory.listed(p)
	rows := r.H
	if len(l.nodes) > columns*rows && rows > 1 {
		rows-- // for the position
	}
	room, centre := columns*rows, v.centre()
	at := max(slices.Index(l.nodes, centre), 0)
	l.first = max(min(max(l.first, at-room+1), at, len(l.nodes)-room), 0)

	shown := l.nodes[l.first:min(l.first+room, len(l.nodes))]
	for i, n := range shown {
		entry := area.Sub(i/rows*width, i%rows, width, 1)
		v.members[entry.Place()] = n.Name
		v.drawEntry(entry, n, n == centre, p.Bare)
	}
	if rows < r.H {
		span := fmt.Sprintf("%d-%d of %d", l.first+1, l.first+len(shown), len(l.nodes))
		area.Text(1, rows, fitting(area.W-1, span+" nodes", span), cell.In(cell.Dim), area.W-1)
	}

	for y := range r.H {
		r.Set(area.W, y, '│', cell.In(cell.Border))
	}
	return r.Sub(area.W+1, 0, r.W-area.W-1, r.H)
}

func (v *View) drawEntry(r cell.Region, n *node, isCentre, bare bool) {
	if bare {
		n = (&item{members: []*node{n}}).bare().members[0]
	}
	name := cell.In(cell.Plain)
	if n.severity > 0 {
		name = ink(n, false)
	}
	if n.Name == v.selected {
		r.Fill(0, 0, r.W, 1, cell.Chosen)
		name = name.On(cell.Chosen).With(cell.Bold)
	}

	if isCentre {
		r.Set(0, 0, '▸', cell.In(cell.Focus))
	}
	if n.flagged() {
		r.Set(1, 0, n.symbol(), ink(n, false))
	}
	r.Text(3, 0, cell.Middle(n.Name, r.W-aroundEntry), name, r.W-3)
}

// moveInList handles a key beside a neighbourhood, and reports whether it has done so. The first key selects the
// centre, and up and down then move through the list.
func (v *View) moveInList(d cell.Direction) bool {
	nodes := v.list.nodes
	switch {
	case v.scene.centre == "" || len(nodes) == 0:
		return false
	case v.Selected() == "":
		v.Select(v.centre().Name)
	case d == cell.North:
		v.Select(nodes[max(slices.Index(nodes, v.centre())-1, 0)].Name)
	case d == cell.South:
		v.Select(nodes[min(slices.Index(nodes, v.centre())+1, len(nodes)-1)].Name)
	default:
		return false
	}
	return true
}
