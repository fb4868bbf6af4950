// Package layout arranges a graph in layers on a grid of cells, from clients on the left to the last servers on the
// right. Boxes are in columns, and edges are right-angled lines in the channels between them. The same graph always
// gives the same plan. Data that is not part of the graph, such as rates and states, cannot move anything.
//
// It uses Sugiyama's method: layers by longest path, order within a layer by the barycentres of neighbours, positions
// by isotonic regression, and tracks for the lines in each channel. The nodes of one group (the replicas of a service)
// stay together and in order. A frame encloses nodes, also those of several layers.
package layout

import "github.com/ddsctl/ddsctl/lib/draw/cell"

// Node is a box to place. Between equally good positions, the order of the nodes decides.
type Node struct {
	ID    string
	Group string
	W, H  int
	// Root keeps the node's group in the first layer.
	Root bool
	// Frame puts all nodes with the same word into a rectangle that contains no others.
	Frame string
}

// Edge is a line between two nodes, given by their IDs. Edges with unknown IDs are left out.
type Edge struct{ From, To string }

// Options describe the available space.
type Options struct {
	// Width and Height are the available space: gaps can grow to fill the width, and boxes are spread over the height.
	// The plan is larger if it needs more.
	Width, Height int
	// Label is the number of columns to keep free for the label of a line.
	Label int
	// RowGap is the number of rows between boxes.
	RowGap int
	// Tight keeps gaps as narrow as the lines allow.
	Tight bool
	// Flat limits frames to their left and right sides, so that they need no rows.
	Flat bool
}

// Plan contains the positions of all boxes and lines.
type Plan struct {
	W, H   int
	Boxes  []Box   // in the order of the nodes
	Routes []Route // in the order of the edges; an edge that was left out has no Steps
	Layers int
	Frames []Frame
}

// Frame is the rectangle around the nodes that name it, including its edges.
type Frame struct {
	cell.Rect
	Name string
}

// Box is the position of a node.
type Box struct {
	cell.Rect
	ID    string
	Layer int
}

// Route is the path of an edge from its source to its target.
type Route struct {
	Edge  Edge
	Steps []Step
	// Head is the position and direction of the arrowhead.
	Head    Step
	HeadDir cell.Direction
	// Label is the space for text above the line: W columns, starting at X. W is 0 if there is no space.
	LabelX, LabelY, LabelW int
}

// Step is one cell of a route with the lines through it.
type Step struct {
	X, Y int
	Arms cell.Arms // with weight Light
}

// Straight reports whether the route does not turn in this cell.
func (s Step) Straight() bool {
	across := cell.Arm(cell.East, cell.Light) | cell.Arm(cell.West, cell.Light)
	along := cell.Arm(cell.North, cell.Light) | cell.Arm(cell.South, cell.Light)
	return s.Arms == across || s.Arms == along
}

// Arrange lays out a graph.
func Arrange(nodes []Node, edges []Edge, o Options) Plan {
	g := newGraph(nodes, edges)
	g.layer()
	g.cutLanes()
	g.reserve()
	g.order()
	g.place(o)
	return g.route(o)
}

// Layers returns the layer of each node without laying out the graph. Together with MinSize, it is a quick way to check
// whether a graph can fit.
func Layers(nodes []Node, edges []Edge) []int {
	g := newGraph(nodes, edges)
	g.layer()
	layers := make([]int, len(nodes))
	for i, u := range g.of {
		layers[i] = u.layer
	}
	return layers
}

// MinSize returns a lower bound for the size of the plan that Arrange returns for nodes in these layers.
func MinSize(nodes []Node, layers []int, o Options) (w, h int) {
	count := 0
	for _, l := range layers {
		count = max(count, l+1)
	}
	heights, widths := make([]int, count), make([]int, count)
	for i, n := range nodes {
		l := layers[i]
		if heights[l] > 0 {
			heights[l] += o.RowGap
		}
		heights[l] += n.H
		widths[l] = max(widths[l], n.W)
	}
	const minGap = 3
	w = minGap * max(count-1, 0)
	for l := range count {
		w += widths[l]
		h = max(h, heights[l])
	}
	return w, h
}
