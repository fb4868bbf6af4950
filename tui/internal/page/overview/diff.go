package overview

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/internal/trylist"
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
	chosen := slices.Concat(added, removed)
	if len(added) > 0 && len(removed) > 0 {
		rank(added, func(word string) bool { return !oldWords[word] })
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

// diffRows returns changed lines behind the names of their files.
func diffRows(diff []trylist.Line, width int) (rows []styled.Row) {
	if len(diff) == 0 {
		return []styled.Row{styled.Line("no changed lines to show", cell.Dim)}
	}
	column := 0
	for _, l := range diff {
		column = max(column, cell.Width(l.Where)+1)
	}

	for i, l := range diff {
		where := l.Where
		if i > 0 && diff[i-1].Where == where {
			where = ""
		}
		where += strings.Repeat(" ", column-cell.Width(where))
		sign, ink := styled.Sign(l)
		text := sign + fromChange(l, diff, width-column-len(sign))
		rows = append(rows, styled.Row{styled.Text(where, cell.Dim), styled.Text(text, ink)})
	}
	return rows
}

// fromChange returns a line without as many words that it shares with its other version as both need to fit.
func fromChange(l trylist.Line, diff []trylist.Line, width int) string {
	words, skipped := strings.Fields(l.Text), 0
	tooWide := func(words []string) bool { return cell.Width("… "+strings.Join(words, " ")) > width }
	for _, o := range diff {
		if o.Added == l.Added || o.Where != l.Where {
			continue
		}
		other, n := strings.Fields(o.Text), 0
		for n+2 <= min(len(words), len(other)) && slices.Equal(words[:n+2], other[:n+2]) &&
			(tooWide(words[n:]) || tooWide(other[n:])) {
			n++
		}
		skipped = max(skipped, n)
	}

	if skipped == 0 {
		return l.Text
	}
	return "… " + strings.Join(words[skipped:], " ")
}
