package layout

import (
	"cmp"
	"slices"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// frame is a rectangle around units, which can be in several layers. No other unit is inside it.
type frame struct {
	name        string
	units       []*unit
	first, last int // layers
	top, bottom int // its first row, and the one after its last
}

func (g *graph) frameNamed(name string) *frame {
	if name == "" {
		return nil
	}
	if i := slices.IndexFunc(g.frames, func(f *frame) bool { return f.name == name }); i >= 0 {
		return g.frames[i]
	}
	g.frames = append(g.frames, &frame{name: name})
	return g.frames[len(g.frames)-1]
}

// narrow moves the units that lead nowhere to the last layer of their frame, so that it spans few layers.
func (f *frame) narrow(in map[*unit]int, out map[*unit][]*unit) {
	last := -1
	for _, u := range f.units {
		if u.root || in[u] > 0 || len(out[u]) > 0 {
			last = max(last, u.layer)
		}
	}
	for _, u := range f.units {
		if last >= 0 && !u.root && len(out[u]) == 0 {
			u.layer = last
		}
	}
}

func (f *frame) span() {
	f.first, f.last = f.units[0].layer, f.units[0].layer
	for _, u := range f.units {
		f.first, f.last = min(f.first, u.layer), max(f.last, u.layer)
	}
}

func (f *frame) spans(layer int) bool { return f != nil && f.first <= layer && layer <= f.last }

func (f *frame) add(u *unit) {
	if f != nil {
		u.frame, f.units = f, append(f.units, u)
	}
}

// reserve adds a unit for each frame to all layers that it spans, which keeps the others out.
func (g *graph) reserve() {
	for _, f := range g.frames {
		for layer := f.first; layer <= f.last; layer++ {
			if !slices.ContainsFunc(f.units, func(u *unit) bool { return u.layer == layer }) {
				empty := &unit{lane: true, layer: layer, height: 1}
				f.add(empty)
				g.layers[layer] = append(g.layers[layer], empty)
			}
		}
	}
}

// gather makes the units of each frame adjacent, and puts the frames in the same order in all layers.
func (g *graph) gather() {
	if len(g.frames) == 0 {
		return
	}
	height := map[*frame]float64{} // from 0 to 1
	for _, f := range g.frames {
		for _, u := range f.units {
			height[f] += (float64(u.order) + 0.5) / float64(len(g.layers[u.layer])*len(f.units))
		}
	}
	ranked := slices.Clone(g.frames)
	slices.SortStableFunc(ranked, func(a, b *frame) int { return cmp.Compare(height[a], height[b]) })
	for i, layer := range g.layers {
		next := slices.DeleteFunc(slices.Clone(ranked), func(f *frame) bool { return !f.spans(i) })
		own := map[*frame][]*unit{}
		for _, u := range layer {
			own[u.frame] = append(own[u.frame], u)
		}
		var sorted []*unit
		for _, u := range layer {
			switch mates := own[u.frame]; {
			case u.frame == nil:
				sorted = append(sorted, u)
			case u == mates[len(mates)/2]:
				sorted, next = append(sorted, own[next[0]]...), next[1:]
			}
		}
		g.layers[i] = sorted
	}
	g.number()
}

// rule demands that one row is at least gap rows above another.
type rule struct {
	above, below *int
	gap          int
	yields       bool // the upper one belongs to a unit outside all frames
}

// rules returns what keeps the units of each frame inside it, and all others outside.
func (g *graph) rules(s spacing) (rules []rule) {
	for _, layer := range g.layers {
		for k, u := range layer {
			if f := u.frame; f != nil {
				rules = append(rules, rule{&f.top, &u.top, s.edge, false})
				rules = append(rules, rule{&u.top, &f.bottom, u.height + s.edge, false})
			}
			if k+1 == len(layer) {
				continue
			}
			next := layer[k+1]
			r := rule{&u.top, &next.top, u.height + s.row, u.frame == nil}
			if u.frame == next.frame {
				r.gap = u.height + s.between(u, next)
			} else {
				if u.frame != nil {
					r.above, r.gap = &u.frame.bottom, s.row
				}
				if next.frame != nil {
					r.below = &next.frame.top
				}
			}
			rules = append(rules, r)
		}
	}
	return rules
}

// obey moves rows until all rules hold: down if the direction is 1, and up if it is -1.
func obey(rules []rule, direction int) {
	for moved := true; moved; {
		moved = false
		for _, r := range rules {
			missing := *r.above + r.gap - *r.below
			switch {
			case missing <= 0:
				continue
			case direction > 0:
				*r.below += missing
			default:
				*r.above -= missing
			}
			moved = true
		}
	}
}

// enclose moves units out of the frames of others. It adds no more rows than it has to.
func (g *graph) enclose(s spacing) {
	if len(g.frames) == 0 {
		return
	}
	g.fitFrames(s)
	var rows []*int
	heights := map[*int]int{}
	for _, u := range slices.Concat(g.layers...) {
		rows, heights[&u.top] = append(rows, &u.top), u.height
	}
	for _, f := range g.frames {
		rows = append(rows, &f.top, &f.bottom)
	}
	rules, wanted := g.rules(s), make([]int, len(rows))
	obey(slices.DeleteFunc(slices.Clone(rules), func(r rule) bool { return !r.yields }), -1)
	highest := 0
	for i, row := range rows {
		wanted[i], highest, *row = *row, min(highest, *row), 0
	}
	obey(rules, 1)
	for i, row := range rows {
		g.rows, *row = max(g.rows, *row+heights[row]), wanted[i]-highest
	}
	obey(rules, 1)
	for _, row := range rows {
		*row = min(*row, g.rows-heights[row])
	}
	obey(rules, -1)
	g.fitFrames(s)
}

// fitFrames sizes each frame to cover its units and its edges.
func (g *graph) fitFrames(s spacing) {
	for _, f := range g.frames {
		f.top, f.bottom = f.units[0].top, f.units[0].top
		for _, u := range f.units {
			f.top, f.bottom = min(f.top, u.top-s.edge), max(f.bottom, u.top+u.height+s.edge)
		}
	}
}

// frameMargin is the number of columns from a frame's side to its boxes: the side itself, and one for arrowheads.
const frameMargin = 2

// margins returns the columns that frames need to the left and to the right of a layer, besides those of the channels.
func (g *graph) margins(layer int) (left, right int) {
	for _, f := range g.frames {
		if f.first == layer {
			left = frameMargin - min(layer, 1)
		}
		if f.last == layer {
			right = frameMargin - min(len(g.layers)-1-layer, 1)
		}
	}
	return left, right
}

// outline returns the rectangle of a frame.
func (g *graph) outline(f *frame) cell.Rect {
	left, right := g.lefts[f.first]-frameMargin, g.lefts[f.last]+g.sizes[f.last]+frameMargin
	return cell.Rect{X: left, Y: f.top, W: right - left, H: f.bottom - f.top}
}
