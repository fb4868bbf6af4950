package output

import (
	"io"
	"strings"

	"charm.land/lipgloss/v2"
	"github.com/charmbracelet/x/ansi"
)

// Rows is the content of a table.
type Rows struct {
	Header []string
	Cells  [][]string // may contain colours
	// Width is the maximum width in columns; 0 means no limit. If the table is too wide, the texts in its widest
	// columns are shortened. The first column has the names that users type, so it stays whole if others follow.
	Width int
	Color bool
	ASCII bool
}

const (
	between        = 3 // spaces between columns
	minColumnWidth = 6 // minimum width of a shortened column
)

func (t Rows) write(w io.Writer) error {
	widths := t.widths()
	var b strings.Builder
	t.row(&b, t.Header, widths, lipgloss.NewStyle().Faint(true))
	for _, cells := range t.Cells {
		t.row(&b, cells, widths, lipgloss.NewStyle())
	}
	_, err := io.WriteString(w, b.String())
	return err
}

func (t Rows) widths() []int {
	widths := make([]int, len(t.Header))
	for _, row := range append([][]string{t.Header}, t.Cells...) {
		for i := range min(len(row), len(widths)) {
			widths[i] = max(widths[i], cellWidth(shown(row[i])))
		}
	}
	if t.Width <= 0 {
		return widths
	}
	total := between * (len(widths) - 1)
	for _, n := range widths {
		total += n
	}
	for ; total > t.Width; total-- {
		widest := min(1, len(widths)-1)
		for i := widest; i < len(widths); i++ {
			if widths[i] >= widths[widest] {
				widest = i
			}
		}
		if widths[widest] <= minColumnWidth {
			break
		}
		widths[widest]--
	}
	return widths
}

// cellWidth is ansi.StringWidth, with a shortcut for printable ASCII.
func cellWidth(cell string) int {
	for i := range len(cell) {
		if cell[i] < ' ' || cell[i] > '~' {
			return ansi.StringWidth(cell)
		}
	}
	return len(cell)
}

// shown returns the text of a cell on one line, without control characters.
func shown(cell string) string { return Tame(strings.ReplaceAll(cell, "\n", " ")) }

func (t Rows) row(b *strings.Builder, cells []string, widths []int, style lipgloss.Style) {
	tail := "…"
	if t.ASCII {
		tail = "~"
	}
	var line strings.Builder
	for i, width := range widths {
		cell := ""
		if i < len(cells) {
			cell = shown(cells[i])
		}
		if cellWidth(cell) > width {
			cell = ansi.Truncate(cell, width, tail)
		}
		line.WriteString(cell)
		if i < len(widths)-1 {
			line.WriteString(strings.Repeat(" ", width-cellWidth(cell)+between))
		}
	}
	text := strings.TrimRight(line.String(), " ")
	if t.Color {
		text = style.Render(text)
	}
	b.WriteString(text + "\n")
}
