package layout

// Limits of a graph that can be drawn with lines.
const (
	// Any graph can have fewLines. A larger one can have linesPerNode for each of its nodes.
	fewLines     = 40
	linesPerNode = 4
	// A line needs a lane in each layer that it crosses, and a plan grows with the square of its lanes.
	lanesPerNode = 12
)

// Dense reports whether there are too many lines between some nodes for a reader to follow them.
func Dense(nodes, lines int) bool { return lines > max(fewLines, linesPerNode*nodes) }

// Tangled reports whether a graph has too many lines, or too long ones, to be worth arranging. It takes linear time,
// whereas the plan of a tangled graph grows much faster than the graph.
func Tangled(nodes []Node, edges []Edge) bool {
	if Dense(len(nodes), len(edges)) {
		return true
	}

	g := newGraph(nodes, edges)
	g.layer()
	lanes := 0
	for _, p := range g.pairs {
		l := g.links[p]
		lanes += l.right.layer - l.left.layer - 1
	}
	return lanes > lanesPerNode*len(nodes)
}
