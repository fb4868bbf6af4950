package console

import (
	"os"
	"strings"

	"github.com/charmbracelet/colorprofile"

	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/chart"
	"github.com/ddsctl/ddsctl/lib/draw/sequence"
	"github.com/ddsctl/ddsctl/lib/draw/theme"
)

// Chart returns a chart as text.
func (c *Console) Chart(drawn chart.Chart) string {
	const maxWidth = 100

	color := c.Color(c.Stdout)
	return c.Encode(chart.Canvas([]chart.Chart{drawn}, min(c.Width(c.Stdout), maxWidth)), c.look(color), color)
}

// Diagram returns a sequence diagram as text. It is narrower than width if the terminal is.
func (c *Console) Diagram(d sequence.Diagram, width int, color bool) string {
	if _, ok := Terminal(c.Stdout); ok {
		width = min(width, c.Width(c.Stdout))
	}
	return strings.TrimRight(c.Encode(d.Canvas(width), c.look(color), color), "\n")
}

// Table returns an experiment's table as text for standard output.
func (c *Console) Table(table card.Table) string {
	const maxWidth = 100 // longer bars are harder to compare

	var text strings.Builder
	color := c.Color(c.Stdout)
	for _, line := range table.Lines(min(c.Width(c.Stdout), maxWidth)) {
		width := 0
		for _, span := range line {
			width += cell.Width(cell.Sanitize(span.Text))
		}

		canvas, x := cell.New(width, 1), 0
		for _, span := range line {
			words := cell.Sanitize(span.Text)
			canvas.All().Text(x, 0, words, cell.In(span.Ink).With(span.Attr), width-x)
			x += cell.Width(words)
		}
		text.WriteString(strings.TrimRight(c.Encode(canvas, c.look(color), color), " \n") + "\n")
	}
	return strings.TrimSuffix(text.String(), "\n")
}

// look returns the theme for text on standard output. It does not ask the terminal for its background: the reply comes
// among the keys, so reading it would take those that are meant for the shell, and would stop a background job.
func (c *Console) look(color bool) theme.Options {
	return theme.Options{Neutral: true, NoColor: !color, ASCII: c.ASCII()}
}

// Encode returns a canvas as text, in the colours that the terminal on standard output has, or without any.
func (c *Console) Encode(canvas *cell.Canvas, o theme.Options, color bool) string {
	look := theme.New(o)
	if terminal, ok := Terminal(c.Stdout); ok {
		look = theme.For(colorprofile.Detect(terminal, os.Environ()), o)
	}
	look.Palette.Plain = !color
	return c.FitColors(canvas.Encode(&look.Palette))
}

// FitColors replaces the colours of a text with the nearest ones that the terminal on standard output has.
func (c *Console) FitColors(text string) string {
	terminal, ok := Terminal(c.Stdout)
	if !ok {
		return text
	}
	var fitted strings.Builder
	w := colorprofile.Writer{Forward: &fitted, Profile: colorprofile.Detect(terminal, os.Environ())}
	_, _ = w.WriteString(text) // a Builder does not fail
	return fitted.String()
}
