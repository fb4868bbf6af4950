package topology

import (
	"slices"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/layout"
)

// A pipeline that is too long for the window is drawn in bands, one below the other. Each band repeats the topics or
// the nodes at which the one before it was cut. The boxes without lines, which include the brokers of a picture with
// topics, are on a shelf below the bands.

// maxBands is the maximum number of bands of a pipeline.
const maxBands = 4

// shelf is the band of the boxes without lines.
const shelf = -1

// cut divides a draft into at most count bands of about the same length.
func (d *draft) cut(count int) {
	d.bands = 1
	connected := make([]bool, len(d.items))
	for _, b := range d.routes {
		connected[b.from], connected[b.to] = true, true
	}
	for i, it := range d.items {
		if !connected[i] && it.machine == "" {
			it.band = shelf
		}
	}
	depth, last := slices.Max(d.layers), 0
	for k := 1; k < count; k++ {
		best, lowest := 0, unlimited
		for layer := last + 1; layer < depth; layer++ {
			// A repeated node is as bad as missing the ideal place by a little more than a layer.
			repeated, possible := d.repeats(layer)
			if cost := abs(layer*count-k*depth) + repeated*(count+1); possible && cost < lowest {
				best, lowest = layer, cost
			}
		}
		if best == 0 {
			return
		}
		d.cutAt(best)
		last = best
	}
}

func abs(n int) int { return max(n, -n) }

// maxRepeated is the maximum number of nodes that a band repeats.
const maxRepeated = 2

// repeats returns how many nodes would be repeated after a cut behind a layer, and whether that cut is possible. A
// picture with topics is only cut at topics. No cut divides a machine, or a line that leads back.
func (d *draft) repeats(layer int) (count int, possible bool) {
	topics := slices.ContainsFunc(d.items, func(it *item) bool { return it.topic() != nil })
	var starts []int
	for _, b := range d.routes {
		from, to, start := d.layers[b.from], d.layers[b.to], d.items[b.from]
		switch {
		case (from > layer) == (to > layer):
		case from > layer, start.continued, topics && (from != layer || start.topic() == nil):
			return 0, false
		case !topics:
			starts = union(starts, b.from)
		}
	}
	beyond := map[string]bool{}
	for i, it := range d.items {
		if side, known := beyond[it.machine]; it.machine != "" && known && side != (d.layers[i] > layer) {
			return 0, false
		}
		beyond[it.machine] = d.layers[i] > layer
	}
	return len(starts), len(starts) <= maxRepeated
}

// repeated reports whether a box only repeats the name of a node in the band above it.
func (it *item) repeated() bool { return it.continued && it.topic() == nil }

// repetition returns the text of a repeated box.
func (it *item) repetition(z size) string { return "↳ " + cell.Middle(it.name(), z.name) }

func (it *item) selectable() bool { return it.topic() == nil && !it.continued }

// onwards is drawn after the node at which a band ends.
const onwards = " ↓"

func (d *draft) cutAt(layer int) {
	for i, it := range d.items {
		if it.band != shelf && d.layers[i] > layer {
			it.band = d.bands
		}
	}
	for i, b := range d.routes {
		if d.layers[b.from] > layer || d.layers[b.to] <= layer {
			continue
		}
		id := d.items[b.from].id + "/continued"
		if _, ok := d.byID[id]; !ok {
			d.items[b.from].continues = d.layers[b.from] == layer
			d.byID[id] = len(d.items)
			d.items, d.layers = append(d.items, &item{id: id, members: d.items[b.from].members, band: d.bands, continued: true}), append(d.layers, layer)
		}
		b.from, d.edges[i].From = d.byID[id], id
	}
	d.bands++
}

// stack lays out each band, and puts the shelf below them.
func (d *draft) stack(nodes []layout.Node, o layout.Options, z size) layout.Plan {
	plan := layout.Plan{Boxes: make([]layout.Box, len(nodes)), Routes: make([]layout.Route, len(d.edges))}
	height := o.Height
	o.Height = 0
	wrapped := slices.ContainsFunc(d.items, (*item).repeated)
	if wrapped {
		o.Width -= cell.Width(onwards)
	}
	parts, rows := make([]layout.Plan, d.bands), 0
	for band := range parts {
		var own []layout.Node
		for i, it := range d.items {
			if it.band == band {
				own = append(own, nodes[i])
			}
		}
		parts[band] = layout.Arrange(own, d.edges, o)
		rows += parts[band].H
	}
	shelved, gap := slices.ContainsFunc(d.items, func(it *item) bool { return it.band == shelf }), o.RowGap
	if wrapped && !shelved && rows+d.bands-1 <= height {
		gap = max(gap, 1)
	}
	for band, part := range parts {
		if band > 0 {
			plan.H += gap
		}
		for _, b := range part.Boxes {
			b.Y += plan.H
			plan.Boxes[d.byID[b.ID]] = b
			if it := d.items[d.byID[b.ID]]; it.continues && it.topic() == nil {
				plan.W = max(plan.W, b.X+b.W+cell.Width(onwards))
			}
		}
		for _, f := range part.Frames {
			f.Y += plan.H
			plan.Frames = append(plan.Frames, f)
		}
		for i, r := range part.Routes {
			if len(r.Steps) == 0 {
				continue
			}
			for k := range r.Steps {
				r.Steps[k].Y += plan.H
			}
			r.Head.Y, r.LabelY = r.Head.Y+plan.H, r.LabelY+plan.H
			plan.Routes[i] = r
		}
		plan.W, plan.H = max(plan.W, part.W), plan.H+part.H
	}
	if !shelved {
		return plan
	}
	plan.H += o.RowGap
	return d.shelve(plan, z, o.Width)
}

// shelve puts the boxes without lines side by side below a plan, brokers first.
func (d *draft) shelve(plan layout.Plan, z size, width int) layout.Plan {
	x, column, rows := 0, 0, 1
	if z.shelfBoxes {
		rows = 3
	}
	for _, brokers := range []bool{true, false} {
		for i, it := range d.items {
			if it.band != shelf || it.broker != brokers {
				continue
			}
			name := cell.Width(it.members[0].Name)
			w := min(name+20, max(width/3-1, minFullBox, name+aroundName), max(width, minFullBox))
			if x > 0 && x+w > width {
				x, column, plan.H = 0, 0, plan.H+rows
			}
			plan.Boxes[i] = layout.Box{ID: it.id, Layer: column, X: x, Y: plan.H, W: w, H: rows}
			plan.W = max(plan.W, x+w)
			x, column = x+w+1, column+1
		}
	}
	plan.H += rows
	return plan
}
