package screen

import (
	"strings"

	"charm.land/bubbles/v2/textinput"
	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// NewInput returns a line for the user to type in.
func NewInput(value string) textinput.Model {
	input := textinput.New()
	input.Prompt = ""
	input.SetVirtualCursor(false) // the terminal's own cursor is used, which blinks by itself
	input.SetValue(value)
	input.CursorEnd()
	_ = input.Focus()
	return input
}

// DrawInput draws an input line and moves the terminal's cursor there.
func (s *Screen) DrawInput(r cell.Region, prompt string, input *textinput.Model) {
	r.Fill(0, 0, r.W, 1, cell.Banner)
	x := r.Text(0, 0, prompt, cell.In(cell.Accent).With(cell.Bold).On(cell.Banner), r.W)

	value, at := []rune(input.Value()), input.Position()
	room := r.W - x - 1
	from := 0
	if at > room {
		from = at - room
	}
	from = min(from, len(value))
	r.Text(x, 0, string(value[from:]), cell.In(cell.Title).On(cell.Banner), max(room, 0))

	place := r.Place()
	x += cell.Width(string(value[from:min(at, len(value))]))
	s.frame.cursor = tea.NewCursor(place.X+min(x, max(r.W-1, 0)), place.Y)
}

// Fuzzy reports whether the text contains each of the typed words.
func Fuzzy(typed, text string) bool {
	text = strings.ToLower(text)
	for word := range strings.FieldsSeq(strings.ToLower(typed)) {
		if !strings.Contains(text, word) {
			return false
		}
	}
	return true
}
