package mechanism

import (
	"cmp"
	"math"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/series"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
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
	ink    cell.Ink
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

// curves draws each part of each row as an amount over time.
func (v *View) curves(past history) Picture {
	past, axis := v.period(past)
	var curves []curve
	tops := map[scale]float64{}
	for _, name := range past.rows() {
		parts := past.partsOf(name)
		for _, a := range parts.amounts {
			c := v.curve(past, name, a)
			if name == "" || len(parts.amounts) > 1 {
				c.name = strings.TrimPrefix(name+": "+a.part, ": ")
			}
			curves = append(curves, c)
			tops[c.scale] = max(tops[c.scale], c.peak, cmp.Or(c.scale.limit, v.Of), math.SmallestNonzeroFloat64)
		}
	}
	body := func(r cell.Region) []remark { return drawCurves(r, curves, tops, past, axis) }
	tallest := v.height(curveHeight * len(curves))
	return Picture{Rows: v.height(len(curves)), Tallest: tallest, body: body}
}

func (v *View) curve(past history, name string, part amount) curve {
	declared := v.Series[part.series]
	c := curve{name: name, ink: v.palette.looks[part.part].ink, values: make([]float64, len(past)),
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
	return c.ink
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
	now = remark{brief(value, unit), c.inkOf(value)}
	if value == 0 {
		now.ink = cell.Plain
	}
	switch {
	case math.IsNaN(value):
		gap := c.gaps[len(c.gaps)-1]
		return remark{gap.label, gap.look.ink}, ""
	case limit > 0 && value > limit:
		return now, ", limit " + brief(limit, unit)
	case limit > 0:
		return now, " of " + brief(limit, unit)
	case c.peak > 1.3*value:
		return now, ", peak " + brief(c.peak, unit)
	}
	return remark{withUnit(value, unit), now.ink}, ""
}

func drawCurves(r cell.Region, curves []curve, tops map[scale]float64, past history, axis timeAxis) []remark {
	curves, remarks := fitRows(curves, max(r.H-1, 1), curve.severity)
	// The figures change all the time, and the curves must not move with them.
	const leastRight, step = 16, 4
	left, right := 0, leastRight
	for _, c := range curves {
		now, scale := c.result()
		left = max(left, nameWidth([]string{c.name}, r.W))
		right = max(right, (cell.Width(now.text+scale)+step)/step*step)
	}
	axis.width = max(r.W-left-right, 1)
	y, height := 0, max((r.H-1)/len(curves), 1)
	for _, c := range curves {
		c.draw(r.Sub(left, y, axis.width, height), tops[c.scale], past, axis)
		y += height
		drawName(r, y-1, left, c.name, cell.Title)
		now, scale := c.result()
		x := left + axis.width + 1
		x += r.Text(x, y-1, now.text, cell.In(now.ink).With(cell.Bold), r.W-x)
		r.Text(x, y-1, scale, cell.In(cell.Dim), r.W-x)
	}
	axis.draw(r.Sub(left, y, r.W-left, 1), past)
	return remarks
}

// draw draws the highest value of each column, so that a short peak stays visible.
func (c curve) draw(r cell.Region, top float64, past history, axis timeAxis) {
	highest, gaps := map[int]float64{}, make([]state, axis.width)
	for i, value := range c.values {
		for x, end := axis.columns(past, i); x < end; x++ {
			if math.IsNaN(value) {
				gaps[x] = c.gaps[i]
			} else {
				highest[x] = max(highest[x], value)
			}
		}
	}
	eighths := func(value float64) int { return int(math.Ceil(value / top * float64(8*r.H-1))) }
	if line := r.H - 1 - (eighths(c.scale.limit)-1)/8; c.scale.limit > 0 && r.H > 1 {
		drawPiece(r.Sub(0, line, r.W, 1), piece{look: look{cell.Faint, '╌'}})
	}
	for x := range highest {
		gaps[x] = state{}
	}
	drawLane(r.Sub(0, r.H-1, r.W, 1), gaps, &legend{})
	for x, value := range highest {
		r.Set(x, r.H-1, '_', cell.In(cell.Faint))
		for y, left := r.H-1, eighths(value); left > 0; y, left = y-1, left-8 {
			r.Set(x, y, '▁'+rune(min(left, 8)-1), cell.In(c.inkOf(value)))
		}
	}
}
