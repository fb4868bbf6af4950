package pane

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/wordwrap"
)

// gap separates the columns of a table that a command has printed.
const gap = "  "

// fitOutput fits the output of commands into a width. A table that is too wide keeps its columns, and the text in the
// widest ones is wrapped. A command is left as it is, and other lines are wrapped as a whole.
func fitOutput(lines []string, width int) []string {
	var out []string
	for len(lines) > 0 {
		if isCommand(lines[0]) {
			out = append(out, lines[0])
			lines = lines[1:]
			continue
		}
		n := slices.IndexFunc(lines, func(l string) bool { return !strings.Contains(strings.TrimSpace(l), gap) })
		if n < 0 {
			n = len(lines)
		}
		block := lines[:max(n, 1)]
		lines = lines[len(block):]
		if n > 1 && slices.ContainsFunc(block, func(l string) bool { return cell.Width(l) > width }) {
			block = narrowed(block, width)
		}
		out = append(out, wordwrap.Indented(block, width)...)
	}
	return out
}

// narrowed returns a table with narrower columns. If they cannot be made to fit, the last one moves below its row.
func narrowed(lines []string, width int) []string {
	rows := splitColumns(lines)
	last := len(rows[0]) - 1
	if last == 0 {
		return lines
	}
	widths, fits := columnWidths(rows, last+1, width)
	if !fits {
		if widths, fits = columnWidths(rows, last, width); !fits {
			return lines
		}
	}
	var out []string
	for _, row := range rows {
		first, x := len(out), 0
		for i, w := range widths {
			for y, part := range wordwrap.Indented([]string{row[i]}, w) {
				if first+y == len(out) {
					out = append(out, "")
				}
				line := &out[first+y]
				*line = strings.TrimRight(*line+strings.Repeat(" ", max(x-cell.Width(*line), 0))+part, " ")
			}
			x += w + len(gap)
		}
		if len(widths) == last && row[last] != "" {
			out = append(out, gap+gap+row[last])
		}
	}
	return out
}

// narrowestColumn is the width below which a wrapped column is hard to read.
const narrowestColumn = 20

// columnWidths returns the widths of the first n columns, and reports whether they fit without breaking words.
func columnWidths(rows [][]string, n, width int) ([]int, bool) {
	widths, words := make([]int, n), make([]int, n)
	total := len(gap) * (n - 1)
	for i := range n {
		for _, row := range rows {
			widths[i] = max(widths[i], cell.Width(row[i]))
			for word := range strings.FieldsSeq(row[i]) {
				words[i] = max(words[i], cell.Width(word))
			}
		}
		total += widths[i]
	}
	for ; total > width; total-- {
		widest := -1
		for i, w := range widths {
			if w > max(narrowestColumn, words[i]) && (widest < 0 || w > widths[widest]) {
				widest = i
			}
		}
		if widest < 0 {
			return nil, false
		}
		widths[widest]--
	}
	return widths, true
}

// splitColumns splits lines at the gaps that all of them have, and that the first one has text after.
func splitColumns(lines []string) [][]string {
	runes := make([][]rune, len(lines))
	for y, l := range lines {
		runes[y] = []rune(l)
	}
	blank := func(x int) bool {
		return !slices.ContainsFunc(runes, func(l []rune) bool { return x < len(l) && l[x] != ' ' })
	}
	starts := []int{0}
	for x := len(gap) + 1; x < len(runes[0]); x++ {
		if blank(x-2) && blank(x-1) && !blank(x) {
			starts = append(starts, x)
		}
	}
	rows := make([][]string, len(lines))
	for y, l := range runes {
		for i, from := range starts {
			to := len(l)
			if i+1 < len(starts) {
				to = min(starts[i+1], to)
			}
			rows[y] = append(rows[y], strings.TrimSpace(string(l[min(from, to):to])))
		}
	}
	return rows
}
