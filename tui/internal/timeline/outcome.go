package timeline

import (
	"math"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/outcome"
	"github.com/ddsctl/ddsctl/tui/history"
	"github.com/ddsctl/ddsctl/tui/internal/timeplot"
)

// Outcome draws what the users of a lab get. The History and the Tracker end with the Snapshot on display.
type Outcome struct {
	Snapshot telemetry.Snapshot
	History  *history.History
	Tracker  *outcome.Tracker
}

// The names of the rows that every lab with traffic has.
const requestsName, latencyName = "requests", "latency"

// headroom keeps a limit below the top of its scale.
const headroom = 1.1

func block(name string, tallest int, chart func(Grid) Chart) Block {
	draw := func(r cell.Region, g Grid) Remarks {
		c := chart(g)
		c.Name = name
		c.Draw(r, g)
		return nil
	}
	return Block{Rows: 1, Tallest: tallest, NameWidth: cell.Width(name) + ScaleWidth, Draw: draw}
}

// intervals returns the number of Snapshots that a grid needs.
func (o Outcome) intervals(g Grid) int {
	first, _ := slices.BinarySearchFunc(o.History.Times, g.start().Add(-longestMean), time.Time.Compare)
	return len(o.History.Times) - first
}

// Calm reports whether no fault was active at the time of a Snapshot, and users were known to fare well.
func (o Outcome) Calm(t time.Time) bool {
	at, _ := slices.BinarySearchFunc(o.History.Times, t, time.Time.Compare)
	states := o.Tracker.States(len(o.History.Times) - at)
	isActive := func(f history.Span) bool { return !t.Before(f.Start) && (f.End.IsZero() || t.Before(f.End)) }
	return len(states) > 0 && states[0] == outcome.Good && !slices.ContainsFunc(o.History.Faults, isActive)
}

// Figures returns a block for each figure that the lab declares.
func (o Outcome) Figures() (all []Block) {
	for _, f := range o.Tracker.Figures() {
		all = append(all, block(cell.Sanitize(f.Name), tallestChart-2, func(g Grid) Chart { return o.figure(g, f) }))
	}
	return all
}

func (o Outcome) figure(g Grid, f *outcome.Figure) Chart {
	values := f.Last(o.intervals(g))
	times, states := o.History.Times[len(o.History.Times)-len(values):], f.States(len(values))
	ink := func(i int) cell.Ink {
		if states[i] == outcome.Bad {
			return cell.Bad
		}
		return Quiet
	}
	c := Chart{Times: times, Layers: []Layer{{values, ink}}, Control: g.Control.figures[f.Name],
		Format: func(value float64) string { return Brief(value, f.Unit) }}
	c.Limit, _ = f.Limit()

	c.Top = figureTop(g, c, f)

	now := Figure{Text: cell.Sanitize(f.Text())}
	switch {
	case f.State() == outcome.Bad:
		now.Ink = cell.Bad
	case f.Idle():
		now = Figure{Text: "nothing to count", Ink: cell.Dim}
	case f.State() == outcome.Unmeasured:
		now.Ink = cell.Dim
	}
	c.Now = []Figure{now}
	return c
}

// figureTop returns the top of the scale for the chart of a figure, or 0 if it has nothing to show.
func figureTop(g Grid, c Chart, f *outcome.Figure) float64 {
	known := slices.DeleteFunc(slices.Clone(c.Layers[0].Values), math.IsNaN)
	top := max(g.Peak(Series{c.Times, c.Layers[0].Values}), g.ControlPeak(c.Control), c.Limit*headroom)
	if len(known) > 0 {
		top = max(top, known[len(known)-1], 2*lowest(known)) // a steady figure does not fill its chart
	}
	if top == 0 { // there are only spikes
		top = slices.Max(append(known, 0))
	}

	switch {
	case top == 0:
		return 0
	case f.Unit == "%" && slices.Max(append(known, 0)) <= 1:
		return min(nice(top), 1)
	}
	return nice(top)
}

// nice rounds the top of a scale up.
func nice(top float64) float64 {
	if top > 1 {
		return math.Ceil(timeplot.Nice(top))
	}
	return timeplot.Nice(top)
}

// Requests returns the block with the requests of all users.
func (o Outcome) Requests() Block { return block(requestsName, tallestChart, o.requests) }

