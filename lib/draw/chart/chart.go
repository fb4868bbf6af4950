// Package chart draws measured lines and formulas against a parameter, in cells. Each measured line has its own marker,
// so a chart needs no colours.
package chart

import (
	"slices"
	"strconv"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/wordwrap"
)

// Chart is one quantity against one parameter.
type Chart struct {
	// Title names the quantity, and Parameter the x axis.
	Title, Parameter string
	// Unit follows each number of the y axis. It starts with a space if it needs one.
	Unit string
	// Log makes the x axis logarithmic.
	Log   bool
	Lines []Line
	// Remarks say what is unknown. They take the place of a chart without measurements.
	Remarks []string
}

// Line is measured, or the thin line of a formula.
type Line struct {
	Name    string
	Formula bool
	// Segments are sorted by their parameter. Nothing connects one with the next.
	Segments [][]Point
}

// Point is a value of the parameter, and the quantity in the chart's unit.
type Point struct{ X, Y float64 }

// plotHeights are the heights at which the labels of the y axis are evenly spaced, the best first.
var plotHeights = []int{13, 9, 7, 5}

const (
	minWidth = 26 // of a chart that stands beside another one
	gap      = 2  // columns between those
	indent   = 2  // of the texts below a chart
)

// Draw draws charts at the top of a region, side by side if they fit, and returns their height. The first row has
// titles only.
func Draw(r cell.Region, charts []Chart) int {
	rows := slices.Min(plotHeights)
	if i := slices.IndexFunc(plotHeights, func(rows int) bool { return height(charts, r.W, rows) <= r.H }); i >= 0 {
		rows = plotHeights[i]
	}

	used := arrange(r, charts, rows)
	if used > r.H {
		r.Fill(0, r.H-1, r.W, 1, cell.Plain)
		r.Text(indent, r.H-1, "… the rest needs a larger terminal", cell.In(cell.Warn), r.W-indent)
	}
	return min(used, r.H)
}

// MinHeight returns the rows that charts need at some width.
func MinHeight(charts []Chart, width int) int { return height(charts, width, slices.Min(plotHeights)) }

// Canvas returns a picture of charts for scrolling text.
func Canvas(charts []Chart, width int) *cell.Canvas {
	rows := slices.Max(plotHeights)
	canvas := cell.New(width, height(charts, width, rows))
	arrange(canvas.All(), charts, rows)
	return canvas
}

func height(charts []Chart, width, plotRows int) int {
	return arrange(cell.Region{W: width}, charts, plotRows)
}

func arrange(r cell.Region, charts []Chart, plotRows int) (used int) {
	width := (r.W+gap)/max(len(charts), 1) - gap
	if width < minWidth {
		for _, c := range charts {
			used += c.draw(r.Sub(0, used, r.W, r.H-used), plotRows, nil)
		}
		return used
	}

	var shared *legend
	if len(charts) > 1 && !slices.ContainsFunc(charts, charts[0].hasOtherLines) {
		shared = &legend{}
	}
	for i, c := range charts {
		used = max(used, c.draw(r.Sub(i*(width+gap), 0, width, r.H), plotRows, shared))
	}
	if shared != nil {
		used += shared.drawInRows(r, used)
	}
	return used
}

// hasOtherLines reports whether the same marker stands for different lines in two charts.
func (c Chart) hasOtherLines(other Chart) bool {
	sameName := func(a, b Line) bool { return a.Name == b.Name }
	return !slices.EqualFunc(c.lines(false), other.lines(false), sameName)
}

// draw returns the rows that the chart needs, even if the region has fewer. If shared is not nil, the measured lines
// are added to it instead of the chart's own legend.
func (c Chart) draw(r cell.Region, plotRows int, shared *legend) int {
	r.Text(1, 0, " "+cell.Sanitize(c.Title)+" ", cell.In(cell.Title).With(cell.Bold), r.W-1)

	y := 1
	if len(c.points(false)) > 0 {
		y += c.plot(r.Sub(0, y, r.W, r.H-y), plotRows, shared)
	}

	for _, remark := range c.Remarks {
		for _, line := range wordwrap.Text(cell.Sanitize(remark), max(r.W-indent, 1)) {
			r.Text(indent, y, line, cell.In(cell.Warn), r.W-indent)
			y++
		}
	}
	return y
}

// lines returns all formulas, or all measured lines.
func (c Chart) lines(formulas bool) []Line {
	return slices.DeleteFunc(slices.Clone(c.Lines), func(l Line) bool { return l.Formula != formulas })
}

// points returns the points of all formulas, or those of all measured lines.
func (c Chart) points(ofFormulas bool) (all []Point) {
	for _, l := range c.lines(ofFormulas) {
		all = append(all, slices.Concat(l.Segments...)...)
	}
	return all
}

// Number formats a position on an axis, without the noise of floating point.
func Number(v float64) string { return strconv.FormatFloat(v, 'g', 6, 64) }
