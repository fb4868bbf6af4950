package sketch

import (
	"cmp"
	"errors"
	"fmt"
	"image"
	"math"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/axis"
	"github.com/ddsctl/ddsctl/lib/draw/svg"
)

// The sizes of a chart, in pixels.
const (
	plotHeight = 160
	// plotInset keeps the first and the last point inside the plot.
	plotInset  = 10
	axisHeight = 40
	keyHeight  = 16
)

const curveStyle = `
.first { color: var(--dim) } .second { color: var(--blue) } .third { color: var(--red) }
.neutral { color: var(--ink) }
.curve { fill: none; stroke: currentColor; stroke-width: 2; stroke-linejoin: round } .dot { fill: currentColor }
.formula { fill: none; stroke: var(--ink); stroke-width: 0.8; stroke-dasharray: 3 2 }
.label { fill: currentColor; stroke: var(--paper); stroke-width: 3; paint-order: stroke }
`

// SVG returns the chart of all designs. It fails if a text is too wide, or if there is no room for the name of a line.
func (c Curve) SVG() (string, error) {
	top := int(heightOfHeading(c.Condition)) + margin
	height := top + plotHeight + axisHeight + keyHeight*min(len(c.Formulas), 1)
	on := newCard(c.Describe(), float64(c.width()), float64(height))
	on.svg.Style(curveStyle)
	on.heading(c.Title, c.Condition)

	p, err := c.plot(top)
	if err != nil {
		return "", err
	}
	c.drawAxes(on, p)

	for _, line := range c.Formulas {
		on.path("formula", p.path(line))
	}
	for i, line := range c.Designs {
		on.line(p, line, c.colourOf(i))
	}
	c.drawNames(on, p)
	return on.svg.String(), on.err
}

func (c Curve) width() int { return cmp.Or(c.Width, width) }

// colourOf returns the class of a design: grey for the control, and blue for the pattern, as in the bars.
func (c Curve) colourOf(design int) string {
	switch {
	case c.Neutral && design > 0:
		return "neutral"
	case len(c.Designs) == 1, design == 1:
		return "second"
	case design == 0:
		return "first"
	}
	return "third"
}

// plot maps values to whole pixels. Its vertical axis starts at zero.
type plot struct {
	area     image.Rectangle
	settings []float64 // the measured values of the parameter, in order
	logScale bool
	ticks    []float64 // of the vertical axis
}

func (c Curve) plot(top int) (plot, error) {
	p, highest := plot{logScale: c.LogScale}, 0.0
	for i, line := range slices.Concat(c.Designs, c.Formulas) {
		for _, point := range line.points() {
			highest = max(highest, point.Y.Number)
			if i < len(c.Designs) {
				p.settings = append(p.settings, point.X)
			}
		}
	}
	slices.Sort(p.settings)
	if p.settings = slices.Compact(p.settings); len(p.settings) < 2 {
		return p, fmt.Errorf("%q has fewer than two measured points", c.Title)
	}

	p.ticks = ticksUpTo(highest)
	left := margin + int(textWidth(c.tickText(p.highest()), noteSize)) + 4
	p.area = image.Rect(left, top, c.width()-margin, top+plotHeight)
	return p, nil
}

// ticksUpTo returns round numbers from zero to above a value.
func ticksUpTo(highest float64) []float64 {
	const maxSteps, headroom = 5, 1.05
	if highest <= 0 {
		return []float64{0, 1}
	}

	top := highest * headroom
	step := axis.Step(top, maxSteps)
	return axis.Ticks(math.Ceil(top/step)*step, step)
}

func (c Curve) tickText(value float64) string { return fmt.Sprintf("%.6g%s", value, c.Unit) }

func (p plot) highest() float64 { return p.ticks[len(p.ticks)-1] }

func (p plot) at(x, y float64) image.Point {
	first, last := p.settings[0], p.settings[len(p.settings)-1]
	if p.logScale {
		x, first, last = math.Log(x), math.Log(first), math.Log(last)
	}

	right := math.Round((x - first) / (last - first) * float64(p.area.Dx()-2*plotInset))
	up := math.Round(y / p.highest() * plotHeight)
	return image.Pt(p.area.Min.X+plotInset+int(right), p.area.Max.Y-int(up))
}

