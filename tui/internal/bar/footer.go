package bar

import (
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// DrawFooter draws the keys that the page offers, and what there is to say about the last one.
func (b Bars) DrawFooter(r cell.Region) {
	r.Fill(0, 0, r.W, 1, cell.Banner)
	on := func(ink cell.Ink) cell.Style { return cell.In(ink).On(cell.Banner) }
	symbol, ink, text := b.message()

	switch lost := b.outOfReach(); {
	case b.Status.Prompt != nil && lost == "":
		b.Status.Prompt.DrawFooter(r)
	case b.Status.Prompt != nil: // all keys are text
		r.Text(1, 0, lost, on(cell.Bad), r.W-2)
	case lost != "":
		b.drawMessage(r, '✗', lost, on(cell.Bad))
	case text != "" && (b.Screen.Note != "" || !b.Lab.Feed.Paused()):
		b.drawMessage(r, symbol, text, on(ink))
	default:
		b.drawHints(r)
	}
}

// outOfReach returns why the lab or its engine cannot be reached at the moment, or "" if it can.
func (b Bars) outOfReach() string {
	f := b.Lab.Feed
	switch {
	case f.Paused():
		return ""
	case f.Lost() != nil:
		return f.Lost().Error()
	case f.Ended() || f.Session.Replay:
		return ""
	}
	return f.Snapshot.EngineLost()
}

// message returns what the footer shows about the last action, with its symbol and colour.
func (b Bars) message() (symbol rune, ink cell.Ink, text string) {
	j := b.Queue.Last
	switch {
	case b.Screen.Note != "":
		return '·', cell.Warn, b.Screen.Note
	case j == nil, j == b.Status.Job, j.IsTrial() && !j.Done && b.Status.Job != nil: // its entry has a spinner
		return 0, 0, ""
	case !j.Done:
		text = j.Command()
		if n := len(j.Lines); j.Status != "" {
			text += "  " + j.Status
		} else if n > 0 {
			text += "  " + j.Lines[n-1]
		}
		return b.Screen.Spinner(), cell.Accent, text
	case j.Err != nil:
		text = j.Command() + ": " + j.Err.Error()
		if next := hint.Of(j.Err); next != "" {
			text += "; " + next
		}
		return '✗', cell.Bad, text
	case j.Undoable():
		return '✓', cell.Good, j.Command() + "  (u undoes it)"
	}
	return '✓', cell.Good, j.Command()
}

// drawMessage draws a message in the footer or, if that leaves no room for the keys, on an edge of the page.
func (b Bars) drawMessage(footer cell.Region, symbol rune, text string, style cell.Style) {
	const around, minHintsWidth = 4, 62
	width := min(cell.Width(text)+around, footer.W)

	line := footer
	if footer.W-width >= minHintsWidth {
		b.drawHints(footer.Sub(width+1, 0, footer.W-width-1, 1))
	} else {
		b.drawHints(footer)
		line = b.placeOnPage(width)
		line.Fill(0, 0, line.W, 1, cell.Banner)
	}

	line.Set(1, 0, symbol, style.With(cell.Bold))
	line.Text(3, 0, text, style, line.W-around)
}

func (b Bars) placeOnPage(width int) cell.Region {
	if edge := b.Screen.Edge(); edge.W > 0 {
		return edge.Sub(max(edge.W-width, 0), 0, min(width, edge.W), 1)
	}
	return roomOnEdge(b.Screen.Canvas(), b.Screen.Height-2, width)
}

// roomOnEdge returns the place for a message in the last row of a page. If that is the edge of one panel, the message
// replaces the text on it, and leaves its corners.
func roomOnEdge(canvas *cell.Canvas, y, width int) cell.Region {
	row := canvas.All().Sub(0, y, canvas.All().W, 1)
	last, isCorner := row.W-1, func(x int) bool { return strings.ContainsRune("╰╯", canvas.At(x, y).Shown()) }
	for x := range row.W {
		if isCorner(x) != (x == 0 || x == last) {
			return row.Sub(0, 0, width, 1)
		}
	}

	border := canvas.At(0, y).Style
	for x := 1; x < last; x++ {
		row.Set(x, 0, '─', border)
	}
	return row.Sub(1, 0, min(width, last-1), 1)
}
