package console

import (
	"os"
	"strings"

	"github.com/charmbracelet/colorprofile"

	"github.com/ddsctl/ddsctl/internal/draw/sequence"
	"github.com/ddsctl/ddsctl/internal/draw/theme"
)

// Diagram returns a sequence diagram as text. It is narrower than width if the terminal is.
func (c *Console) Diagram(d sequence.Diagram, width int, color bool) string {
	look := c.Theme(theme.Options{Light: color && c.LightBackground(), NoColor: !color, ASCII: c.ASCII()})
	look.Palette.Plain = !color
	if _, ok := Terminal(c.Stdout); ok {
		width = min(width, c.Width(c.Stdout))
	}
	return c.FitColors(strings.TrimRight(d.Canvas(width).Encode(&look.Palette), "\n"))
}

// Theme returns a theme in the colours that the terminal on standard output has.
func (c *Console) Theme(o theme.Options) *theme.Theme {
	if _, ok := Terminal(c.Stdout); !ok {
		return theme.New(o)
	}
	return theme.For(colorprofile.Detect(c.Stdout, os.Environ()), o)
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
