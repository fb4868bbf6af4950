package topology

import (
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// Picture determines how a frame is drawn.
type Picture struct {
	// Phase is the current step of the animation, which moves the dots.
	Phase int
	// Still hides the dots.
	Still bool
	// Filter dims nodes that do not contain it in their name, service, kind or role.
	Filter string
	// Bare leaves out all figures and what follows from them, such as marks and moving dots, for an open question.
	Bare bool
	// Withheld leaves out what a view of the lab would show too: states, shares, and how calls multiply and spread.
	Withheld bool
	// States reads the states that the lab's views declare for its nodes; nil leaves them out.
	States *States
}

// Draw draws the topology into a region. Of a project that is too large for it, it draws a list of the nodes, and the
// selected one with its neighbours.
func (v *View) Draw(r cell.Region, p Picture) {
	v.whole, v.last = r.Place(), r.Place()
	clear(v.members)
	if r.W < 1 || r.H < 1 {
		return
	}
	if len(v.memory.order) == 0 {
		r.Center(0, r.H/2, r.W, "waiting for the first data", cell.In(cell.Dim))
		return
	}

	v.scene, v.key = v.sceneFor(r.W, r.H)
	if v.scene == nil {
		r = v.drawList(r, p)
		v.last = r.Place()
		v.scene, v.key = v.closeUpFor(r.W, r.H)
	}

	v.frame(r.W, r.H)
	world := r.Shift(-v.ox, -v.oy, v.scene.plan.W+len(clusterWord), v.scene.plan.H)
	v.letter(p)
	for i := range v.scene.items {
		v.drawBox(world, i, p)
	}
	v.drawBrackets(world)
	v.drawLinks(world, p)
	v.scene.drawMachines(world)
	for _, c := range v.lettering.cuts {
		c.draw(world)
	}

	used := v.drawOtherFaults(r, p)
	v.drawLegend(r, used)
	v.drawEdges(r)
}

// Fits reports whether the whole topology can be drawn in the given size.
func (v *View) Fits(width, height int) bool {
	if width < 1 || height < 1 || len(v.memory.order) == 0 {
		return false
	}
	s, _ := v.sceneFor(width, height)
	return s != nil && s.plan.W <= width && s.plan.H <= height
}

// drawEdges shows in which directions the topology continues outside the window.
func (v *View) drawEdges(r cell.Region) {
	s := cell.In(cell.Accent).With(cell.Bold)
	plan := v.scene.plan
	if v.panX > 0 {
		r.Set(0, r.H/2, '◀', s)
	}
	if v.panX < plan.W-r.W {
		r.Set(r.W-1, r.H/2, '▶', s)
	}
	if v.panY > 0 {
		r.Set(r.W/2, 0, '▲', s)
	}
	if v.panY < plan.H-r.H {
		r.Set(r.W/2, r.H-1, '▼', s)
	}
}

func (n *node) matches(filter string) bool {
	if filter == "" {
		return true
	}
	filter = strings.ToLower(filter)
	for _, word := range []string{n.Name, n.Service, n.Kind, n.Role, n.mark().Word} {
		if strings.Contains(strings.ToLower(word), filter) {
			return true
		}
	}
	return false
}
