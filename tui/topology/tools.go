package topology

import (
	"slices"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/layout"
)

// toolKinds contains the kinds of nodes that only wait for a learner's commands. They are no part of the pattern, so
// they get one line in a corner, and no links.
var toolKinds = []string{"etcdctl", "certs"}

// parked is the band of tools.
const parked = -2

// toolWord follows the name of a tool.
const toolWord = "runs commands"

func (n *node) isTool() bool { return slices.Contains(toolKinds, n.Kind) }

// withoutTools divides nodes into those of the pattern and the tools.
func withoutTools(all []*node) (nodes, tools []*node) {
	for _, n := range all {
		if n.isTool() {
			tools = append(tools, n)
		} else {
			nodes = append(nodes, n)
		}
	}
	if len(nodes) == 0 {
		return all, nil
	}
	return nodes, tools
}

// park adds a tool to a plan: in a free corner, or else in a row of its own.
func park(plan *layout.Plan, tool *item) {
	w := cell.Width(tool.id) + aroundName + len(toolWord) + 1
	corners := []cell.Rect{{Y: plan.H - 1}, {}, {X: plan.W - w, Y: plan.H - 1}, {X: plan.W - w}}
	place := cell.Rect{Y: plan.H}
	if i := slices.IndexFunc(corners, func(at cell.Rect) bool { return vacant(plan, at.X, at.Y, w) }); i >= 0 {
		place = corners[i]
	}

	place.W, place.H = w, 1
	plan.Boxes = append(plan.Boxes, layout.Box{ID: tool.id, Rect: place})
	plan.W, plan.H = max(plan.W, place.X+w), max(plan.H, place.Y+1)
}

// vacant reports whether a part of a row in a plan has no box, frame or line.
func vacant(plan *layout.Plan, x, y, w int) bool {
	meets := func(r cell.Rect) bool { return y >= r.Y && y < r.Y+r.H && x < r.X+r.W && r.X < x+w }
	crosses := func(s layout.Step) bool { return meets(cell.Rect{X: s.X, Y: s.Y, W: 1, H: 1}) }
	return x >= 0 &&
		!slices.ContainsFunc(plan.Boxes, func(b layout.Box) bool { return meets(b.Rect) }) &&
		!slices.ContainsFunc(plan.Frames, func(f layout.Frame) bool { return meets(f.Rect) }) &&
		!slices.ContainsFunc(plan.Routes, func(r layout.Route) bool { return slices.ContainsFunc(r.Steps, crosses) })
}
