package mechanism

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/series"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

const (
	// shortestSpan is the time that lanes cover while there is less to show.
	shortestSpan = 15 * time.Second
	// longestGap is how long a Snapshot remains valid. If the next one comes later, the time between is unmeasured.
	longestGap = 3 * time.Second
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
func (v *View) lanes(past history) Picture {
	past, axis := v.period(past)
	names := past.rows()
	lanes, conflict := make([]lane, len(names)), false
	holders, sources := map[string]bool{}, map[string]string{}
	for name, o := range v.outages.at(past[0]) {
		holders[name] = o.pausedAs(v.Exclusive)
	}
	for _, t := range past {
		for i, s := range v.statesOf(t, names, holders, sources) {
			lanes[i] = lane{names[i], append(lanes[i].states, s)}
			conflict = conflict || s.rank == rankConflict
		}
	}
	p := Picture{Rows: v.height(len(names)), body: func(r cell.Region) []remark {
		return drawLanes(r, lanes, past, axis)
	}}
	if conflict {
		p.remarks = []remark{swatch(toneLooks["bad"], "more than one "+v.Exclusive+" at once")}
	}
	return p
}

// lane has a state for each table.
type lane struct {
	name   string
	states []state
}

func (l lane) severity() (highest int) {
	for _, s := range l.states {
		highest = max(highest, s.look.severity())
	}
	return highest
}

func drawLanes(r cell.Region, lanes []lane, past history, axis timeAxis) []remark {
	lanes, remarks := fitRows(lanes, max(r.H-1, 1), lane.severity)
	left, right, key := 0, 0, &legend{}
	for _, l := range lanes {
		left = max(left, nameWidth([]string{l.name}, r.W))
		for _, s := range l.states {
			if s.look.fill != '·' || s == l.states[len(past)-1] {
				right = max(right, min(cell.Width(s.label), r.W/4)+1)
			}
		}
	}
	axis.width = max(r.W-left-right, 1)
	for y, l := range lanes {
		drawName(r, y, left, l.name, cell.Title)
		columns := make([]state, axis.width)
		for i, s := range l.states {
			for x, end := axis.columns(past, i); x < end; x++ {
				if s.rank >= columns[x].rank {
					columns[x] = s
				}
			}
		}
		drawLane(r.Sub(left, y, axis.width, 1), columns, key)
		now := l.states[len(past)-1]
		r.Text(left+axis.width+1, y, now.label, cell.In(now.look.ink).With(cell.Bold), right-1)
		key.note(now.look, now.label, now.label)
	}
	axis.draw(r.Sub(left, len(lanes), r.W-left, 1), past)
	return append(remarks, key.remarks()...)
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
			states[i] = usual(best.part, v.palette.looks[best.part])
			if states[i].look == idle {
				states[i].look.fill = '─'
			}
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

// drawLane draws each run of a state with its name. The dots for a time without data need no legend.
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
			if s.rank != rankConflict && s.look.fill != '·' {
				key.note(s.look, s.label, label)
			}
		}
		x += width
	}
}

// timeAxis maps a period to columns.
type timeAxis struct {
	start time.Time
	span  time.Duration
	width int
}

func (a timeAxis) column(t time.Time) int {
	return min(max(int(float64(a.width)*float64(t.Sub(a.start))/float64(max(a.span, 1))), 0), a.width-1)
}

// columns returns the first column of a table, and the one after its last.
func (a timeAxis) columns(past history, i int) (first, end int) {
	first = a.column(past[i].time)
	if i+1 == len(past) {
		return first, first + 1
	}
	length := min(past[i+1].time.Sub(past[i].time), longestGap)
	return first, max(a.column(past[i].time.Add(length)), first+1)
}

// period returns the tables that a view over time covers, and its axis, which has no width yet.
func (v *View) period(past history) (history, timeAxis) {
	window, end := cmp.Or(v.Window.Std(), memory), past.now().time
	if v.before.IsZero() {
		past = past.last(window)
	} else {
		window = end.Sub(past[0].time)
	}
	span := min(max(end.Sub(past[0].time), shortestSpan), window)
	return past, timeAxis{start: end.Add(-span), span: span}
}

// needsHealing is false for a restart. It ends by itself when the process runs, often before the trouble begins.
func needsHealing(f telemetry.Fault) bool { return !fault.TraitsOf(f.Kind).Instant }

// draw labels the axis with its ends, and with the beginning and the end of each fault.
func (a timeAxis) draw(r cell.Region, past history) {
	type event struct {
		x    int
		text string
		ink  cell.Ink
	}
	events := []event{{0, numfmt.Duration(a.span.Round(time.Second)) + " ago", cell.Dim}}
	for i, t := range past[1:] {
		for _, f := range t.faults {
			if !slices.ContainsFunc(past[i].faults, func(g telemetry.Fault) bool { return g.ID == f.ID }) {
				events = append(events, event{a.column(t.time), cell.Sanitize("↑" + f.Kind + " " + f.Target), cell.Bad})
			}
		}
		if len(t.faults) == 0 && slices.ContainsFunc(past[i].faults, needsHealing) {
			events = append(events, event{a.column(t.time), "↑healed", cell.Good})
		}
	}
	if last := events[len(events)-1]; last.x+cell.Width(last.text) <= a.width {
		r.Text(a.width+1, 0, "now", cell.In(cell.Dim), r.W-a.width-1)
	}
	for i, e := range events {
		room := r.W - e.x
		if i+1 < len(events) {
			room = events[i+1].x - e.x - 1
		}
		kind, _, _ := strings.Cut(e.text, " ")
		switch {
		case cell.Width(e.text) <= room:
			r.Text(e.x, 0, e.text+" ", cell.In(e.ink), room+1)
		case i > 0 && cell.Width(kind) <= room:
			r.Text(e.x, 0, kind+" ", cell.In(e.ink), room+1)
		case i > 0:
			r.Set(e.x, 0, '↑', cell.In(e.ink))
		}
	}
}
