package overlay

import (
	"strings"

	"charm.land/bubbles/v2/textinput"
	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
)

// question reads one answer in the bottom line.
type question struct {
	screen   *screen.Screen
	prompt   string
	input    textinput.Model
	answered func(string) tea.Cmd
}

// Ask lets the user type an answer. answered is called after enter, and not after esc.
func Ask(s *screen.Screen, prompt string, answered func(string) tea.Cmd) {
	s.Overlay = &question{s, prompt, screen.NewInput(""), answered}
}

func (q *question) Update(msg tea.Msg) (cmd tea.Cmd) {
	switch k, _ := msg.(tea.KeyPressMsg); {
	case keymap.Back.Matches(k):
		q.screen.Overlay = nil
	case keymap.Enter.Matches(k):
		q.screen.Overlay = nil
		return q.answered(strings.TrimSpace(q.input.Value()))
	default:
		q.input, cmd = q.input.Update(msg)
	}
	return cmd
}

func (q *question) Draw(cell.Region) {
	all := q.screen.Canvas().All()
	q.screen.DrawInput(all.Sub(0, all.H-1, all.W, 1), q.prompt, &q.input)
}
