package chart

import (
	"math"
	"slices"

	"github.com/ddsctl/ddsctl/lib/draw/axis"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// yAxis has a label at each multiple of its step. It includes zero.
type yAxis struct {
	bottom, step float64
	steps        int
}

// yAxisOf returns a short axis with round labels that has room for all measurements.
func yAxisOf(c Chart, rows int) yAxis {
	least, most := 0.0, 0.0
	for _, p := range c.points(false) {
		least, most = min(least, p.Y), max(most, p.Y)
	}

	// A formula may leave the chart, because one that grows without limit would flatten the measurements.
	const headroom = 1.5
	measured, lowest := most, math.Inf(1)
	for _, p := range c.points(true) {
		most, lowest = max(most, min(p.Y, headroom*measured)), min(lowest, p.Y)
	}
	if !math.IsInf(lowest, 1) {
		most = max(most, lowest)
	}
	if most == least {
		most = 1
	}

	const forMoreLabels = 1.1 // how much longer an axis may be
	best := roundAxis(least, most, 2)
	for steps := 3; steps <= min(4, (rows-1)/2); steps++ {
		if a := roundAxis(least, most, steps); (rows-1)%steps == 0 && a.length() <= forMoreLabels*best.length() {
			best = a
		}
	}
	return best
}

// roundAxis returns an axis with the smallest round step that covers a range.
func roundAxis(least, most float64, steps int) yAxis {
	const topRow = 1.03 // a value this far above the last label is still in its row
	withStep := func(step float64) yAxis {
		return yAxis{bottom: math.Floor(least/step) * step, step: step, steps: steps}
	}
	covers := func(step float64) bool {
		a := withStep(step)
		return a.bottom+topRow*a.length() >= most
	}

	multiples := []float64{1, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10, 15, 20}
	return withStep(axis.Round((most-least)/float64(steps), multiples, covers))
}

func (a yAxis) length() float64 { return a.step * float64(a.steps) }

// fraction returns the position of a value, from 0 at the bottom to 1 at the top.
func (a yAxis) fraction(v float64) float64 { return (v - a.bottom) / a.length() }

// labels returns the labels from the bottom to the top.
func (a yAxis) labels(unit string) (labels []string) {
	for i := range a.steps + 1 {
		labels = append(labels, Number(a.bottom+float64(i)*a.step)+unit)
	}
	return labels
}

// xAxis spans the parameters of all points.
type xAxis struct {
	low, high float64
	log       bool
	measured  []float64 // in ascending order
}

func xAxisOf(c Chart) xAxis {
	a := xAxis{low: math.Inf(1), high: math.Inf(-1)}
	for _, p := range c.points(false) {
		a.measured = append(a.measured, p.X)
	}
	slices.Sort(a.measured)
	a.measured = slices.Compact(a.measured)

	for _, p := range slices.Concat(c.points(false), c.points(true)) {
		a.low, a.high = min(a.low, p.X), max(a.high, p.X)
	}
	a.log = c.Log && a.low > 0
	return a
}

// fraction returns the position of a value, from 0 at the left to 1 at the right.
func (a xAxis) fraction(v float64) float64 {
	switch {
	case a.high <= a.low:
		return 0.5
	case a.log:
		return math.Log(v/a.low) / math.Log(a.high/a.low)
	}
	return (v - a.low) / (a.high - a.low)
}

// drawYAxis draws the labels and the line of the y axis, and returns their width.
func drawYAxis(r cell.Region, a yAxis, unit string, rows int) int {
	labels, width := a.labels(unit), 0
	for _, label := range labels {
		width = max(width, cell.Width(label))
	}
	width += 2 // a space on either side

	for y := range rows {
		r.Set(width, y, '│', cell.In(cell.Dim))
	}
	for i, label := range labels {
		y := (rows - 1) - i*(rows-1)/a.steps
		r.Right(width-1, y, label, cell.In(cell.Dim), width)
		r.Set(width, y, '┤', cell.In(cell.Dim))
	}
	r.Set(width, rows-1, '┼', cell.In(cell.Dim))
	return width + 1
}

// drawXAxis draws the x axis into the last row of a field. Below it are the measured values of the parameter, as far as
// they fit, and then its name.
func (f *field) drawXAxis(r cell.Region, parameter string) {
	for x := range f.columns {
		r.Set(x, f.rows-1, '─', cell.In(cell.Dim))
	}

	var taken []cell.Rect
	last := len(f.x.measured) - 1
	for _, v := range slices.Concat(f.x.measured[last:], f.x.measured[:last]) { // both ends always get a label
		label, column := Number(v), f.column(v)
		x := max(min(column-(len(label)-1)/2, f.columns-len(label)), 0)
		touches := func(other cell.Rect) bool { return x <= other.X+other.W && other.X <= x+len(label) }
		if !slices.ContainsFunc(taken, touches) {
			taken = append(taken, cell.Rect{X: x, W: len(label)})
			r.Set(column, f.rows-1, '┬', cell.In(cell.Dim))
			r.Text(x, f.rows, label, cell.In(cell.Dim), f.columns-x)
		}
	}
	r.Center(0, f.rows+1, f.columns, parameter, cell.In(cell.Dim))
}