func (p plot) path(line Line) svg.Attr {
	var path strings.Builder
	for _, segment := range line.Segments {
		command := 'M'
		for _, point := range segment {
			at := p.at(point.X, point.Y.Number)
			fmt.Fprintf(&path, "%c%d %d", command, at.X, at.Y)
			command = 'L'
		}
	}
	return svg.Set("d", path.String())
}

func (c Curve) drawAxes(on *card, p plot) {
	for _, tick := range p.ticks {
		y := p.at(p.settings[0], tick).Y
		on.path("rule", svg.Path("M%d %dh%d", p.area.Min.X, y, p.area.Dx()))
		on.text("end dim", float64(p.area.Min.X-4), float64(y+4), noteSize, c.tickText(tick))
	}

	const minGap = 4
	bottom, taken := float64(p.area.Max.Y), 0.0
	for _, setting := range p.settings {
		text, x := fmt.Sprintf("%g", setting), float64(p.at(setting, 0).X)
		if half := textWidth(text, noteSize) / 2; x-half >= taken {
			on.text("middle dim", x, bottom+17, noteSize, text)
			taken = x + half + minGap
		}
	}

	parameter := c.Parameter
	if c.LogScale {
		parameter += " (logarithmic)"
	}
	on.text("middle", float64(p.area.Min.X+p.area.Dx()/2), bottom+32, textSize, parameter)
	if len(c.Formulas) > 0 {
		on.path("formula", svg.Path("M%g %gh18", margin, bottom+axisHeight+3))
		on.text("dim", margin+24, bottom+axisHeight+7, noteSize, c.formulaKey())
	}
}

func (c Curve) formulaKey() string {
	var names []string
	for _, line := range c.Formulas {
		names = append(names, line.Name)
	}
	return strings.Join(names, "; ")
}

// line draws a design. The control's points are larger, so that they stay visible behind those of another design.
func (c *card) line(p plot, line Line, colour string) {
	radius := 2.5
	if colour == "first" {
		radius = 4
	}

	c.path("curve "+colour, p.path(line))
	for _, point := range line.points() {
		at := p.at(point.X, point.Y.Number)
		c.svg.Shape("circle", svg.Class("dot "+colour), svg.Num("cx", at.X), svg.Num("cy", at.Y), svg.Num("r", radius))
	}
}

// drawNames writes the name of each design beside its line.
func (c Curve) drawNames(on *card, p plot) {
	var formulas []image.Point
	for _, line := range c.Formulas {
		formulas = append(formulas, p.trace(line)...)
	}

	var names []image.Rectangle
	for i, line := range c.Designs {
		spot := placement{area: p.area, own: p.trace(line), formulas: formulas, names: names}
		for _, other := range slices.Concat(c.Designs[:i], c.Designs[i+1:]) {
			spot.others = append(spot.others, p.trace(other)...)
		}

		name, found := spot.place(line.Name)
		if !found {
			on.err = errors.Join(on.err, fmt.Errorf("%q has no room for the name %q: shorten it", c.Title, line.Name))
		}
		names = append(names, name.box)

		centre, baseline := float64(name.box.Min.X+name.box.Dx()/2), float64(name.box.Min.Y-2)
		for _, text := range name.lines {
			baseline += textSize
			on.text("middle bold label "+c.colourOf(i), centre, baseline, textSize, text)
		}
	}
}

// trace returns pixels along a line, close enough to each other that no text fits between them.
func (p plot) trace(line Line) (pixels []image.Point) {
	for _, segment := range line.Segments {
		for i, point := range segment {
			before := segment[max(i-1, 0)]
			from, to := p.at(before.X, before.Y.Number), p.at(point.X, point.Y.Number)
			way := to.Sub(from)

			steps := max(way.X, way.Y, -way.Y)/3 + 1
			for step := range steps {
				pixels = append(pixels, from.Add(way.Mul(step+1).Div(steps)))
			}
		}
	}
	return pixels
}
