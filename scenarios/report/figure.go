package report

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/ddsctl/ddsctl/lib/draw/axis"
	"github.com/ddsctl/ddsctl/lib/draw/vector"
	"github.com/ddsctl/ddsctl/scenarios/curve"
	"github.com/ddsctl/ddsctl/scenarios/figure"
)

// figureChart draws measured values as connected dots, and formulas as thin dashed lines, over the parameter.
func figureChart(f figure.Figure) *vector.Scene {
	write := unitOf(f.Dimension)
	low, high, most := math.Inf(1), math.Inf(-1), 0.0
	var measured []float64 // values of the parameter
	for _, l := range f.Lines {
		for _, p := range l.Points {
			low, high, most = min(low, p.X), max(high, p.X), max(most, p.Y)
			if l.Formula == "" {
				measured = append(measured, p.X)
			}
		}
	}
	if most <= 0 {
		most = 1
	}
	distance := axis.Step(most, 4)
	var names []string
	for _, l := range f.Lines {
		names = append(names, cmp.Or(l.Name, l.Value, l.Formula))
	}
	frame := &frame{most: math.Ceil(most/distance) * distance}
	frame.open(f.Title, names)
	s := frame.scene
	s.Bold(vector.Point{X: 0, Y: 14}, f.Title, 13, vector.Ink, vector.Start)
	frame.values(write)
	if len(measured) == 0 {
		const text = "unknown: nothing was measured"
		s.Text(vector.Point{X: chartWidth / 2, Y: chartHeight / 2}, text, 12, vector.Faint, vector.Middle)
		return s
	}
	x := across(f.Scale, low, high)
	slices.Sort(measured)
	last := math.Inf(-1)
	for _, v := range slices.Compact(measured) {
		at := x(v)
		s.Line([]vector.Point{{X: at, Y: frame.top()}, {X: at, Y: frame.bottom()}}, vector.Style{Stroke: vector.Grid, Width: 1})
		if at-last > 22 { // labels must not overlap
			s.Text(vector.Point{X: at, Y: s.Height - 8}, fmt.Sprintf("%.6g", v), 10.5, vector.Faint, vector.Middle)
			last = at
		}
	}
	addLine(s, f.Parameter, vector.Faint)
	for _, remark := range curve.Remarks(f) {
		addLine(s, remark, vector.Unsure)
	}

	var colors []vector.Color
	place := func(p figure.Point) vector.Point { return vector.Point{X: x(p.X), Y: frame.y(p.Y)} }
	for i, l := range f.Lines {
		colors = append(colors, vector.Series(i))
		drawLine(s, l, vector.Series(i), place)
	}
	for i, l := range f.Lines {
		if l.Formula != "" {
			continue
		}

		side := max(10-3*float64(i), 4) // the dot of an earlier line stays visible behind it
		for _, p := range l.Points {
			at := place(p)
			s.Box(at.X-side/2, at.Y-side/2, side, side, vector.Style{Fill: vector.Series(i), Round: side / 2},
				fmt.Sprintf("%s: %s at %.6g %s", l.Name, write(p.Y), p.X, f.Parameter))
		}
	}
	frame.legend(names, colors)
	return s
}

// drawLine draws the strokes of a measured line, or the thin line of a formula.
func drawLine(s *vector.Scene, l figure.Drawn, color vector.Color, place func(figure.Point) vector.Point) {
	style := vector.Style{Stroke: color, Width: 2}
	if l.Formula != "" {
		style.Width, style.Dashed = 1, true
	}

	for _, segment := range curve.Segments(l) {
		var points []vector.Point
		for _, p := range segment {
			points = append(points, place(p))
		}
		s.Line(points, style)
	}
}

// addLine adds a line of text to the bottom of a chart.
func addLine(s *vector.Scene, text string, color vector.Color) {
	const lineHeight = 15
	s.Height += lineHeight
	s.Text(vector.Point{X: (leftMargin + chartWidth) / 2, Y: s.Height - 8}, text, 10.5, color, vector.Middle)
}

// across returns a function that maps values of the parameter to positions from left to right.
func across(scale string, low, high float64) func(float64) float64 {
	const inner = 12.0 // keeps a dot at the edge visible
	width := chartWidth - leftMargin - rightMargin - 2*inner
	return func(v float64) float64 {
		part := 0.5
		switch {
		case high <= low:
		case scale == figure.Log:
			part = math.Log(v/low) / math.Log(high/low)
		default:
			part = (v - low) / (high - low)
		}
		return leftMargin + inner + part*width
	}
}
