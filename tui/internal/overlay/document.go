package overlay

import (
	"strings"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/wordwrap"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// document shows a Markdown text, whose code is never cut.
type document struct {
	screen   *screen.Screen
	title    string
	keys     string // the help in its frame
	markdown string
	text     *pane.Guide
	width    int // for which text was wrapped
	scroll   pane.Scroll
}

const scrollKeys = "↑↓: scroll   esc: close"

// Markdown opens a text, which may contain code.
func Markdown(s *screen.Screen, title, markdown string) {
	s.Overlay = &document{screen: s, title: title, keys: scrollKeys, markdown: markdown}
}

func (d *document) Update(msg tea.Msg) tea.Cmd {
	if !scroll(&d.scroll, msg, 1) {
		d.screen.Overlay = nil
	}
	return nil
}

func (d *document) Draw(r cell.Region) {
	const widest, margins = 104, 4
	box := d.screen.Window(r, widest, r.H, d.title, d.keys)
	if d.width != box.W { // a guide cuts long lines of code
		d.width = box.W
		d.text = pane.NewGuide(wrapCode(d.markdown, box.W-margins))
	}
	d.text.Draw(box, &d.scroll)
}

// wrapCode breaks the long lines in the fenced blocks of a Markdown text. In a diff, each part keeps the line's sign.
func wrapCode(markdown string, width int) string {
	var lines []string
	fence, isDiff := "", false // of the open block
	for line := range strings.SplitSeq(markdown, "\n") {
		inBlock := fence != ""
		switch language := strings.TrimLeft(line, "`"); {
		case !inBlock && strings.HasPrefix(line, "```"):
			fence, isDiff = strings.TrimSuffix(line, language), strings.HasPrefix(language, "diff")
		case inBlock && strings.HasPrefix(line, fence):
			fence, inBlock = "", false
		}
		if !inBlock {
			lines = append(lines, line)
			continue
		}

		sign := ""
		if isDiff && (strings.HasPrefix(line, "+") || strings.HasPrefix(line, "-")) {
			sign, line = line[:1], line[1:]
		}
		for _, part := range wordwrap.Indented([]string{strings.ReplaceAll(line, "\t", "  ")}, width-len(sign)) {
			lines = append(lines, sign+part)
		}
	}
	return strings.Join(lines, "\n")
}
