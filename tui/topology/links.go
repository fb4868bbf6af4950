package topology

import (
	"cmp"
	"slices"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/layout"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// stroke determines how a route is drawn.
type stroke struct {
	route     *layout.Route
	bytes     float64
	load      load
	busy      float64  // relative to the busiest line, from 0 to 1
	links     int      // how many links share the line
	callers   []string // the families that have used them
	replicas  []*node  // the nodes at which they start
	working   []*node  // those that send more than health checks
	hurt      int      // how many of them have a fault
	end       string   // state of the node at the end, or of all nodes there, if they are not running normally
	endInk    cell.Ink
	declared  bool
	observed  bool
	present   bool
	pulled    bool
	bare      bool // it has no figures
	unknown   bool // nothing measures it
	decrypted bool // it carries plain HTTP from a node that gets TLS
	faults    []telemetry.Fault
	lit       bool // connected to the selected node
	dim       bool // it does not match the filter, or is out of focus
	weight    cell.Weight
	style     cell.Style
}

// lettering contains the lines and labels of a picture. It is computed once for all frames of an animation.
type lettering struct {
	key     letteringKey
	strokes []*stroke
	labels  []writing
}

type letteringKey struct {
	scene            *scene
	updates          int
	selected, filter string
	bare             bool
}

func (v *View) letter(p Picture) *lettering {
	key := letteringKey{v.scene, v.memory.updates, v.selected, p.Filter, p.Bare}
	if v.lettering.key == key {
		return &v.lettering
	}
	v.lettering = lettering{key: key, strokes: v.strokes(p)}
	sums := map[*slot]*stroke{}
	for _, s := range v.lettering.strokes {
		o := v.scene.slots()[[2]int{s.route.LabelX, s.route.LabelY}]
		switch {
		case o == nil:
		case sums[o] == nil:
			sums[o] = new(*s)
		default:
			sums[o].add(s)
		}
	}
	for o, s := range sums {
		for _, w := range o.write(s.parts()) {
			if s.dim && w.style.FG != cell.Bad {
				w.style = cell.In(cell.Faint)
			}
			v.lettering.labels = append(v.lettering.labels, w)
		}
	}
	return &v.lettering
}

func (v *View) strokes(p Picture) []*stroke {
	chosen := v.chosen()
	selecting := chosen != nil && chosen.band != shelf
	out := make([]*stroke, 0, len(v.scene.routes))
	topRate, topBytes := 0.0, 0.0
	for i, b := range v.scene.routes {
		s := &stroke{route: &v.scene.plan.Routes[i], pulled: b.pulled(), bare: p.Bare, unknown: v.memory.unmeasured}
		if len(s.route.Steps) == 0 {
			continue
		}
		for _, l := range b.links {
			if p.Bare {
				l = l.bare()
			}
			s.addCaller(v.memory.nodes[l.from], l)
			s.bytes += l.bytes
			s.load.add(l.load)
			s.decrypted = s.decrypted || l.load.http && v.memory.getsTLS(l.from)
			s.links, s.hurt, s.faults = s.links+1, s.hurt+min(len(l.faults), 1), withFaults(s.faults, l.faults)
			s.declared, s.observed, s.present = s.declared || l.declared, s.observed || l.observed, s.present || l.present
		}
		topRate, topBytes = max(topRate, s.load.rate), max(topBytes, s.bytes)
		from, to := v.scene.items[b.from], v.scene.items[b.to]
		s.declared = s.declared || from.members[0].workloads > 0 // its workloads name their targets
		s.lit = selecting && (from == chosen || to == chosen)
		if p.Filter != "" && !s.lit {
			s.dim = !from.matches(p.Filter) && !to.matches(p.Filter)
		}
		if !s.lit && p.Filter == "" && len(s.faults) == 0 {
			s.dim = v.outOfFocus(from) && v.outOfFocus(to)
		}
		server := to
		if s.pulled {
			server = from
		}
		if p.Bare {
			server = server.bare()
		}
		if target := server.members[0]; server.hasOneState() && target.present && target.severity != 0 {
			s.endInk = cell.Warn
			if target.severity == 3 {
				s.endInk = cell.Bad
			}
			if mark := target.mark(); mark.Ink == cell.Bad || mark.Ink == cell.Warn {
				s.end = mark.Word
			}
		}
		out = append(out, s)
	}
	for _, s := range out {
		s.look(topRate, topBytes)
	}
	// Draw more important links last, on top of the others.
	slices.SortStableFunc(out, func(a, b *stroke) int { return cmp.Compare(a.rank(), b.rank()) })
	return out
}

// getsTLS reports whether a node is called over TLS.
func (m *Memory) getsTLS(name string) bool {
	n := m.nodes[name]
	return n != nil && n.inbound.opaque == telemetry.ProtocolTLS
}

// addCaller notes where one of the line's links starts. from is nil for a topic.
func (s *stroke) addCaller(from *node, l *link) {
	if from == nil {
		return
	}
	s.replicas = union(s.replicas, from)
	if l.observed {
		s.callers = union(s.callers, from.family)
	}
	if l.load.rate > l.load.chatter || !l.load.known && l.bytes > 0 {
		s.working = union(s.working, from)
	}
}

func union[T comparable](set []T, more ...T) []T {
	for _, element := range more {
		if !slices.Contains(set, element) {
			set = append(slices.Clip(set), element)
		}
	}
	return set
}

func (s *stroke) rank() float64 {
	switch {
	case s.dim:
		return -1
	case s.style.FG == cell.Bad:
		return 3
	case s.style.FG == cell.Warn:
		return 2
	case s.style.FG == cell.Focus:
		return 1 + s.busy/2
	}
	return s.busy
}

// Lines are heavy from busyShare of the busiest one, and grey below quietShare.
const busyShare, quietShare = 1.0 / 3, 1.0 / 30

// look determines weight and colour. They depend on the requests, or else on the bytes, relative to the busiest line.
// Declared links that never carried traffic are dashed. A line is red where trouble starts, and yellow where it is
// passed on.
func (s *stroke) look(topRate, topBytes float64) {
	switch {
	case s.load.background():
		s.busy = quietShare / 2
	case s.load.rate > 0:
		s.busy = s.load.rate / topRate
	case s.bytes > 0:
		s.busy = s.bytes / topBytes
	}
	s.weight = cell.Light
	switch {
	case s.bare:
		s.style = cell.In(cell.Dim)
	case !s.observed || !s.present:
		s.weight, s.style = cell.Dashed, cell.In(cell.Faint)
	case s.busy == 0:
		s.style = cell.In(cell.Faint)
	case s.busy >= busyShare:
		s.weight, s.style = cell.Heavy, cell.In(cell.Info)
	case s.busy >= quietShare:
		s.style = cell.In(cell.Info)
	default:
		s.style = cell.In(cell.Dim)
	}
	switch {
	case len(s.faults) > 0 && 2*s.hurt >= s.links:
		s.style = cell.In(cell.Bad)
	case s.endInk != cell.Plain:
		s.style = cell.In(s.endInk)
	case len(s.faults) > 0 || !s.load.neutral && (s.load.errors() >= minErrors || s.load.waiting >= minWaiting):
		s.style = cell.In(cell.Warn)
	case s.lit && s.busy >= quietShare:
		s.style = cell.In(cell.Focus)
	}
	if s.dim {
		s.style = cell.In(cell.Border)
		s.weight = min(s.weight, cell.Light)
	}
}

// Dots have a fixed distance and move one cell with each step. Their positions depend on the screen's columns and rows,
// so that the dots of links that share a line coincide. Busier links have more dots.
const (
	denseDots  = 6
	sparseDots = 12
)

func (v *View) drawLinks(r cell.Region, p Picture) {
	strokes, kinds := v.letter(p).strokes, v.scene.lineKinds()
	for _, s := range strokes {
		for k, step := range s.route.Steps {
			// The vertical line of a crossing is interrupted, so that it does not look like a junction.
			if kinds[[2]int{step.X, step.Y}] == horizontal|vertical && step.Arms.Of(cell.North) != cell.None {
				continue
			}
			first := k == 0 && s.route.Steps[0] != s.route.Head
			style := s.style
			r.Stroke(step.X, step.Y, weighted(step.Arms, s.weight), style, !first)
		}
	}
	for _, s := range strokes {
		s.drawDots(r, p)
	}
	for _, s := range strokes {
		r.Set(s.route.Head.X, s.route.Head.Y, s.head(), s.style)
	}
	for _, w := range v.lettering.labels {
		r.Text(w.x, w.y, w.text, w.style, r.W-w.x)
	}
}

// head returns the arrowhead, which is hollow if the work is pulled.
func (s *stroke) head() rune {
	heads := []rune("▶◀")
	if s.pulled {
		heads = []rune("▷◁")
	}
	if s.route.HeadDir == cell.West {
		return heads[1]
	}
	return heads[0]
}

// The ways in which lines pass through a cell.
const horizontal, vertical, turning = 1, 2, 4

// lineKinds returns the cells with lines, and the ways in which these pass through them.
func (s *scene) lineKinds() map[[2]int]int {
	if s.kinds != nil {
		return s.kinds
	}
	s.kinds = map[[2]int]int{}
	for _, r := range s.plan.Routes {
		for _, step := range r.Steps {
			kind := horizontal
			if !step.Straight() {
				kind = turning
			} else if step.Arms.Of(cell.North) != cell.None {
				kind = vertical
			}
			s.kinds[[2]int{step.X, step.Y}] |= kind
		}
	}
	return s.kinds
}

func weighted(arms cell.Arms, w cell.Weight) cell.Arms {
	if w == cell.Light {
		return arms
	}
	return arms.Shape(w)
}

// add combines links whose lines end in the same row.
func (s *stroke) add(o *stroke) {
	s.callers = union(s.callers, o.callers...)
	s.replicas = union(s.replicas, o.replicas...)
	s.working = union(s.working, o.working...)
	s.bytes += o.bytes
	s.load.add(o.load)
	s.links, s.hurt, s.faults = s.links+o.links, s.hurt+o.hurt, withFaults(s.faults, o.faults)
	s.declared, s.observed, s.dim = s.declared && o.declared, s.observed || o.observed, s.dim && o.dim
}

func (s *stroke) drawDots(r cell.Region, p Picture) {
	if p.Still || s.busy <= 0 || s.load.background() || s.dim || len(s.route.Steps) < 4 {
		return
	}
	spacing := sparseDots
	if s.busy >= busyShare {
		spacing = denseDots
	}
	bright := cell.In(cell.Title).With(cell.Bold)
	if len(s.faults) > 0 {
		bright = cell.In(cell.Bad).With(cell.Bold)
	}
	steps := s.route.Steps
	for k := 1; k+1 < len(steps); k++ {
		step := steps[k]
		if !step.Straight() {
			continue
		}
		at := 0 // increases in the direction of the link
		switch next := steps[k+1]; {
		case next.X > step.X:
			at = step.X
		case next.X < step.X:
			at = -step.X
		case next.Y > step.Y:
			at = step.Y
		default:
			at = -step.Y
		}
		if ((at-p.Phase)%spacing+spacing)%spacing == 0 {
			r.Set(step.X, step.Y, '•', bright)
		}
	}
}
