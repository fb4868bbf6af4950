package layout

import (
	"cmp"
	"slices"

	"github.com/ddsctl/ddsctl/lib/mean"
)

// port is one end of a net in a channel: a node or a lane.
type port struct {
	node int // -1 for a lane
	lane *unit
	back bool // nets of edges that run from right to left are kept separate
}

// net is a tree of lines in a channel. It starts at one port on the left side, or at several ports of one group that
// lead to the same ports on the right.
type net struct {
	left    []port
	yLeft   []int
	right   []port
	yRight  []int
	track   int // starts at 1; 0 for a straight line
	low, up int // first (up) and last (low) row of its vertical line
}

func (n *net) span() {
	n.up, n.low = n.yLeft[0], n.yLeft[0]
	for _, rows := range [][]int{n.yLeft, n.yRight} {
		for _, y := range rows {
			n.up, n.low = min(n.up, y), max(n.low, y)
		}
	}
}

func (n *net) straight() bool { return n.up == n.low }

func (n *net) rowLeft(p port) int  { return n.yLeft[slices.Index(n.left, p)] }
func (n *net) rowRight(p port) int { return n.yRight[slices.Index(n.right, p)] }

// channel is the gap to the right of a layer.
type channel struct {
	nets   []*net
	byPort map[port]*net // by left port
	tracks int
	bus    []*bus

	start, busEnd, trackStart, pitch int // columns
	labels                           bool
}

// bus connects nodes of the same layer.
type bus struct {
	rows   map[int]int // by node
	column int
}

func (c *channel) connect(left, right port) {
	n := c.byPort[left]
	if n == nil {
		n = &net{left: []port{left}}
		c.byPort[left] = n
		c.nets = append(c.nets, n)
	}
	if !slices.Contains(n.right, right) {
		n.right = append(n.right, right)
	}
}

// merge combines nets that start at replicas of one group and have the same targets.
func (g *graph) merge(c *channel) {
	c.nets = slices.DeleteFunc(c.nets, func(n *net) bool {
		own := n.left[0]
		if own.lane != nil {
			return false
		}
		for _, other := range c.nets {
			first := other.left[0]
			if other == n {
				return false
			}
			if first.lane == nil && first.back == own.back && g.of[first.node] == g.of[own.node] && sameSet(other.right, n.right) {
				other.left = append(other.left, own)
				c.byPort[own] = other
				return true
			}
		}
		return false
	})
}

func sameSet(a, b []port) bool {
	if len(a) != len(b) {
		return false
	}
	for _, p := range a {
		if !slices.Contains(b, p) {
			return false
		}
	}
	return true
}

// outRow returns the row of a node's box at which outgoing lines start.
func outRow(h int) int { return max(h-1, 0) / 2 }

// backRow returns the row of a node's box for lines on its right side that run backwards.
func backRow(h int) int {
	if h >= 4 {
		return outRow(h) + 1
	}
	return outRow(h)
}

// rowFor distributes n incoming lines over a box with h rows.
func rowFor(h, i, n int) int {
	inner, first := max(h-2, 1), 0
	if h >= 3 {
		first = 1
	}
	switch {
	case n == 1:
		return outRow(h)
	case n <= inner:
		return first + (inner-n)/2 + i
	default:
		return first + i*inner/n
	}
}

// source identifies lines that enter a box in the same row: the nets of one group in one direction.
type source struct {
	unit *unit
	back bool
}

func (g *graph) sourceOf(n *net) source {
	p := n.left[0]
	if p.lane != nil {
		return source{p.lane, p.back}
	}
	return source{g.of[p.node], p.back}
}

