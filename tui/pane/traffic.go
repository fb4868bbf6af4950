package pane

import (
	"math"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/diagram"
	"github.com/ddsctl/ddsctl/tui/history"
	"github.com/ddsctl/ddsctl/tui/internal/timeplot"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// Workloads returns the names of the running workloads, in order.
func (d Data) Workloads() []string {
	var names []string
	for _, t := range d.Snapshot.Traffic {
		names = append(names, t.Workload)
	}
	return names
}

func (d Data) workload(name string) (telemetry.Traffic, *history.Workload, bool) {
	for _, t := range d.Snapshot.Traffic {
		if t.Workload == name {
			w := d.History.Workloads[name]
			return t.Steadied(), w, w != nil
		}
	}
	return telemetry.Traffic{}, nil, false
}

// bands returns the faults during the last n Snapshots, stretched like the values of a chart.
func (d Data) bands(n int) []timeplot.Band {
	var out []timeplot.Band
	have := max(min(n, len(d.History.Times)), 1)
	for _, b := range d.History.Bands(n) {
		text := string(topology.FaultSymbol(b.Fault.Kind)) + " " + b.Fault.Kind + " " + b.Fault.Target
		out = append(out, timeplot.Band{From: b.From * n / have, To: b.To * n / have, Text: text, Ended: !b.Active})
	}
	return out
}

// filled returns n values for a chart: the last ones of a series, stretched if it is shorter.
func filled(s *history.Series, n int) []float64 { return timeplot.Stretch(s.Last(n), n) }

// The heights below the rates from which there is a line with the figures before a fault, and a chart of the latency.
const minComparedRows, minLatencyRows = 5, 8

// Traffic draws the results of a workload, with charts if there is room.
func Traffic(r cell.Region, d Data, name string) {
	t, w, ok := d.workload(name)
	if !ok {
		state, more := d.withoutTraffic()
		r.Text(1, 0, state, cell.In(cell.Dim), r.W-2)
		r.Text(1, 1, more, cell.In(cell.Faint), r.W-2)
		return
	}
	y := rates(r.Sub(1, 0, r.W-2, r.H), t)
	// The line is there without a fault too, so that no chart moves, and it never takes the room of a chart.
	if room := r.H - y; room >= minComparedRows && room != minLatencyRows {
		words(r.Sub(1, y, r.W-2, 1), 0, 0, before(d, w)...)
		y++
	}
	// Each chart is below the figures that it shows, and the time axis is below both.
	rows := r.H - y - 1
	if rows < 3 {
		y += latencies(r.Sub(1, y, r.W-2, r.H-y), t)
		sparkRow(r.Sub(1, y, r.W-2, 1), "rate ", &w.Achieved, cell.First)
		sparkRow(r.Sub(1, y+1, r.W-2, 1), "p99  ", &w.P99, cell.Third)
		return
	}
	if rows < minLatencyRows-1 {
		y += latencies(r.Sub(1, y, r.W-2, r.H-y), t)
		ratePlot(r.Sub(0, y, r.W-1, rows-1), d, w)
	} else {
		ratePlot(r.Sub(0, y, r.W-1, (rows+1)/2), d, w)
		y += (rows + 1) / 2
		y += latencies(r.Sub(1, y, r.W-2, r.H-y), t)
		latencyPlot(r.Sub(0, y, r.W-1, r.H-y-1), d, w)
		r.Center(0, r.H-1, r.W, "latency on a log scale", cell.In(cell.Dim))
	}
	span := d.History.Span(timeplot.Plot{Braille: d.Braille, Format: numfmt.Count}.Columns(r.W - 1))
	r.Text(7, r.H-1, numfmt.Duration(span)+" ago", cell.In(cell.Dim), r.W-12)
	r.Right(r.W-1, r.H-1, "now", cell.In(cell.Dim), 3)
}

// withoutTraffic explains why there are no results, and adds the reason or the next step.
func (d Data) withoutTraffic() (state, more string) {
	if !series.TrafficUnmeasured(d.Snapshot) {
		return "no traffic", "to send some, type :traffic start"
	}

	for _, source := range d.Snapshot.Sources {
		if source.Name == "traffic" && source.State == telemetry.SourceAbsent {
			return "not measured", source.Text
		}
	}
	return "not measured yet", ""
}

func sparkRow(r cell.Region, label string, s *history.Series, ink cell.Ink) {
	x := r.Text(0, 0, label, cell.In(cell.Dim), r.W)
	timeplot.Spark(r, x, 0, r.W-x, filled(s, r.W-x), cell.In(ink))
}

// errorInk returns the colour for a fraction of failed requests.
func errorInk(share float64) cell.Ink {
	switch {
	case share > 0.01:
		return cell.Bad
	case share > 0:
		return cell.Warn
	}
	return cell.Good
}

// The colours of the percentiles. None is green, yellow or red, which mean a state.
const inkP50, inkP99, inkP999 = cell.First, cell.Third, cell.Dim

func rates(r cell.Region, t telemetry.Traffic) int {
	share := t.ErrorRate()
	pieces := []piece{loud(cell.First, numfmt.Rate(t.Achieved))}
	if t.Loop == "closed" {
		pieces = append(pieces, say(cell.Dim, " closed loop"))
	} else if t.Asked > 0 {
		pieces = append(pieces, say(cell.Dim, " of "+numfmt.Rate(t.Asked)))
	}
	if t.Achieved == 0 && diagram.Stalled(t) {
		pieces = append(pieces, loud(cell.Bad, "  no answer"))
	} else {
		pieces = append(pieces, say(cell.Dim, "  errors "), loud(errorInk(share), numfmt.Percent(share)))
	}
	if t.Steady != nil {
		pieces = append(pieces, say(cell.Dim, "  last "+numfmt.Duration(max(t.Steady.Period, time.Second))))
	}
	if t.Dropped > 0 {
		pieces = append(pieces, say(cell.Dim, "  dropped "), loud(cell.Bad, numfmt.Rate(t.Dropped)))
	}
	for _, kind := range errorKinds(t) {
		pieces = append(pieces, say(cell.Bad, "  "+kind))
	}
	words(r, 0, 0, pieces...)
	return 1
}

func errorKinds(t telemetry.Traffic) []string {
	var names []string
	for name, rate := range t.Errors {
		if rate > 0 {
			names = append(names, name)
		}
	}
	slices.SortFunc(names, func(a, b string) int {
		if t.Errors[a] != t.Errors[b] {
			if t.Errors[a] > t.Errors[b] {
				return -1
			}
			return 1
		}
		return strings.Compare(a, b)
	})
	for i, name := range names {
		names[i] = name + " " + numfmt.Rate(t.Errors[name])
	}
	return names
}

func latencies(r cell.Region, t telemetry.Traffic) int {
	l := t.Latency
	if l.Count == 0 && l.Max == 0 {
		words(r, 0, 0, say(cell.Dim, "no successful responses"))
		return 1
	}
	words(r, 0, 0,
		say(cell.Dim, "p50 "), loud(inkP50, numfmt.Seconds(l.P50)),
		say(cell.Dim, "  p99 "), loud(inkP99, numfmt.Seconds(l.P99)),
		say(cell.Dim, "  p99.9 "), loud(inkP999, numfmt.Seconds(l.P999)),
		say(cell.Dim, "  max "), say(cell.Plain, numfmt.Seconds(l.Max)))
	return 1
}

func ratePlot(r cell.Region, d Data, w *history.Workload) {
	p := timeplot.Plot{Braille: d.Braille, Format: numfmt.Rate}
	n := p.Columns(r.W)
	p.Samples, p.Bands = n, d.bands(n)
	p.Headed = r.H >= 3
	p.Lines = []timeplot.Line{
		{Values: filled(&w.Achieved, n), Style: cell.In(cell.First), Mark: '*'},
		{Values: filled(&w.Failed, n), Style: cell.In(cell.Bad), Area: true, Fill: cell.In(cell.Bad), Mark: 'x'},
	}
	p.Draw(r)
}

func latencyPlot(r cell.Region, d Data, w *history.Workload) {
	p := timeplot.Plot{Braille: d.Braille, Format: numfmt.Seconds, Log: true}
	n := p.Columns(r.W)
	p.Samples, p.Bands = n, d.bands(n)
	p.Lines = []timeplot.Line{
		{Values: filled(&w.P999, n), Style: cell.In(inkP999), Mark: '+'},
		{Values: filled(&w.P99, n), Style: cell.In(inkP99), Mark: '*'},
		{Values: filled(&w.P50, n), Style: cell.In(inkP50), Mark: '.'},
	}
	if r.H < 6 { // too low for three lines
		p.Lines = p.Lines[1:]
	}
	p.Draw(r)
}

// Heat draws the latencies of a workload as a heat map.
func Heat(r cell.Region, d Data, name string) {
	_, w, ok := d.workload(name)
	if !ok {
		state, _ := d.withoutTraffic()
		r.Text(1, 0, state, cell.In(cell.Dim), r.W-2)
		return
	}
	per := 1
	if d.Braille {
		per = 2 // so that its time axis matches the other charts
	}
	n := max(r.W-8, 0) * per
	columns := timeplot.Stretch(w.Histograms[max(len(w.Histograms)-n, 0):], n)
	timeplot.Heat{
		Columns: columns, Per: per, Fine: d.Color && !d.ASCII, Samples: n, Bands: d.bands(n), Format: numfmt.Seconds,
	}.Draw(r.Sub(0, 0, r.W-1, r.H))
}

// Histogram draws the latencies of a workload in the last window as bars.
func Histogram(r cell.Region, d Data, name string) {
	t, _, ok := d.workload(name)
	if !ok || len(t.Histogram) == 0 {
		r.Text(1, 0, "no latencies yet", cell.In(cell.Dim), r.W-2)
		return
	}
	buckets := t.Histogram
	total, top := uint64(0), uint64(0)
	for _, b := range buckets {
		total += b.Count
		top = max(top, b.Count)
	}
	per := (len(buckets) + r.H - 1) / max(r.H, 1)
	for y := 0; y*per < len(buckets) && y < r.H; y++ {
		part := buckets[y*per : min((y+1)*per, len(buckets))]
		count := uint64(0)
		for _, b := range part {
			count += b.Count
		}
		up := part[len(part)-1].UpTo
		r.Right(9, y, "≤ "+numfmt.Seconds(up), cell.In(cell.Dim), 9)
		width := r.W - 9 - 2 - 15
		if width > 0 {
			timeplot.Bar(r, 10, y, width, float64(count)/float64(max(top*uint64(per), 1)), cell.In(ink(up, t.Latency)), d.ASCII)
		}
		r.Right(r.W-7, y, numfmt.Count(float64(count)), cell.Style{}, 6)
		r.Right(r.W-1, y, numfmt.Percent(float64(count)/math.Max(float64(total), 1)), cell.In(cell.Dim), 6)
	}
}

// ink returns the colour of a bar, which depends on the percentile that it contains, as in the other charts.
func ink(up float64, l telemetry.Latency) cell.Ink {
	switch {
	case up <= l.P50:
		return inkP50
	case up <= l.P99:
		return inkP99
	}
	return inkP999
}

// TrafficView draws the results of a workload on a whole page.
func TrafficView(r cell.Region, d Data, name string) {
	if r.H < 12 || r.W < 60 {
		Traffic(r, d, name)
		return
	}
	upper := r.H * 11 / 20
	Traffic(r.Sub(0, 0, r.W, upper), d, name)
	lower := r.Sub(0, upper, r.W, r.H-upper)
	t, _, ok := d.workload(name)
	if !ok {
		return
	}
	left := lower.W
	if lower.W >= 90 {
		left = lower.W / 2
		side := lower.Sub(left, 0, lower.W-left, lower.H)
		rows := min(len(t.Histogram), side.H-2-min(len(t.Targets)+2, side.H/3))
		words(side, 1, 0, say(cell.Dim, "requests by latency, in the last window"))
		Histogram(side.Sub(0, 1, side.W, max(rows, 1)), d, name)
		targets(side.Sub(0, rows+2, side.W, side.H-rows-2), t)
	}
	words(lower, 1, 0, say(cell.Dim, "latency, log scale (stronger: more requests)"))
	Heat(lower.Sub(0, 1, left, lower.H-1), d, name)
}

func targets(r cell.Region, t telemetry.Traffic) {
	if r.H < 2 {
		return
	}
	words(r, 1, 0, say(cell.Dim, t.Target+", "+t.Loop+" loop, "+numfmt.Count(float64(t.InFlight))+" in flight, "+
		numfmt.Count(float64(t.TotalSent))+" sent, "+numfmt.Count(float64(t.TotalFailed))+" failed"))
	for i, target := range t.Targets {
		if i+1 >= r.H {
			break
		}
		words(r, 1, 1+i, say(cell.Plain, target.Target), say(cell.First, "  "+numfmt.Rate(target.Rate)), say(cell.Third, "  p99 "+numfmt.Seconds(target.P99)),
			say(errorInk(target.ErrorRate), "  "+numfmt.Percent(target.ErrorRate)+" errors"))
	}
}
