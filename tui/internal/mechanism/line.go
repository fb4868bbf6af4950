package mechanism

import (
	"slices"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
)

// line is one row of a picture with bars.
type line struct {
	name   string
	pieces []piece
	absent remark // replaces the pieces
	result remark // at the right
	past   bool   // it shows an earlier moment of the next line, and is left out first
	// heading is true for a line that is never left out.
	heading bool
	// draw replaces the pieces with something else than a bar.
	draw func(r cell.Region, key *legend)
}

func (l line) severity() (highest int) {
	if l.heading {
		return severe + 1
	}
	highest = look{ink: l.absent.ink}.severity()
	for _, p := range l.pieces {
		if p.size > 0 {
			highest = max(highest, p.look.severity())
		}
	}
	return highest
}

// earlier returns the line as one of the past, which is thinner. Its trouble is over, so it has no strong colour.
func (l line) earlier(when string) line {
	l.past, l.result = true, remark{when, cell.Dim}
	for i := range l.pieces {
		was := &l.pieces[i].look
		if was.severity() > 0 {
			was.ink = cell.Dim
		}
		was.fill = []rune("─╌")[i%2]
	}
	return l
}

// label returns the text at the left of the line in a picture of a width. An earlier line differs from the present one.
func (l line) label(width int) string {
	const wide, word = 100, "earlier"
	switch {
	case !l.past || l.name == "":
		return l.name
	case width < wide:
		return word
	}
	return l.name + ", " + word
}

// drawLines draws a bar for each line. Its width represents full or, if that is 0, the sum of its pieces.
func drawLines(r cell.Region, lines []line, full float64) []remark {
	for i := len(lines) - 1; i >= 0 && len(lines) > r.H; i-- {
		if lines[i].past {
			lines = slices.Delete(slices.Clone(lines), i, i+1)
		}
	}
	lines, remarks := fitRows(lines, r.H, line.severity)
	var names, labels []string
	right := 0
	for _, l := range lines {
		names, labels = append(names, l.name), append(labels, l.label(r.W))
		if l.result.text != "" {
			right = max(right, len("10s ago"), cell.Width(l.result.text))
		}
	}
	left, key := nameWidth(labels, r.W), &legend{}
	several := slices.ContainsFunc(names, func(name string) bool { return name != names[0] })
	for y, l := range lines {
		ink, key := cell.Title, key
		if l.past {
			ink, key = cell.Dim, &legend{}
		}
		drawName(r, y, left, labels[y], ink)
		r.Right(r.W, y, l.result.text, cell.In(l.result.ink), right)
		if !several {
			l.name = ""
		}
		l.drawBar(r.Sub(left, y, r.W-left-right-1, 1), full, key)
	}
	return append(remarks, key.remarks()...)
}

func (l line) drawBar(r cell.Region, full float64, key *legend) {
	switch {
	case l.absent.text != "":
		drawPiece(r, piece{look: look{l.absent.ink, '·'}, labels: []string{l.absent.text}})
		return
	case l.draw != nil:
		l.draw(r, key)
		return
	case full == 0:
		for _, p := range l.pieces {
			full += max(p.size, 0)
		}
	}
	used := drawBar(r, l.name, l.pieces, full, key)
	drawPiece(r.Sub(used, 0, r.W-used, 1), piece{look: look{cell.Border, '_'}})
}