// settleRows determines the rows of a channel's nets.
func (g *graph) settleRows(c *channel) {
	entering := map[port][]source{} // with back set to false
	highest := map[source]int{}
	starts := map[int]source{} // by row
	for _, n := range c.nets {
		s := g.sourceOf(n)
		for _, p := range n.left {
			y := g.leftRow(p)
			n.yLeft = append(n.yLeft, y)
			starts[y] = s
			if before, ok := highest[s]; !ok || y < before {
				highest[s] = y
			}
		}
		for _, p := range n.right {
			p.back = false
			if !slices.Contains(entering[p], s) {
				entering[p] = append(entering[p], s)
			}
		}
	}
	row := map[port]map[source]int{}
	for p, sources := range entering {
		row[p] = map[source]int{}
		slices.SortStableFunc(sources, func(a, b source) int { return cmp.Compare(highest[a], highest[b]) })
		for i, s := range sources {
			if p.lane != nil {
				row[p][s] = p.lane.top
			} else {
				row[p][s] = g.top[p.node] + rowFor(g.nodes[p.node].H, i, len(sources))
			}
		}
		if p.lane == nil && len(sources) > 1 {
			avoid(row[p], starts, g.top[p.node]+1, g.top[p.node]+g.nodes[p.node].H-2)
		}
	}
	for _, n := range c.nets {
		for _, p := range n.right {
			p.back = false
			n.yRight = append(n.yRight, row[p][g.sourceOf(n)])
		}
		n.span()
	}
}

// avoid moves the lines that enter a box by one row, between first and last, if one of them would otherwise be in the
// row in which the line of another source starts.
func avoid(rows map[source]int, starts map[int]source, first, last int) {
	free := func(by int) bool {
		for s, y := range rows {
			if other, taken := starts[y+by]; y+by < first || y+by > last || taken && other != s {
				return false
			}
		}
		return true
	}
	shifts := []int{0, 1, -1}
	if i := slices.IndexFunc(shifts, free); i > 0 {
		for s := range rows {
			rows[s] += shifts[i]
		}
	}
}

func (g *graph) leftRow(p port) int {
	switch {
	case p.lane != nil:
		return p.lane.top
	case p.back:
		return g.top[p.node] + backRow(g.nodes[p.node].H)
	default:
		return g.top[p.node] + outRow(g.nodes[p.node].H)
	}
}

// searchLimit is the maximum number of nets for which assignTracks searches for a better order.
const searchLimit = 48

// assignTracks assigns a column to each net with a bend, in an order with few crossings.
func (c *channel) assignTracks() {
	var bent []*net
	for _, n := range c.nets {
		if !n.straight() {
			bent = append(bent, n)
		}
	}
	// Of the lines that lead down, those that start lower turn first. Of the lines that lead up, those that start
	// higher turn first.
	slices.SortStableFunc(bent, func(a, b *net) int { return cmp.Compare(turn(a), turn(b)) })
	if len(bent) <= searchLimit {
		for range 6 {
			improved := false
			for i := range bent {
				improved = moveLeft(bent[:i+1]) || improved
			}
			if !improved {
				break
			}
		}
	}
	for i, n := range bent {
		n.track = 1
		for _, before := range bent[:i] {
			if before.up <= n.low && n.up <= before.low {
				n.track = max(n.track, before.track+1)
			}
		}
		c.tracks = max(c.tracks, n.track)
	}
}

// moveLeft moves the last net to the place at which it costs least, and reports whether it has moved. It can pass nets
// that it does not touch.
func moveLeft(nets []*net) bool {
	last := len(nets) - 1
	moved := nets[last]
	best, lowest, change := last, 0, 0
	for i := last - 1; i >= 0; i-- {
		change += cost(moved, nets[i]) - cost(nets[i], moved)
		if change < lowest {
			best = i
			lowest = change
		}
	}
	copy(nets[best+1:], nets[best:last])
	nets[best] = moved
	return best < last
}

func turn(n *net) float64 {
	if left, right := mean.Of(n.yLeft), mean.Of(n.yRight); right >= left {
		return -left
	} else {
		return left
	}
}

// cost counts the crossings of two nets if the vertical line of the first is left of that of the second. Lines that
// would overlap in the same row cost more.
func cost(first, second *net) int {
	const overlap = 8
	n := 0
	for _, y := range second.yLeft { // on its way, the second net crosses the vertical line of the first
		if y > first.up && y < first.low {
			n++
		}
	}
	for _, y := range first.yRight {
		if y > second.up && y < second.low {
			n++
		}
		if slices.Contains(second.yLeft, y) {
			n += overlap
		}
	}
	return n
}