func (o Outcome) requests(g Grid) Chart {
	u := smoothed(o.History.Users(o.intervals(g), o.Tracker.Counts))
	c := Chart{Times: u.Times, Format: numfmt.Rate, Control: g.Control.unserved, Now: o.requestFigures(u),
		Layers: []Layer{solid(u.Failed, cell.Bad), solid(u.Waiting, cell.Warn), solid(u.Served, Quiet)}}

	control := g.ControlPeak(c.Control)
	if top := max(g.Peak(Series{u.Times, sum(u.Failed, u.Waiting, u.Served)}), control); top > 0 {
		c.Top = nice(top)
	}
	if control > 0 {
		mark := g.Control.mark()
		legend := Figure{Text: mark + " control's failures", Short: mark + " control fails", Ink: cell.Dim}
		c.Now = append(c.Now, legend)
	}
	c.explain(g, u.Failed, Figure{Text: "failed earlier", Ink: cell.Dim, Area: cell.Bad})
	c.explain(g, u.Waiting, Figure{Text: "waited earlier", Ink: cell.Dim, Area: cell.Warn})
	return c
}

// explain adds the key to a layer that can be seen, unless a current value has its colour.
func (c *Chart) explain(g Grid, layer []float64, key Figure) {
	const visible = 0.03 // of the scale
	seen := false
	g.Each(c.Times, func(i, _ int) { seen = seen || layer[i] > visible*c.Top })
	if seen && !slices.ContainsFunc(c.Now, func(f Figure) bool { return f.Area == key.Area }) {
		c.Now = append(c.Now, key)
	}
}

// requestFigures returns the current figures, with the bad news first.
func (o Outcome) requestFigures(u history.Users) (all []Figure) {
	r := o.Tracker.Requests()
	if r.Failed > 0 {
		all = append(all, Figure{Text: numfmt.Percent(r.Failed) + " fail", Ink: cell.Bad, Area: cell.Bad})
		if r.State != outcome.Bad {
			all[0].Ink = cell.Warn
		}
	}

	open := 0
	for _, t := range o.Snapshot.Traffic {
		if o.Tracker.Counts(t.Workload) {
			open += t.InFlight
		}
	}
	isWaiting := len(u.Waiting) > 0 && u.Waiting[len(u.Waiting)-1] > 0
	if open > 0 && (isWaiting || r.Rate == 0) {
		text := numfmt.ExactCount(float64(open)) + " waiting"
		all = append(all, Figure{Text: text, Ink: cell.Warn, Area: cell.Warn})
	}

	switch {
	case r.Rate > 0 && r.Failed < 1:
		return append(all, Figure{Text: numfmt.Rate(r.Rate*(1-r.Failed)) + " served", Area: Quiet})
	case len(all) > 0:
		return all
	case r.Unknown:
		return []Figure{{Text: outcome.NotMeasured, Ink: cell.Dim}}
	}
	return []Figure{{Text: "none right now", Ink: cell.Dim}}
}

// Latency returns the block with the p99 of each interval.
func (o Outcome) Latency() Block { return block(latencyName, tallestChart/2, o.latency) }

func (o Outcome) latency(g Grid) Chart {
	const harmless = 0.02 // seconds
	measured := o.History.Users(o.intervals(g), o.Tracker.Counts)
	u := smoothed(measured)
	slow, low := o.Tracker.Slow(len(u.Times)), lowest(u.P99)
	ink := func(i int) cell.Ink {
		// The verdict covers a longer period than one interval, so it can outlast the trouble.
		at := i + len(slow) - len(u.Times)
		if at >= 0 && slow[at] && u.P99[i] > harmless && (u.P99[i] > 2*low || !slices.Contains(slow, false)) {
			return cell.Warn
		}
		return Quiet
	}
	c := Chart{Times: u.Times, Layers: []Layer{{u.P99, ink}}, Format: numfmt.Seconds, Control: g.Control.latency}

	// A steady latency stays near the bottom, where it looks as harmless as it is.
	c.Top = timeplot.Nice(max(g.Peak(Series{u.Times, measured.P99}), g.ControlPeak(c.Control), 3*low, harmless/2))
	if low == 0 && len(c.Control.Times) == 0 {
		c.Top = 0
	}

	switch r := o.Tracker.Requests(); {
	case r.P99 > 0 && len(slow) > 0 && slow[len(slow)-1]:
		c.Now = []Figure{{Text: "p99 " + numfmt.Seconds(r.P99), Ink: cell.Warn, Aside: ", slow"}}
	case r.P99 > 0:
		c.Now = []Figure{{Text: "p99 " + numfmt.Seconds(r.P99)}}
	case r.State.Troubled() && (r.Rate == 0 || r.Failed == 1):
		c.Now = []Figure{{Text: "none served", Ink: cell.Dim}}
	default:
		c.Now = []Figure{{Text: outcome.NotMeasured, Ink: cell.Dim}}
	}
	return c
}
