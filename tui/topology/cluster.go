package topology

import (
	"slices"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/layout"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// A cluster is a family whose members have links to each other. They all call each other, so one bracket joins them in
// place of arrows.

// clusterWord is written beside the bracket.
const clusterWord = " cluster"

// inner reports whether a link connects two nodes of one family.
func (m *Memory) inner(l *link) bool {
	from, to := m.nodes[l.from], m.nodes[l.to]
	return from != nil && to != nil && from.family == to.family
}

// clusters returns the families that are clusters. Replicas with a role in lab.yaml need a declared link for that: a
// command that runs in one replica can call the others, but that is no part of the pattern.
func (m *Memory) clusters(links []*link) map[string]bool {
	found := map[string]bool{}
	for _, l := range links {
		if n := m.nodes[l.from]; m.inner(l) && (l.declared || n.label == "") {
			found[n.family] = true
		}
	}
	return found
}

// joinPeers connects each member of a cluster with the next one.
func (d *draft) joinPeers(clusters map[string]bool) {
	last := map[string]int{}
	for i, it := range d.items {
		family := it.members[0].family
		if before, ok := last[family]; ok && clusters[family] && d.items[before].machine == it.machine {
			d.edges = append(d.edges, layout.Edge{From: d.items[before].id, To: it.id})
			d.routes = append(d.routes, &bundle{from: before, to: i, peers: true})
		}
		last[family] = i
	}
}

func (d *draft) hasCluster() bool {
	return slices.ContainsFunc(d.routes, func(b *bundle) bool { return b.peers })
}

// partitionBetween returns the fault that puts two nodes on different sides of the network.
func (m *Memory) partitionBetween(a, b string) (telemetry.Fault, bool) {
	for _, name := range []linkName{{a, b}, {b, a}} {
		if l := m.links[name]; l != nil {
			for _, f := range l.faults {
				if traits := fault.TraitsOf(f.Kind); traits.Cuts && traits.Scope != fault.ScopePackets {
					return f, true
				}
			}
		}
	}
	return telemetry.Fault{}, false
}

// cut is a partition between two members.
type cut struct {
	cell.Rect
	fault telemetry.Fault
}

// cuts returns the partitions between the members of clusters. Each takes the row between two boxes, or else the lower
// edge of the upper one.
func (v *View) cuts() (found []cut) {
	const overhang = 4
	for _, b := range v.scene.routes {
		if !b.peers {
			continue
		}
		f, ok := v.memory.partitionBetween(v.scene.items[b.from].id, v.scene.items[b.to].id)
		upper, lower := v.scene.plan.Boxes[b.from], v.scene.plan.Boxes[b.to]
		y := min(upper.Y+upper.H, lower.Y-1)
		if ok && y > upper.Y {
			found = append(found, cut{cell.Rect{X: upper.X - overhang, Y: y, W: upper.W + 2*overhang, H: 1}, f})
		}
	}
	return found
}

func (c cut) draw(r cell.Region) {
	style := cell.In(cell.Bad).With(cell.Bold)
	for x := range c.W {
		r.Set(c.X+x, c.Y, '╍', style)
	}
	r.Center(c.X, c.Y, c.W, " "+c.fault.Kind+" ", style)
}

// drawBrackets joins the members of each cluster.
func (v *View) drawBrackets(r cell.Region) {
	east, west := cell.Arm(cell.East, cell.Light), cell.Arm(cell.West, cell.Light)
	style, labelled := cell.In(cell.Faint), map[string]bool{}
	for i, b := range v.scene.routes {
		route := v.scene.plan.Routes[i]
		if !b.peers || len(route.Steps) == 0 {
			continue
		}
		column := 0
		for _, step := range route.Steps {
			r.Stroke(step.X, step.Y, step.Arms, style, false)
			column = max(column, step.X)
		}
		r.Stroke(route.Head.X, route.Head.Y, east|west, style, false)
		if v.scene.plan.Boxes[b.to].H >= 3 {
			r.Stroke(route.Head.X-1, route.Head.Y, east, style, false)
		}

		family, width := v.scene.items[b.to].members[0].family, len(clusterWord)
		visible := v.ox+column+1+width <= v.last.W
		if !labelled[family] && visible && v.scene.free(column+1, route.Head.Y, width) {
			r.Text(column+1, route.Head.Y, clusterWord, cell.In(cell.Dim), width)
			labelled[family] = true
		}
	}
}
