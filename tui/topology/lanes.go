package topology

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// A lane of a lab's view that has the name of a node declares that node's states, such as owner or loading. The node's
// box shows the current one. It also shows the other lanes that a view's command measures in it, such as a breaker.

// States reads the states of nodes from Snapshots. A nil value knows none.
type States struct{ lanes []lane }

// lane is a series of a view of lanes.
type lane struct {
	view      *format.View
	query     series.Query
	row, part series.Template
}

// StatesOf returns the states that views declare with the statistics of components. Boxes show all other metrics in
// their own way.
func StatesOf(views []format.View) *States {
	s := &States{}
	for i, view := range views {
		for _, one := range view.Series {
			if view.Widget != format.WidgetLanes || !strings.HasPrefix(one.Value, "stat:") {
				continue
			}
			if query, err := series.Parse(one.Value); err == nil { // the view itself reports the mistake
				s.lanes = append(s.lanes, lane{&views[i], query, series.Template(one.Row), series.Template(one.Part)})
			}
		}
	}
	return s
}

// state is the part of a view that a lane is in.
type state struct {
	view      *format.View
	row, part string
	node      string
	series    int // the index of the series that it comes from
	value     float64
}

func (s state) exclusive() bool { return s.part == s.view.Exclusive }

// current returns the state of each lane that belongs to a node: the largest part of the first series that has any.
func (s *States) current(snapshot telemetry.Snapshot) (found []state) {
	isNode := func(name string) bool {
		return slices.ContainsFunc(snapshot.Nodes, func(n telemetry.Node) bool { return n.Name == name })
	}
	for i, l := range s.lanes {
		for _, p := range l.query.Read(snapshot) {
			one := state{view: l.view, row: l.row.For(p), part: l.part.For(p), series: i, value: p.Value}
			if isNode(one.row) {
				one.node = one.row
			} else if l.view.Command != nil {
				one.node = p.Labels["node"]
			}
			if one.node == "" || one.part == "" || p.Value <= 0 {
				continue
			}

			at := slices.IndexFunc(found, func(o state) bool { return o.row == one.row })
			if at < 0 {
				found = append(found, one)
			} else if found[at].series == i && one.value > found[at].value {
				found[at] = one
			}
		}
	}
	return slices.DeleteFunc(found, func(s state) bool { return isNode(s.part) }) // it needs the view's title
}

// facts returns the state of each node, as its box shows it.
func (s *States) facts(snapshot telemetry.Snapshot) map[string]fact {
	if s == nil {
		return nil
	}
	states, holders := s.current(snapshot), map[*format.View]int{}
	for _, one := range states {
		if one.exclusive() {
			holders[one.view]++
		}
	}

	facts := map[string]fact{}
	for _, one := range states {
		f := one.fact(holders[one.view])
		if before, known := facts[one.node]; !known || f.urgency() >= max(before.urgency(), 1) {
			facts[one.node] = f
		}
	}
	return facts
}

// fact returns a state as a line of a box. holders is the number of lanes that are in the exclusive state of its view.
func (s state) fact(holders int) fact {
	held := "◆ " + s.part
	switch {
	case s.exclusive() && holders > 1:
		return stress(cell.Bad, fmt.Sprintf("%s, 1 of %d", held, holders), held)
	case s.exclusive():
		return stress(cell.Role, held)
	case s.row == s.node:
		return say(s.ink(), s.part, cell.Middle(s.part, minFullBox))
	case len(s.part) == 1: // such as 0, which means nothing without its row
		return say(s.ink(), s.row+": "+s.part)
	}
	return say(s.ink(), s.row+": "+s.part, s.row+" "+s.part, s.part)
}

// ink returns the colour of a state. Only trouble has a strong one.
func (s state) ink() cell.Ink {
	tone := s.view.Tones[s.part]
	for _, parts := range slices.Sorted(maps.Keys(s.view.Tones)) {
		if tone == "" && strings.Contains(parts, "*") && series.Pattern(parts).MatchString(s.part) {
			tone = s.view.Tones[parts]
		}
	}
	return map[string]cell.Ink{"bad": cell.Bad, "warn": cell.Warn, "idle": cell.Dim}[tone]
}
