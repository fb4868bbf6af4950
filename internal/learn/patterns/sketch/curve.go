package sketch

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/chart"
)

// Curve is a figure of several designs over the range of one parameter.
type Curve struct {
	Title string
	// Condition is what the result depends on, or "".
	Condition string
	// Parameter names the horizontal axis, and Unit follows each number on the vertical one.
	Parameter, Unit string
	LogScale        bool
	// Designs are the measured lines. The first of several is the control.
	Designs []Line
	// Neutral means that no design is that of a pattern, so none gets its colour.
	Neutral bool
	// Formulas are what theory predicts.
	Formulas []Line
	// Width is the width of the SVG in pixels. Zero means that it fits a phone.
	Width int
}

// Line is a named series of points.
type Line struct {
	Name string
	// Segments are not connected to each other, because a measurement is missing between them.
	Segments [][]Point
}

// Point is a value at one setting of the parameter.
type Point struct {
	X float64
	Y Value
}

// CurveOf returns the drawing of a chart.
func CurveOf(c chart.Chart) Curve {
	drawing := Curve{Title: c.Title, Parameter: c.Parameter, Unit: c.Unit, LogScale: c.Log}
	for _, l := range c.Lines {
		line := Line{Name: l.Name}
		for _, segment := range l.Segments {
			var points []Point
			for _, p := range segment {
				points = append(points, Point{X: p.X, Y: Value{Number: p.Y, Text: rounded(p.Y) + c.Unit}})
			}
			line.Segments = append(line.Segments, points)
		}

		if l.Formula {
			drawing.Formulas = append(drawing.Formulas, line)
		} else {
			drawing.Designs = append(drawing.Designs, line)
		}
	}
	return drawing
}

// rounded returns a whole number, or one with a decimal if it is below ten.
func rounded(number float64) string {
	if number < 10 {
		return strconv.FormatFloat(math.Round(number*10)/10, 'f', -1, 64)
	}
	return strconv.FormatFloat(number, 'f', 0, 64)
}

func (l Line) points() []Point { return slices.Concat(l.Segments...) }

// At returns the line's value at a setting of the parameter.
func (l Line) At(setting float64) (value Value, found bool) {
	for _, p := range l.points() {
		if p.X == setting {
			return p.Y, true
		}
	}
	return value, false
}

// Describe returns the measured numbers in words, for readers who cannot see them.
func (c Curve) Describe() string {
	sentences := []string{fmt.Sprintf("%s. The x axis shows %s.", c.Title, c.Parameter)}
	for _, line := range c.Designs {
		var values []string
		for _, p := range line.points() {
			values = append(values, fmt.Sprintf("%s at %g", p.Y.Text, p.X))
		}
		sentences = append(sentences, fmt.Sprintf("The line '%s' has %s.", line.Name, strings.Join(values, ", ")))
	}
	return strings.Join(sentences, " ")
}
