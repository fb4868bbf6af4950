package topology

import (
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// View is a window on the topology. It stores the selection, the zoom level and the visible part, which change with the
// user's keys. The data comes from the Memory.
type View struct {
	memory   *Memory
	selected string // name of a node
	zoom     int
	folds    map[string]bool // families that the user folded (true) or unfolded (false)
	changes  int             // changes with every change of folds
	focus    []string        // services and nodes
	focused  int             // changes with every change of focus
	panX     int
	panY     int
	follow   bool // scroll to the selected node when drawing the next frame

	key       sceneKey
	scene     *scene              // of the last drawn frame; keys and clicks refer to it
	scenes    map[sceneKey]*scene // for the sizes that were drawn or tried recently
	closeUp   closeUp
	list      list
	lettering lettering
	wishedKey sceneKey
	wished    *cell.Rect // the result of Wishes; nil before its first call
	whole     cell.Rect  // position of the view on the screen
	last      cell.Rect  // position of the window on the screen: the view without the list
	ox        int        // position of the plan's top left corner in the window
	oy        int
	members   map[cell.Rect]string // the places of the nodes in folded boxes and in the list, on the screen
}

// NewView returns a view of a Memory.
func NewView(m *Memory) *View {
	return &View{memory: m, folds: map[string]bool{}, members: map[cell.Rect]string{}}
}

// Folds returns how often the user has folded or unfolded replicas.
func (v *View) Folds() int { return v.changes }

// Selected returns the name of the selected node, or "" if none is selected.
func (v *View) Selected() string {
	if v.memory.nodes[v.selected] == nil {
		return ""
	}
	return v.selected
}

// chosen returns the box with the selected node, or nil.
func (v *View) chosen() *item {
	if v.scene == nil {
		return nil
	}
	if i, ok := v.scene.of[v.selected]; ok {
		return v.scene.items[i]
	}
	return nil
}

// Select selects a node by name, or the node of a folded box that needs the most attention; "" clears the selection.
func (v *View) Select(name string) {
	v.selected, v.follow = name, true
	if v.scene == nil || !strings.HasSuffix(name, foldSuffix) {
		return
	}
	if i, ok := v.scene.byID[name]; ok {
		v.selected = v.scene.items[i].worst()[0].Name
	}
}

// Zoom shows more detail (1) or less (-1); 0 returns to what fits the window.
func (v *View) Zoom(by int) {
	if by == 0 {
		v.zoom, v.panX, v.panY = 0, 0, 0
		return
	}
	v.zoom = min(max(v.zoom+by, -len(zooms)), len(zooms))
	if v.scene != nil { // limited to the existing levels
		fit := v.scene.size.zoomLevel() + v.key.zoom
		v.zoom = min(max(v.zoom, fit-len(zooms)+1), fit)
	}
	v.follow = true
}

// Pan moves the window if the plan is larger.
func (v *View) Pan(dx, dy int) { v.panX, v.panY = v.panX+dx, v.panY+dy }

// Fold folds or unfolds the replicas of the selected node. Without a selection, it unfolds all replicas or, if none
// are folded, folds them. It reports whether there were any.
func (v *View) Fold() bool {
	var families []string
	folded, selected := false, v.memory.nodes[v.selected]
	for _, n := range v.memory.order {
		if !n.alone && (selected == nil || n.family == selected.family) {
			families = union(families, n.family)
			folded = folded || v.scene != nil && v.scene.folds[n.family]
		}
	}

	v.folds = maps.Clone(v.folds)
	for _, family := range families {
		v.folds[family] = !folded
	}
	v.changes++
	v.follow = true
	return len(families) > 0
}

// Move selects the nearest box in a direction.
func (v *View) Move(d cell.Direction) {
	if v.scene == nil || len(v.scene.plan.Boxes) == 0 || v.moveInList(d) {
		return
	}
	i, ok := v.scene.of[v.selected]
	if !ok {
		v.Select(v.scene.items[0].id)
		return
	}
	if v.moveInside(v.scene.items[i], d) {
		return
	}
	at := v.scene.plan.Boxes[i]
	best, distance := "", 0
	for k, b := range v.scene.plan.Boxes {
		dx, dy := center(b.X, b.W)-center(at.X, at.W), center(b.Y, b.H)-center(at.Y, at.H)
		along, across := 0, 0
		switch d {
		case cell.East:
			along, across = b.Layer-at.Layer, dy
			along *= 40
		case cell.West:
			along, across = at.Layer-b.Layer, dy
			along *= 40
		case cell.South:
			along, across = dy, dx
		case cell.North:
			along, across = -dy, dx
		}
		vertical := d == cell.North || d == cell.South
		sameBand := v.scene.items[k].band == v.scene.items[i].band
		if along <= 0 || !v.scene.items[k].selectable() {
			continue
		}
		if vertical && sameBand && b.Layer != at.Layer || !vertical && !sameBand {
			continue
		}
		if score := along + 2*max(across, -across); best == "" || score < distance {
			best, distance = b.ID, score
		}
	}
	if best != "" {
		v.Select(best)
	}
}

// moveInside selects the next node in the list of a folded box. It returns false at the end of the list.
func (v *View) moveInside(it *item, d cell.Direction) bool {
	if !it.folded() || !it.lists(v.scene.size) || d != cell.North && d != cell.South {
		return false
	}
	at := slices.IndexFunc(it.members, func(n *node) bool { return n.Name == v.selected })
	if d == cell.North {
		at -= 2
	}
	if at+1 < 0 || at+1 >= len(it.members) {
		return false
	}
	v.selected = it.members[at+1].Name
	return true
}

func center(at, length int) int { return 2*at + length }

// Hit returns the node or else the box at a position of the last drawn frame, for the mouse.
func (v *View) Hit(x, y int) (id string, ok bool) {
	if v.scene == nil {
		return "", false
	}
	for place, name := range v.members {
		if place.Contains(v.whole.X+x, v.whole.Y+y) {
			return name, true
		}
	}

	x, y = x-v.ox-(v.last.X-v.whole.X), y-v.oy
	for i, b := range v.scene.plan.Boxes {
		if b.Contains(x, y) && v.scene.items[i].selectable() {
			return b.ID, true
		}
	}
	return "", false
}

// Place returns the position of a node's box in the plan, for tests that check that boxes do not move.
func (v *View) Place(name string) (cell.Rect, bool) {
	if v.scene == nil {
		return cell.Rect{}, false
	}
	i, ok := v.scene.of[name]
	if !ok {
		return cell.Rect{}, false
	}
	return v.scene.plan.Boxes[i].Rect, true
}

// Larger reports whether the plan does not fit the window.
func (v *View) Larger() bool {
	return v.scene != nil && (v.scene.plan.W > v.last.W || v.scene.plan.H > v.last.H)
}

// Moving reports whether there is traffic to animate.
func (v *View) Moving() bool {
	return slices.ContainsFunc(v.memory.edges, func(l *link) bool { return l.active() })
}

// maxScenes limits the cached scenes. A frame tries up to eight sizes.
const maxScenes = 16

func (v *View) keyFor(w, h int) sceneKey {
	return sceneKey{v.memory.version, w, h, v.zoom, v.changes, v.focused}
}

// sceneFor returns the scene for a size, and its key. The scene is nil if the project is too large for the size. It
// does not change the scene on display.
func (v *View) sceneFor(w, h int) (*scene, sceneKey) {
	key := v.keyFor(w, h)
	if v.scene != nil && v.scene.centre == "" && key == v.key {
		return v.scene, key
	}
	if _, known := v.scenes[key]; !known {
		if v.scenes == nil || len(v.scenes) == maxScenes {
			v.scenes = map[sceneKey]*scene{}
		}
		v.scenes[key] = v.arrange(w, h)
	}
	return v.scenes[key], key
}

// arrange returns the scene of the whole picture, or else of the nodes in focus. It returns nil if these are too many.
func (v *View) arrange(w, h int) *scene {
	all := v.memory.drawn()
	var p *planner
	var best choice
	for _, c := range []content{all, all.only(v.focus)} {
		if (p == nil || !p.legible(best)) && len(c.nodes) > 0 && c.skeleton().mayFit(w, h) {
			p = v.memory.planner(c, v.folds)
			best = p.best(w, h)
		}
	}
	if p == nil {
		return nil
	}

	if !best.fits && p.content.topics { // the last resort: the topics stand for the brokers
		lean := v.memory.planner(p.content.keep(func(n *node) bool { return !v.memory.isBroker(n) }), v.folds)
		if other := lean.best(w, h); other.fits {
			p, best = lean, other
		}
	}
	if !p.legible(best) && !p.content.skeleton().small() {
		return nil
	}

	s := p.build(best, w, h, v.zoom)
	s.omitted = all.containers() - p.content.containers()
	return s
}

// Wishes returns the smallest size at which the picture is complete and comfortable. Faults do not change it.
func (v *View) Wishes() (width, height int) {
	if key := (sceneKey{version: v.memory.version, folds: v.changes}); v.wished == nil || key != v.wishedKey {
		w, h := 0, unlimited // a list can use any number of rows
		if all := v.memory.drawn(); all.skeleton().mayFit(0, 0) {
			w, h = v.memory.planner(all, v.folds).wantedSize()
		}
		v.wished = &cell.Rect{W: w, H: h}
		v.wishedKey = key
	}
	return v.wished.W, v.wished.H
}

// frame positions the plan in a window: centred if it fits, otherwise according to the user's panning.
func (v *View) frame(w, h int) {
	p := v.scene.plan
	if i, ok := v.scene.of[v.selected]; ok && v.follow {
		b := p.Boxes[i]
		v.panX = min(max(v.panX, b.X+b.W+2-w), b.X-2)
		v.panY = min(max(v.panY, b.Y+b.H+1-h), b.Y-1)
	}
	v.follow = false
	v.ox, v.panX = offset(w, p.W, v.panX)
	v.oy, v.panY = offset(h, p.H, v.panY)
}

func offset(window, plan, pan int) (at, bounded int) {
	if plan <= window {
		return (window - plan) / 2, 0
	}
	bounded = min(max(pan, 0), plan-window)
	return -bounded, bounded
}

// Summary counts links, and nodes by state, for a title. Jobs that have completed do not count.
func (m *Memory) Summary() (ready, trouble, other, links int) {
	for _, n := range m.order {
		if n.outsider || !n.present {
			continue
		}
		switch mark := n.mark(); mark.Ink {
		case cell.Dim:
		case cell.Good, cell.Info:
			ready++
		case cell.Bad:
			trouble++
		default:
			other++
		}
	}
	return ready, trouble, other, len(m.edges) + m.silent
}

// Nodes returns the existing nodes in the order in which they are drawn.
func (m *Memory) Nodes() []telemetry.Node {
	var out []telemetry.Node
	for _, n := range m.order {
		if n.present && !n.outsider {
			out = append(out, n.Node)
		}
	}
	return out
}
