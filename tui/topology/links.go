package topology

import (
	"cmp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/layout"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// stroke determines how a route is drawn.
type stroke struct {
	route    *layout.Route
	bytes    float64
	load     load
	busy     float64  // relative to the busiest line, from 0 to 1
	links    int      // how many links share the line
	callers  []string // the families that have used them
	replicas []*node  // the nodes at which they start
	working  []*node  // those that send more than health checks
	hurt     int      // how many of them have a fault
	endInk   cell.Ink // the colour of the node at the end, if it is in trouble
	endOut   bool     // that node, or all nodes there, serve no requests
	// Trouble is written where it starts, and only once.
	ownErrors, ownWaiting bool
	detailed              bool // it shows all its figures
	incident              bool // a learner looks for a cause, and needs all figures
	flood                 bool // it carries many times what the users send
	declared              bool
	observed              bool
	present               bool
	pulled                bool
	bare                  bool // it has no figures
	unknown               bool // nothing measures it
	decrypted             bool // it carries plain HTTP from a node that gets TLS
	faults                []telemetry.Fault
	lit                   bool // connected to the selected node
	dim                   bool // it does not match the filter, or is out of focus
	weight                cell.Weight
	style                 cell.Style
}

// lettering contains the lines and labels of a picture. It is computed once for all frames of an animation.
type lettering struct {
	key     letteringKey
	strokes []*stroke
	labels  []writing
	cuts    []cut
	// By the names of nodes:
	states map[string]fact
	faults map[string][]fact // of links whose lines do not name them
	facts  map[string][]fact
	// The IDs of the faults that are named:
	onLines, inBoxes map[string]bool
}

// name records that a box has named faults.
func (l *lettering) name(faults ...string) {
	for _, id := range faults {
		l.inBoxes[id] = true
	}
}

type letteringKey struct {
	scene            *scene
	updates          int
	selected, filter string
	bare, withheld   bool
	states           *States
	focused          int
}

// letter prepares the lines and texts of a frame.
func (v *View) letter(p Picture) {
	key := letteringKey{v.scene, v.memory.updates, v.selected, p.Filter, p.Bare, p.Withheld, p.States, v.focused}
	l := &v.lettering
	if l.key == key {
		clear(l.inBoxes)
		return
	}

	*l = lettering{
		key: key, strokes: v.strokes(p), cuts: v.cuts(),
		facts: map[string][]fact{}, onLines: map[string]bool{}, inBoxes: map[string]bool{},
	}
	for _, c := range l.cuts {
		l.onLines[c.fault.ID] = true
	}
	l.label(v.scene)
	l.faults = v.faultsForBoxes(p, l.onLines)
	if !p.Bare && !p.Withheld {
		l.states = p.States.facts(v.memory.latest)
	}
}

// label writes the labels of the lines. Those that end in the same row share one.
func (l *lettering) label(in *scene) {
	sums := map[*slot]*stroke{}
	for _, s := range l.strokes {
		o := in.slots()[[2]int{s.route.LabelX, s.route.LabelY}]
		switch {
		case o == nil:
		case sums[o] == nil:
			sums[o] = new(*s)
		default:
			sums[o].add(s)
		}
	}
	for o, s := range sums {
		for _, w := range o.write(s.parts(), s.flood) {
			if s.dim && w.style.FG != cell.Bad {
				w.style = cell.In(cell.Faint)
			}
			// If the line has links without the fault, a box must say which node has it.
			if s.hurt == s.links && strings.Contains(w.text, s.faults[0].Kind) {
				l.onLines[s.faults[0].ID] = true
			}
			l.labels = append(l.labels, w)
		}
	}
}

func (v *View) strokes(p Picture) []*stroke {
	out := make([]*stroke, 0, len(v.scene.routes))
	for i, b := range v.scene.routes {
		if route := &v.scene.plan.Routes[i]; len(route.Steps) > 0 && !b.peers {
			out = append(out, v.strokeOf(b, route, p))
		}
	}

	rates := v.memory.scaleOf(out)
	for _, s := range out {
		s.look(rates)
	}
	// Draw more important links last, on top of the others.
	slices.SortStableFunc(out, func(a, b *stroke) int { return cmp.Compare(a.rank(), b.rank()) })
	return out
}

func (v *View) strokeOf(b *bundle, route *layout.Route, p Picture) *stroke {
	m, from, to := v.memory, v.scene.items[b.from], v.scene.items[b.to]
	s := &stroke{route: route, pulled: b.pulled(), bare: p.Bare, unknown: m.unmeasured}
	server := to
	if s.pulled {
		server = from
	}
	for _, l := range b.links {
		if p.Bare {
			l = l.bare()
		}
		s.addLink(m, l, server.folded())
	}
	s.declared = s.declared || !m.declared || from.members[0].workloads > 0 // its workloads name their targets

	chosen := v.chosen()
	s.lit = from == chosen || to == chosen
	s.incident = m.latest.Concealed || m.latest.FiguresOnly
	s.detailed = s.lit || s.incident
	if p.Filter != "" && !s.lit {
		s.dim = !from.matches(p.Filter) && !to.matches(p.Filter)
	}
	if !s.lit && p.Filter == "" && len(s.faults) == 0 {
		s.dim = v.outOfFocus(from) && v.outOfFocus(to)
	}

	if p.Bare {
		server = server.bare()
	}
	if target := server.members[0]; server.hasOneState() && target.present && target.severity != 0 {
		s.endInk, s.endOut = ink(target, false).FG, target.out()
	}
	return s
}

// addLink adds one of the links that share the line. folded reports whether its server is in a folded box.
func (s *stroke) addLink(m *Memory, l *link, folded bool) {
	s.addCaller(m.nodes[l.from], l)
	s.bytes += l.bytes
	s.load.add(l.load)
	s.decrypted = s.decrypted || l.load.http && m.getsTLS(l.from)
	s.links, s.hurt, s.faults = s.links+1, s.hurt+min(len(l.faults), 1), withFaults(s.faults, l.faults)
	s.declared, s.observed, s.present = s.declared || l.declared, s.observed || l.observed, s.present || l.present

	if !m.passedOn(l) {
		s.ownWaiting = s.ownWaiting || l.load.waiting > 0
		s.ownErrors = s.ownErrors || l.load.failed > 0 && (folded || !m.failuresInBox(l))
	}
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

// add combines links whose lines end in the same row.
func (s *stroke) add(o *stroke) {
	s.callers = union(s.callers, o.callers...)
	s.replicas = union(s.replicas, o.replicas...)
	s.working = union(s.working, o.working...)
	s.bytes += o.bytes
	s.ownErrors, s.ownWaiting = s.ownErrors || o.ownErrors, s.ownWaiting || o.ownWaiting
	s.detailed, s.flood = s.detailed || o.detailed, s.flood || o.flood
	s.load.add(o.load)
	s.links, s.hurt, s.faults = s.links+o.links, s.hurt+o.hurt, withFaults(s.faults, o.faults)
	s.declared, s.observed, s.dim = s.declared && o.declared, s.observed || o.observed, s.dim && o.dim
}
