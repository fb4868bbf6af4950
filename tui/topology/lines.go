package topology

import (
	"slices"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// scale contains the rates with which the lines of a picture are compared.
type scale struct {
	light, highest float64 // requests per second, without health checks; two thirds of the lines carry at least light
	bytes          float64 // the highest
	users          float64 // what the clients send
}

func (m *Memory) scaleOf(strokes []*stroke) (rates scale) {
	var working []float64
	for _, s := range strokes {
		rates.bytes = max(rates.bytes, s.bytes)
		if rate := s.load.working(); rate > 0 {
			working = append(working, rate)
		}
	}
	slices.Sort(working)
	if len(working) > 0 {
		rates.light, rates.highest = working[(len(working)-1)/3], working[len(working)-1]
	}
	for _, n := range m.order {
		rates.users += n.achieved
	}
	return rates
}

// Lines are busy from busyShare of the busiest one, and grey below quietShare.
const busyShare, quietShare = 0.3, 1.0 / 30

// weigh determines the weight of a line. It is heavy if it is busy and carries clearly more than the light ones, so
// that equal lines are all thin. Dashed lines carry nothing.
func (s *stroke) weigh(rates scale) {
	const clearlyMore, floodFactor, minUsers = 2, 5, 2
	rate := s.load.working()
	switch {
	case s.load.background():
		s.busy = quietShare / 2
	case rate > 0:
		s.busy = rate / rates.highest
	case s.bytes > 0:
		s.busy = s.bytes / rates.bytes
	}

	s.weight = cell.Light
	switch {
	case s.bare:
	case !s.observed || !s.present || s.endOut && rate == 0:
		s.weight = cell.Dashed
	case s.busy >= busyShare && rate >= clearlyMore*rates.light:
		s.weight = cell.Heavy
		beyondUsers := rates.users >= minUsers && rate >= floodFactor*rates.users
		s.flood = beyondUsers && s.busy >= 2*busyShare && slices.ContainsFunc(s.replicas, (*node).multiplies)
	}
}

// look chooses a line's weight and colour. A line is red where trouble starts, and yellow where it is passed on.
func (s *stroke) look(rates scale) {
	s.weigh(rates)
	failing := !s.load.neutral && s.load.errors() >= minErrors
	switch {
	case s.dim:
		s.style, s.weight, s.flood = cell.In(cell.Border), min(s.weight, cell.Light), false
	case len(s.faults) > 0 && 2*s.hurt >= s.links, failing && s.ownErrors && !s.load.rejected:
		s.style = cell.In(cell.Bad)
	case s.endInk != cell.Plain && (s.observed || s.bare):
		s.style = cell.In(s.endInk)
	case len(s.faults) > 0, failing, !s.load.neutral && s.load.waiting >= minWaiting:
		s.style = cell.In(cell.Warn)
	case s.lit && s.busy >= quietShare:
		s.style = cell.In(cell.Focus)
	case s.bare, s.busy > 0 && s.busy < quietShare:
		s.style = cell.In(cell.Dim)
	case s.busy == 0, s.weight == cell.Dashed:
		s.style = cell.In(cell.Faint)
	default:
		s.style = cell.In(cell.Info)
	}
}

// Dots have a fixed distance and move one cell with each step. Their positions depend on the screen's columns and rows,
// so that the dots of links that share a line coincide. Busier links have more dots.
const (
	denseDots  = 6
	sparseDots = 12
)

func (v *View) drawLinks(r cell.Region, p Picture) {
	strokes, kinds := v.lettering.strokes, v.scene.lineKinds()
	for _, s := range strokes {
		for k, step := range s.route.Steps {
			// The vertical line of a crossing is interrupted, so that it does not look like a junction.
			if kinds[[2]int{step.X, step.Y}] == horizontal|vertical && step.Arms.Of(cell.North) != cell.None {
				continue
			}
			first := k == 0 && s.route.Steps[0] != s.route.Head
			r.Stroke(step.X, step.Y, weighted(step.Arms, s.weight), s.style, !first)
		}
	}
	for _, s := range strokes {
		s.drawDots(r, p)
		for _, step := range s.route.Steps[1:] {
			if s.flood && kinds[[2]int{step.X, step.Y}] == horizontal {
				r.Set(step.X, step.Y, '▬', s.style)
			}
		}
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

func (s *stroke) drawDots(r cell.Region, p Picture) {
	if p.Still || s.busy <= 0 || s.load.background() || s.dim || len(s.route.Steps) < 4 {
		return
	}
	spacing := sparseDots
	if s.busy >= busyShare {
		spacing = denseDots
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
			r.Set(step.X, step.Y, '•', s.style)
		}
	}
}
