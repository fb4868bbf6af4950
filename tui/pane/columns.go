package pane

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/tui/cell"
)

// gap separates the columns of a table that a command has printed.
const gap = "  "

// fitOutput fits the output of commands into a width. A table that is too wide keeps its columns, and the text in the
// widest ones is wrapped. Other lines are wrapped as a whole.
func fitOutput(lines []string, width int) []string {
	var out []string
	for len(lines) > 0 {
		n := slices.IndexFunc(lines, func(l string) bool { return !strings.Contains(strings.TrimSpace(l), gap) })
		if n < 0 {
			n = len(lines)
		}
		block := lines[:max(n, 1)]
		lines = lines[len(block):]
		if n > 1 && slices.ContainsFunc(block, func(l string) bool { return cell.Width(l) > width }) {
			block = narrowed(block, width)
		}
		out = append(out, Wrap(block, width)...)
	}
	return out
}

// narrowed returns a table with narrower columns, or the same lines if they are no table or cannot be made to fit.
func narrowed(lines []string, width int) []string {
	rows := splitColumns(lines)
	widths, words := make([]int, len(rows[0])), make([]int, len(rows[0]))
	for _, row := range rows {
		for i, text := range row {
			widths[i] = max(widths[i], cell.Width(text))
			for word := range strings.FieldsSeq(text) {
				words[i] = max(words[i], cell.Width(word))
			}
		}
	}
	const narrowest = 10 // what Wrap needs
	total := len(gap) * (len(widths) - 1)
	for _, w := range widths {
		total += w
	}
	for _, breakWords := range []bool{false, true} {
		for ; total > width; total-- {
			widest := -1
			for i, w := range widths {
				if w > narrowest && (breakWords || w > words[i]) && (widest < 0 || w > widths[widest]) {
					widest = i
				}
			}
			if widest < 0 {
				break
			}
			widths[widest]--
		}
	}
	if len(widths) < 2 || total > width {
		return lines
	}
	var out []string
	for _, row := range rows {
		first, x := len(out), 0
		for i, text := range row {
			for y, part := range Wrap([]string{text}, widths[i]) {
				if first+y == len(out) {
					out = append(out, "")
				}
				out[first+y] = strings.TrimRight(out[first+y]+strings.Repeat(" ", max(x-cell.Width(out[first+y]), 0))+part, " ")
			}
			x += widths[i] + len(gap)
		}
	}
	return out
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
