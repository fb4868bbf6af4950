package screen

import (
	"github.com/charmbracelet/colorprofile"

	"github.com/ddsctl/ddsctl/lib/draw/theme"
)

// Look is the theme, and what it is chosen from.
type Look struct {
	Theme *theme.Theme

	options theme.Options
	colors  colorprofile.Profile
	auto    bool
}

// NewLook returns a look. If auto is set, the first background colour that the terminal reports decides about it.
func NewLook(o theme.Options, auto bool) Look {
	return Look{Theme: theme.New(o), options: o, auto: auto}
}

// Options returns what the theme was built from.
func (l *Look) Options() theme.Options { return l.options }

// SetColors adapts the theme to the colours that the terminal has.
func (l *Look) SetColors(colors colorprofile.Profile) {
	l.colors = colors
	l.Theme = theme.For(colors, l.options)
}

// SetBackground adapts an automatic theme to the terminal's background.
func (l *Look) SetBackground(light bool) {
	if l.auto {
		l.auto, l.options.Light = false, light
		l.SetColors(l.colors)
	}
}

// Choose sets the theme by its name: dark, light or none.
func (l *Look) Choose(name string) {
	l.auto, l.options.NoColor, l.options.Light = false, name == "none", name == "light"
	l.SetColors(l.colors)
}
