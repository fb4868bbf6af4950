package overlay

import (
	"strings"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// code shows the lines that implement the lab's pattern.
type code struct {
	screen   *screen.Screen
	markdown string
	text     *pane.Guide
	width    int // for which text was wrapped
	scroll   pane.Scroll
}

// Code opens a Markdown text with code.
func Code(s *screen.Screen, markdown string) { s.Overlay = &code{screen: s, markdown: markdown} }

func (c *code) Update(msg tea.Msg) tea.Cmd {
	if !scroll(&c.scroll, msg, 1) {
		c.screen.Overlay = nil
	}
	return nil
}

func (c *code) Draw(r cell.Region) {
	const widest, margins = 104, 4
	box := c.screen.Window(r, widest, r.H, "the code", "↑↓: scroll   esc: close")
	if c.width != box.W { // a guide cuts long lines of code
		c.width = box.W
		c.text = pane.NewGuide(wrapCode(c.markdown, box.W-margins))
	}
	c.text.Draw(box, &c.scroll)
}

// wrapCode breaks the long lines in the fenced blocks of a Markdown text.
func wrapCode(markdown string, width int) string {
	var lines []string
	fenced := false
	for line := range strings.SplitSeq(markdown, "\n") {
		switch {
		case strings.HasPrefix(line, "```"):
			fenced = !fenced
		case fenced:
			line = strings.Join(pane.Wrap([]string{strings.ReplaceAll(line, "\t", "  ")}, width), "\n")
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n")
}
