package layout

import (
	"math"
	"slices"
)

const relaxations = 16

// place determines the rows of each unit, as close to the middle of its neighbours as order and distances allow.
func (g *graph) place(o Options) {
	s := g.spacing(o)
	g.rows = o.Height
	totals := make([]int, len(g.layers))
	for i, layer := range g.layers {
		for k, u := range layer {
			if !u.lane {
				u.height = -o.RowGap
				for _, n := range u.nodes {
					u.height += g.nodes[n].H + o.RowGap
				}
			}
			if k > 0 {
				totals[i] += s.between(layer[k-1], u)
			}
			totals[i] += u.height
		}
		g.rows = max(g.rows, totals[i])
	}
	for i, layer := range g.layers {
		y := float64(g.rows-totals[i]) / 2
		for k, u := range layer {
			if k > 0 {
				y += float64(s.between(layer[k-1], u))
			}
			u.y = y
			y += float64(u.height)
		}
	}
	for round := range relaxations {
		for k := range g.layers {
			i := k
			if round%2 == 1 {
				i = len(g.layers) - 1 - k
			}
			relax(g.layers[i], float64(g.rows-totals[i]), s)
		}
	}
	g.settle(s)
}

// spacing contains the rows between two boxes, next to a lane, and for the upper or lower edge of a frame.
type spacing struct{ row, lane, edge int }

func (g *graph) spacing(o Options) spacing {
	s := spacing{row: o.RowGap, lane: o.RowGap, edge: 1}
	if slices.ContainsFunc(g.nodes, func(n Node) bool { return n.H > 1 }) { // a lane would look like the edge of a box
		s.lane = max(s.lane, 1)
	}
	if o.Flat {
		s.edge = 0
	}
	return s
}

func (s spacing) between(above, below *unit) int {
	switch {
	case above.frame != below.frame && above.frame != nil && below.frame != nil:
		return s.row + 2*s.edge
	case above.frame != below.frame:
		return s.row + s.edge
	case above.lane || below.lane:
		return s.lane
	}
	return s.row
}

// relax moves the units of a layer towards the mean of their neighbours. It minimizes the squared distances for a fixed
// order and minimum distances (pool adjacent violators).
func relax(layer []*unit, slack float64, s spacing) {
	type block struct {
		sum float64
		n   int
	}
	var blocks []block
	offsets := make([]float64, len(layer))
	offset := 0.0
	for i, u := range layer {
		if i > 0 {
			offset += float64(layer[i-1].height + s.between(layer[i-1], u))
		}
		offsets[i] = offset
		wanted, n := 0.0, 0
		for _, near := range [][]*unit{u.left, u.right} {
			for _, v := range near {
				wanted += v.center()
				n++
			}
		}
		if n == 0 {
			wanted, n = u.center(), 1
		}
		blocks = append(blocks, block{wanted/float64(n) - float64(u.height)/2 - offset, 1})
		for len(blocks) > 1 && blocks[len(blocks)-2].sum/float64(blocks[len(blocks)-2].n) > blocks[len(blocks)-1].sum/float64(blocks[len(blocks)-1].n) {
			last := blocks[len(blocks)-1]
			blocks = blocks[:len(blocks)-1]
			blocks[len(blocks)-1].sum += last.sum
			blocks[len(blocks)-1].n += last.n
		}
	}
	i := 0
	for _, b := range blocks {
		base := min(max(b.sum/float64(b.n), 0), slack)
		for range b.n {
			layer[i].y = base + offsets[i]
			i++
		}
	}
}

// settle rounds positions to whole rows, keeps the distances, and determines the row of each node.
func (g *graph) settle(s spacing) {
	for _, layer := range g.layers {
		floor := 0
		for k, u := range layer {
			u.top = max(int(math.Floor(u.y+0.5)), floor)
			if k+1 < len(layer) {
				floor = u.top + u.height + s.between(u, layer[k+1])
			}
			g.rows = max(g.rows, u.top+u.height)
		}
	}
	g.enclose(s)
	g.sizes = make([]int, len(g.layers))
	for i, layer := range g.layers {
		for _, u := range layer {
			y := u.top
			for _, n := range u.nodes {
				g.top[n] = y
				y += g.nodes[n].H + s.row
				g.sizes[i] = max(g.sizes[i], g.nodes[n].W)
			}
		}
	}
}
