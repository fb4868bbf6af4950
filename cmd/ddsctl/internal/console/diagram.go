package console

import (
	"os"
	"strings"

	"github.com/charmbracelet/colorprofile"

	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/internal/draw/sequence"
	"github.com/ddsctl/ddsctl/internal/draw/theme"
)

// Diagram returns a sequence diagram as text. It is narrower than width if the terminal is.
func (c *Console) Diagram(d sequence.Diagram, width int, color bool) string {
	if _, ok := Terminal(c.Stdout); ok {
		width = min(width, c.Width(c.Stdout))
	}
	return strings.TrimRight(c.Encode(d.Canvas(width), c.look(color), color), "\n")
}

// look returns the theme for text on standard output.
func (c *Console) look(color bool) theme.Options {
	return theme.Options{Light: color && c.LightBackground(), NoColor: !color, ASCII: c.ASCII()}
}

// Encode returns a canvas as text, in the colours that the terminal on standard output has, or without any.
func (c *Console) Encode(canvas *cell.Canvas, o theme.Options, color bool) string {
	look := theme.New(o)
	if _, ok := Terminal(c.Stdout); ok {
		look = theme.For(colorprofile.Detect(c.Stdout, os.Environ()), o)
	}
	look.Palette.Plain = !color
	return c.FitColors(canvas.Encode(&look.Palette))
}

// FitColors replaces the colours of a text with the nearest ones that the terminal on standard output has.
func (c *Console) FitColors(text string) string {
	if _, ok := Terminal(c.Stdout); !ok {
		return text
	}
	var fitted strings.Builder
	w := colorprofile.Writer{Forward: &fitted, Profile: colorprofile.Detect(c.Stdout, os.Environ())}
	_, _ = w.WriteString(text) // a Builder does not fail
	return fitted.String()
}
