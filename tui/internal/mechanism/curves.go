package mechanism

import (
	"cmp"
	"math"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/timeline"
)

const (
	// curveHeight is the number of rows that a curve takes if there is room.
	curveHeight = 3
	// smoothing is the period over which a curve averages a rate.
	smoothing = 2 * time.Second
	// atLimit is the fraction of its limit from which an amount counts as full. A throttled one stays just below it.
	atLimit = 0.95
)

// curve is one amount over time.
type curve struct {
	name   string
	look   look
	scale  scale
	values []float64 // for each table; NaN if it was not measured
	gaps   []state   // why
	peak   float64
}

// scale is what curves must have in common to be drawn with the same scale.
type scale struct {
	unit  string
	limit float64
}

// curvesOf returns each part of each row as an amount over time.
func (v *View) curvesOf(past history) (curves []curve) {
	for _, name := range past.rows() {
		parts := past.partsOf(name)
		for _, a := range parts.amounts {
			c := v.curve(past, name, a)
			if name == "" || len(parts.amounts) > 1 {
				c.name = strings.TrimPrefix(name+": "+a.part, ": ")
			}
			curves = append(curves, c)
		}
	}
	return curves
}

// Curves returns the amounts of a history in some Snapshots, by the names of their rows. Other views have none.
func Curves(declared format.View, snapshots []telemetry.Snapshot) map[string]timeline.Series {
	v := New(declared)
	if v.Draw != drawHistory || v.mistake != nil || len(snapshots) == 0 {
		return nil
	}

	past, all := v.read(snapshots), map[string]timeline.Series{}
	times := past.times()
	for _, c := range v.curvesOf(past) {
		all[c.name] = timeline.Series{Times: times, Values: c.values}
	}
	return all
}

// curves draws the amounts of a history.
func (v *View) curves(past history) timed {
	curves, times := v.curvesOf(past), past.times()
	t := timed{tallest: curveHeight}
	for _, c := range curves {
		t.names = append(t.names, c.name)
	}
	t.draw = func(r cell.Region, g timeline.Grid) []remark { return v.drawCurves(r, g, curves, times) }
	return t
}

func (v *View) curve(past history, name string, part amount) curve {
	declared := v.Series[part.series]
	c := curve{name: name, look: v.palette.looks[part.part], values: make([]float64, len(past)),
		gaps: make([]state, len(past)), scale: scale{cmp.Or(declared.Unit, v.Unit), declared.Limit}}
	period := time.Duration(0)
	if v.series[part.series].query.Kind(c.scale.unit) == series.Rate {
		period = smoothing
	}
	for i, t := range past {
		if i == len(past)-1 && period > 0 && !v.before.IsZero() { // this value is printed
			period = v.averaging
		}
		r := past[:i+1].mean(name, period)
		if r == nil {
			c.values[i], c.gaps[i] = math.NaN(), absent(t.absence(name, part.source))
		} else if at := r.index(part.part); at >= 0 {
			c.values[i], c.peak = r.amounts[at].value, max(c.peak, r.amounts[at].value)
		}
	}
	return c
}

func (c curve) inkOf(value float64) cell.Ink {
	if c.scale.limit > 0 && value >= atLimit*c.scale.limit {
		return cell.Bad
	}
	if c.look.severity() == 0 {
		return timeline.Quiet
	}
	return c.look.ink
}

// inkAt is like inkOf, but does not warn of an amount while all is well. Some lag or a few misses are normal.
func (c curve) inkAt(g timeline.Grid, t time.Time, value float64) cell.Ink {
	ink := c.inkOf(value)
	if ink == cell.Warn && g.Calm != nil && g.Calm(t) {
		return timeline.Quiet
	}
	return ink
}

func (c curve) severity() int {
	if c.peak <= 0 {
		return 0
	}
	return look{ink: c.inkOf(c.peak)}.severity()
}

// result returns the amount now, and what gives the curve its scale: its limit, or a peak that is over.
func (c curve) result() (now remark, scale string) {
	value, unit, limit := c.values[len(c.values)-1], c.scale.unit, c.scale.limit
	now = remark{timeline.Brief(value, unit), c.inkOf(value)}
	if value == 0 || now.ink == timeline.Quiet {
		now.ink = cell.Plain
	}
	switch {
	case math.IsNaN(value):
		gap := c.gaps[len(c.gaps)-1]
		return remark{gap.label, gap.look.ink}, ""
	case limit > 0 && value > limit:
		return now, ", limit " + timeline.Brief(limit, unit)
	case limit > 0:
		return now, " of " + timeline.Brief(limit, unit)
	case c.peak > 1.3*value:
		return now, ", peak " + timeline.Brief(c.peak, unit)
	}
	return remark{withUnit(value, unit), now.ink}, ""
}

func (v *View) drawCurves(r cell.Region, g timeline.Grid, curves []curve, times []time.Time) []remark {
	control, tops := g.Control.Views[v.Name], map[scale]float64{}
	for _, c := range curves {
		tops[c.scale] = max(tops[c.scale], c.peak, cmp.Or(c.scale.limit, v.Of), g.ControlPeak(control[c.name]))
	}

	curves, remarks := fitRows(curves, max(r.H, 1), curve.severity)
	height := min(max(r.H/max(len(curves), 1), 1), curveHeight)
	for n, c := range curves {
		row := r.Sub(0, n*height, r.W, height)
		now, scale := c.result()
		ink := func(i int) cell.Ink { return c.inkAt(g, times[i], c.values[i]) }
		if last := len(times) - 1; now.ink == cell.Warn && c.values[last] > 0 && ink(last) == timeline.Quiet {
			now.ink = cell.Plain
		}
		c.drawGaps(g.Field(row).Sub(0, height-1, g.Width, 1), g, times)
		timeline.Chart{
			Name: c.name, Times: times, Top: tops[c.scale], Limit: c.scale.limit, Control: control[c.name],
			Layers: []timeline.Layer{{Values: c.values, Ink: ink}},
			Format: func(value float64) string { return timeline.Brief(value, c.scale.unit) },
			Now:    []timeline.Figure{{Text: now.text, Ink: now.ink, Aside: scale}},
		}.Draw(row, g)
	}
	return remarks
}

// drawGaps draws the reasons for the times in which a curve was not measured.
func (c curve) drawGaps(r cell.Region, g timeline.Grid, times []time.Time) {
	gaps, measured := make([]state, g.Width), make([]bool, g.Width)
	g.Each(times, func(i, x int) {
		measured[x] = measured[x] || !math.IsNaN(c.values[i])
		gaps[x] = c.gaps[i]
		if measured[x] {
			gaps[x] = state{}
		}
	})
	drawLane(r, gaps, &legend{})
}
