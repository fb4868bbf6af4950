package overlay

import (
	"strings"

	"charm.land/bubbles/v2/textinput"
	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
)

// filter changes a text while the user types.
type filter struct {
	screen *screen.Screen
	input  textinput.Model
	text   *string
}

// Filter lets the user type a page's filter in the bottom line.
func Filter(s *screen.Screen, text *string) { s.Overlay = &filter{s, screen.NewInput(*text), text} }

func (f *filter) Update(msg tea.Msg) (cmd tea.Cmd) {
	switch k, _ := msg.(tea.KeyPressMsg); {
	case keymap.Back.Matches(k):
		*f.text, f.screen.Overlay = "", nil
	case keymap.Enter.Matches(k):
		f.screen.Overlay = nil
	default:
		f.input, cmd = f.input.Update(msg)
		*f.text = strings.TrimSpace(f.input.Value())
	}
	return cmd
}

func (f *filter) Draw(cell.Region) {
	all := f.screen.Canvas().All()
	f.screen.DrawInput(all.Sub(0, all.H-1, all.W, 1), "/", &f.input)
}
