package overview

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/wordwrap"
	"github.com/ddsctl/ddsctl/tui/internal/styled"
)

// mainLines shortens a diff to the added lines with the most new words, and the line that the first of them replaces.
func mainLines(diff []trylist.Line, room int) (lines []trylist.Line) {
	var added, removed []int
	oldWords := map[string]bool{}
	for i, l := range diff {
		if l.Added {
			added = append(added, i)
			continue
		}
		removed = append(removed, i)
		for word := range strings.FieldsSeq(l.Text) {
			oldWords[word] = true
		}
	}

	// rank puts the lines with the most matching words first.
	rank := func(indexes []int, matches func(word string) bool) {
		score := map[int]int{}
		for _, i := range indexes {
			for word := range strings.FieldsSeq(diff[i].Text) {
				if matches(word) {
					score[i]++
				}
			}
		}
		slices.SortStableFunc(indexes, func(a, b int) int { return score[b] - score[a] })
	}
	rank(added, func(word string) bool { return !oldWords[word] })
	chosen := slices.Concat(added, removed)
	if len(added) > 0 && len(removed) > 0 {
		rank(removed, func(word string) bool { return slices.Contains(strings.Fields(diff[added[0]].Text), word) })
		chosen = slices.Concat(added[:1], removed[:1], added[1:], removed[1:])
	}

	chosen = chosen[:min(len(chosen), max(room, 1))]
	slices.Sort(chosen)
	for _, i := range chosen {
		lines = append(lines, diff[i])
	}
	return lines
}

// diffRows returns as many of the main lines of a diff as fit, and the number of the others. The first one may need
// more rows than there are.
func diffRows(diff []trylist.Line, width, height int) (rows []styled.Row, omitted int) {
	if len(diff) == 0 {
		return []styled.Row{styled.Line("no changed lines to show", cell.Dim)}, 0
	}

	for count := height; ; count-- {
		lines := mainLines(diff, count)
		if rows = rowsOf(lines, diff, width); len(rows) <= height || len(lines) == 1 {
			return rows, len(diff) - len(lines)
		}
	}
}

// rowsOf returns some lines of a diff behind the names of their files. What has changed in a line is wrapped, not cut.
func rowsOf(lines, diff []trylist.Line, width int) (rows []styled.Row) {
	column := 0
	for _, l := range lines {
		column = max(column, cell.Width(l.Where)+1)
	}

	for i, l := range lines {
		where := l.Where
		if i > 0 && lines[i-1].Where == where {
			where = ""
		}
		sign, ink := styled.Sign(l)
		room := width - column - len(sign)

		for _, part := range wordwrap.Indented([]string{fromChange(l, diff, room)}, room) {
			where += strings.Repeat(" ", column-cell.Width(where))
			rows = append(rows, styled.Row{styled.Text(where, cell.Dim), styled.Text(sign+part, ink)})
			where, sign = "", strings.Repeat(" ", len(sign))
		}
	}
	return rows
}

// fromChange shortens a line, as far as it and its other version need to fit. It only leaves out words that both have
// at their start or their end, and keeps one of them on each side of the change.
func fromChange(l trylist.Line, diff []trylist.Line, width int) string {
	words := strings.Fields(l.Text)
	other, head, tail := otherVersion(l, diff)
	shortened := func(words []string, start, end int) string {
		text := strings.Join(words[start:len(words)-end], " ")
		if start > 0 {
			text = "… " + text
		}
		if end > 0 {
			text += " …"
		}
		return text
	}

	start, end := 0, 0
	for cell.Width(shortened(words, start, end)) > width || cell.Width(shortened(other, start, end)) > width {
		switch {
		case end < tail-1:
			end++
		case start < head-1:
			start++
		default:
			return shortened(words, start, end)
		}
	}
	return shortened(words, start, end)
}

// otherVersion returns the words of the line that a line replaces or is replaced by, and how many they share at their
// start and at their end. It is the one of the same file that shares the most.
func otherVersion(l trylist.Line, diff []trylist.Line) (version []string, head, tail int) {
	words := strings.Fields(l.Text)
	for _, o := range diff {
		if o.Added == l.Added || o.Where != l.Where {
			continue
		}

		other, start, end := strings.Fields(o.Text), 0, 0
		most := min(len(words), len(other))
		for start < most && words[start] == other[start] {
			start++
		}
		for start+end < most && words[len(words)-1-end] == other[len(other)-1-end] {
			end++
		}
		if start+end > head+tail {
			version, head, tail = other, start, end
		}
	}
	return version, head, tail
}
