package mechanism

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/timeline"
)

// state is what a lane shows for a while.
type state struct {
	label string
	look  look
	rank  int // a column that covers several states shows the one with the highest rank
}

// The ranks of states. That of a usual state grows with its severity, so that a short failure stays visible.
const (
	rankBlank = iota
	rankUsual
	rankConflict = rankUsual + severe + 1
)

func usual(label string, l look) state { return state{label, l, rankUsual + l.severity()} }

// lanes draws the state of each row over time.
func (v *View) lanes(past history) timed {
	names := past.rows()
	lanes, conflict := make([]lane, len(names)), false
	holders, sources := map[string]bool{}, map[string]string{}
	for name, o := range v.outages.at(past[0]) {
		holders[name] = o.pausedAs(v.Exclusive)
	}
	for _, t := range past {
		for i, s := range v.statesOf(t, names, holders, sources) {
			lanes[i] = lane{names[i], append(lanes[i].states, s), max(lanes[i].worst, s.look.severity())}
			conflict = conflict || s.rank == rankConflict
		}
	}

	for i, l := range lanes {
		if l.states[len(past)-1].label == noData.text && past.hasLost(l.name) {
			lanes[i].worst = removed
		}
	}

	var remarks []remark
	if conflict {
		remarks = []remark{swatch(toneLooks["bad"], "more than one "+v.Exclusive+" at once")}
	}
	times := past.times()
	draw := func(r cell.Region, g timeline.Grid) []remark {
		return append(drawLanes(r, g, lanes, times), remarks...)
	}
	return timed{names: names, tallest: 1, draw: draw}
}

// removed is the severity of the lane of a node that was scaled away. It is the first to give way to other lanes.
const removed = -1

// hasLost reports whether the lab has had a node with a name, and no longer has it.
func (h history) hasLost(node string) bool {
	has := func(t *table) bool { return t.states[node] != "" }
	return !has(h.now()) && slices.ContainsFunc(h, has)
}

// lane has a state for each table.
type lane struct {
	name   string
	states []state
	worst  int // their highest severity, or removed
}

func (l lane) severity() int { return l.worst }

func drawLanes(r cell.Region, g timeline.Grid, lanes []lane, times []time.Time) []remark {
	lanes, remarks := fitRows(lanes, max(r.H, 1), lane.severity)
	var places [][2]int // each table with each of its columns
	g.Each(times, func(i, x int) { places = append(places, [2]int{i, x}) })

	key, columns := &legend{}, make([]state, g.Width)
	for y, l := range lanes {
		clear(columns)
		for _, at := range places {
			if s, x := l.states[at[0]], at[1]; s.rank >= columns[x].rank {
				columns[x] = s
			}
		}

		row := r.Sub(0, y, r.W, 1)
		g.Name(row, l.name)
		drawLane(g.Field(row), columns, key)

		now, value := l.states[len(times)-1], g.Value(row)
		style := cell.In(now.look.textInk())
		if now.look.severity() > 0 {
			style = style.With(cell.Bold)
		}
		value.Text(0, 0, now.label, style, value.W)
		key.note(now.look, now.label, now.label)
	}
	return append(remarks, key.remarks()...)
}

// laneLook returns the look of a part in a lane. Only the exclusive state stands out among the good ones.
func (v *View) laneLook(part string) look {
	l := v.palette.looks[part]
	if l == toneLooks["good"] && part == v.Exclusive {
		return look{cell.Role, '━'}
	}
	return l.thin()
}

// statesOf returns the state of each lane: the largest part of the first series that has any. holders has the lanes
// that were last measured in the exclusive state, and sources the nodes that have measured them. Both are updated.
func (v *View) statesOf(t *table, names []string, holders map[string]bool, sources map[string]string) []state {
	states := make([]state, len(names))
	var exclusive []int
	for i, name := range names {
		r, node := t.rows[name], t.states[name]
		best := amount{}
		if r != nil {
			sources[name] = r.source()
			for _, a := range r.amounts {
				if a.value > best.value && (best.value == 0 || a.series == best.series) {
					best = a
				}
			}
		}
		out := node == series.Paused || node == string(telemetry.HealthDown)
		if best.value > 0 || r != nil && !out || node == string(telemetry.HealthDown) {
			holders[name] = best.value > 0 && v.Exclusive != "" && best.part == v.Exclusive
		}
		switch {
		case node == series.Paused && holders[name]: // it reports nothing, but it cannot have changed its mind
			states[i] = usual("paused "+v.Exclusive, look{cell.Warn, '‖'})
			exclusive = append(exclusive, i)
		case best.value > 0:
			states[i] = usual(best.part, v.laneLook(best.part))
			if best.part == v.Exclusive {
				exclusive = append(exclusive, i)
			}
		case !out && (r != nil || v.Command == nil && sources[name] != name && t.reporting[sources[name]]):
			states[i] = usual("", look{cell.Faint, '─'})
		default:
			states[i] = absent(t.absence(name, sources[name]))
		}
		if worse, fails := t.failing[name]; fails && states[i].look.severity() == 0 {
			states[i] = worse
		}
	}
	for _, i := range exclusive {
		if len(exclusive) > 1 {
			states[i].look, states[i].rank = toneLooks["bad"], rankConflict
			if states[i].label == v.Exclusive {
				states[i].label = fmt.Sprintf("%s ×%d", v.Exclusive, len(exclusive))
			}
		}
	}
	return states
}

// absent returns the state of a row without numbers.
func absent(why remark) state {
	if symbol, words, _ := strings.Cut(why.text, " "); symbol == "✗" || symbol == "‖" {
		return usual(words, look{why.ink, []rune(symbol)[0]})
	}
	return state{why.text, look{why.ink, '·'}, rankUsual}
}

// drawLane draws each run of a state with its name. Idle times and those without data need no legend.
func drawLane(r cell.Region, columns []state, key *legend) {
	for x := 0; x < len(columns); {
		s, width := columns[x], 1
		for x+width < len(columns) && columns[x+width] == s {
			width++
		}
		p := piece{look: s.look, labels: []string{s.label, shortName(s.label)}}
		if s.label == noData.text {
			p.labels = nil
		} else if kind, _, found := strings.Cut(s.label, ": "); found && s.look.severity() > 0 {
			p.labels = append(p.labels, kind)
		}
		if s.rank != rankBlank {
			label := drawPiece(r.Sub(x, 0, width, 1), p)
			if s.rank != rankConflict && s.look.fill != '·' && s.look.ink != cell.Faint {
				key.note(s.look, s.label, label)
			}
		}
		x += width
	}
}
