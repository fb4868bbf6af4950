package pane

import (
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/markdown"
)

// Guide is a Markdown text, formatted for a width.
type Guide struct {
	// Marks is set if one of the visible commands is marked, so that the user can run it.
	Marks  bool
	text   string
	width  int
	lines  []markdown.Line
	marked int // line of the marked command, or -1
}

// NewGuide returns a guide with the given text.
func NewGuide(markdown string) *Guide { return &Guide{text: markdown} }

// Draw draws the guide. It formats the text again if the width has changed.
func (g *Guide) Draw(r cell.Region, scroll *Scroll) {
	if g == nil || strings.TrimSpace(g.text) == "" {
		r.Text(1, 0, "this lab has no guide", cell.In(cell.Dim), r.W-2)
		return
	}
	if width := min(r.W-2, maxTextWidth); g.lines == nil || g.width != width {
		g.width, g.lines = width, markdown.Set(g.text, width)
	}
	first := scroll.fromStart(len(g.lines), r.H)
	g.mark(first, r.H)
	for y := 0; y < r.H && first+y < len(g.lines); y++ {
		if first+y == g.marked {
			r.Fill(0, y, r.W-1, 1, cell.Chosen)
			r.Set(0, y, '▸', cell.In(cell.Focus).On(cell.Chosen))
			r.Text(3, y, prompt+g.Command(), cell.In(cell.Title).On(cell.Chosen), r.W-4)
			continue
		}
		g.lines[first+y].Draw(r.Sub(1, y, r.W-2, 1), 0, 0)
	}
	bar(r, first, len(g.lines))
}

// prompt is the beginning of a command in a guide.
const prompt = "$ "

// command returns the command in a line, or "" if it has none.
func (g *Guide) command(line int) string {
	if !g.Marks || line < 0 || line >= len(g.lines) || len(g.lines[line]) != 1 {
		return ""
	}
	command, _ := strings.CutPrefix(g.lines[line][0].Text, "  "+prompt)
	if command == g.lines[line][0].Text {
		return ""
	}
	return command
}

// Command returns the marked command, or "" if no command is visible.
func (g *Guide) Command() string { return g.command(g.marked) }

// mark marks the first visible command if the marked one is not visible.
func (g *Guide) mark(first, height int) {
	if g.Command() != "" && g.marked >= first && g.marked < first+height {
		return
	}
	for g.marked = first; g.marked < first+height; g.marked++ {
		if g.Command() != "" {
			return
		}
	}
	g.marked = -1
}

// Next marks the next command, or the previous one if by is -1, and scrolls to it.
func (g *Guide) Next(by int, scroll *Scroll) {
	from := g.marked
	if from < 0 {
		from = scroll.Back
	}
	for line := from + by; line >= 0 && line < len(g.lines); line += by {
		if g.command(line) != "" {
			g.marked = line
			scroll.reveal(line, max(scroll.height, 1))
			return
		}
	}
}

// maxTextWidth is the maximum width of text, because longer lines are hard to read.
const maxTextWidth = 100
