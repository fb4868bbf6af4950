package timeline

import (
	"math"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
)

const (
	// tallestChart is the number of lines beyond which a chart gains nothing.
	tallestChart = 8
	// ScaleWidth is the number of columns for the top of a chart's scale, next to its name.
	ScaleWidth = 7
	// Quiet is the colour of an area that shows no trouble.
	Quiet = cell.Under
)

// Layer is one area of a chart.
type Layer struct {
	Values []float64
	// Ink returns the colour for one of the values.
	Ink func(i int) cell.Ink
}

// solid returns a layer with one colour.
func solid(values []float64, ink cell.Ink) Layer {
	return Layer{values, func(int) cell.Ink { return ink }}
}

// Figure is a current value in words.
type Figure struct {
	Text string
	Ink  cell.Ink
	// Short replaces a Text that does not fit. It may be "".
	Short string
	// Aside follows the text, in a quiet colour.
	Aside string
	// Area is the colour of the layer that the figure explains, or Plain.
	Area cell.Ink
}

// Chart is a row with areas that are stacked on each other.
type Chart struct {
	Name  string
	Times []time.Time
	// Layers are in the order from the bottom to the top. Where the first one is NaN, nothing was measured.
	Layers []Layer
	// Top is the top of the scale. Higher columns are marked as clipped.
	Top    float64
	Format func(float64) string
	// Limit is drawn as a line, unless it is 0.
	Limit float64
	// Now has the current values, the most important one first.
	Now []Figure

	// Control is the same figure in the trial of an experiment's control. It is drawn as a dotted line, and stands for
	// all layers but the top one if there are several.
	Control Series
}

// Brief formats a value without a word as its unit, which would only be repeated.
func Brief(value float64, unit string) string {
	if slices.Contains([]string{"/s", "s", "B", "B/s", "%"}, unit) {
		return numfmt.WithUnit(value, unit)
	}
	if strings.HasSuffix(unit, "/s") {
		return numfmt.Rate(value)
	}
	return numfmt.ExactCount(value)
}

// Draw draws the chart with its name, its scale and its current values.
func (c Chart) Draw(r cell.Region, g Grid) {
	field := g.Field(r)
	columns, control := c.columns(g), g.controlColumns(c.Control)
	for x, col := range columns {
		c.drawColumn(field, x, col)
		if g.NoColor && (field.H > 1 || len(c.Layers) > 1) {
			c.drawPatterns(field, x, col)
		}
	}
	if c.Limit > 0 && !c.drawLimit(field, columns) {
		c.Now = c.withLimit(r.H)
	}
	c.drawClipped(field, columns)
	for x, value := range control {
		c.drawControl(field, x, value, columns[x], g.Control)
	}

	c.drawScale(r, g, g.Name(r, c.Name))
	drawFigures(g.Value(r), c.Now)
}

// withLimit adds the limit to the current values, unless they have it.
func (c Chart) withLimit(lines int) []Figure {
	now := slices.Clone(c.Now)
	switch {
	case len(now) == 0 || now[0].Aside != "":
	case len(now) < lines:
		now = append(now, Figure{Text: c.limitText(), Ink: cell.Dim})
	default:
		now[0].Aside = ", " + c.limitText()
	}
	return now
}

// drawScale writes the ends of the scale at the left of the axis, as far as the name leaves room.
func (c Chart) drawScale(r cell.Region, g Grid, nameWidth int) {
	if c.Top <= 0 || r.H < 2 {
		return
	}
	if top := c.Format(c.Top); nameWidth+cell.Width(top)+2 <= g.Left {
		r.Right(g.Left-1, 0, top, cell.In(cell.Dim), g.Left)
		if r.H > 2 {
			r.Right(g.Left-1, r.H-1, "0", cell.In(cell.Dim), 1)
		}
	}
}

func drawFigures(r cell.Region, figures []Figure) {
	for y, f := range figures[:min(len(figures), max(r.H, 0))] {
		x, style := 0, cell.In(f.Ink)
		if cell.Width(f.Text) > r.W && f.Short != "" {
			f.Text = f.Short
		}
		if f.Area != cell.Plain && cell.Width(f.Text)+2 <= r.W {
			r.Set(0, y, pattern(f.Area), cell.In(f.Area).With(cell.Bar))
			x = 2
		}
		if f.Ink == cell.Bad || f.Ink == cell.Warn {
			style = style.With(cell.Bold)
		}

		x += r.Text(x, y, f.Text, style, r.W-x)
		if cell.Width(f.Aside) <= r.W-x {
			r.Text(x, y, f.Aside, cell.In(cell.Dim), r.W-x)
		}
	}
}

// part is the piece of a layer in one column.
type part struct {
	value float64
	ink   cell.Ink
}

// column is what a chart shows at one place of the axis.
type column struct {
	parts []part // none if nothing was measured
	// watched is set if there is a Snapshot for its time.
	watched bool
}

func (col column) total() (sum float64) {
	for _, p := range col.parts {
		sum += p.value
	}
	return sum
}

// columns returns the highest measurement of each column, so that a short peak stays visible. A stack has their mean.
func (c Chart) columns(g Grid) []column {
	columns, counts := make([]column, g.Width), make([]float64, g.Width)
	parts, layers := make([]part, g.Width*len(c.Layers)), len(c.Layers)
	g.Each(c.Times, func(i, x int) {
		col := &columns[x]
		col.watched = true
		if math.IsNaN(c.Layers[0].Values[i]) {
			return
		}

		col.parts = parts[x*layers:][:layers]
		counts[x]++
		for n, l := range c.Layers {
			p, value := &col.parts[n], max(l.Values[i], 0)
			if layers > 1 {
				*p = part{p.value + (value-p.value)/counts[x], l.Ink(i)}
			} else if value >= p.value {
				*p = part{value, l.Ink(i)}
			}
		}
	})
	return columns
}
