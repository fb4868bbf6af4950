package bar

import (
	"slices"

	"github.com/ddsctl/ddsctl/internal/base/text/hint"
	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
)

// DrawFooter draws the keys that the page offers, and what there is to say about the last one.
func (b Bars) DrawFooter(r cell.Region) {
	r.Fill(0, 0, r.W, 1, cell.Banner)
	on := func(ink cell.Ink) cell.Style { return cell.In(ink).On(cell.Banner) }
	symbol, ink, text := b.message()

	switch lost := b.outOfReach(); {
	case lost != "":
		r.Text(1, 0, lost, on(cell.Bad), r.W-2)
	case b.Status.Prompt != nil:
		b.Status.Prompt.DrawFooter(r)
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
	case j == nil, j == b.Status.Job:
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

// drawMessage draws a message in the footer. If it leaves no room for the keys there, a page with frames shows it on
// their bottom edge.
func (b Bars) drawMessage(footer cell.Region, mark rune, text string, style cell.Style) {
	const around, minHintsWidth = 4, 62
	width := min(cell.Width(text)+around, footer.W)

	line := footer
	switch {
	case footer.W-width >= minHintsWidth:
		b.drawHints(footer.Sub(width+1, 0, footer.W-width-1, 1))
	case b.Status.Framed:
		b.drawHints(footer)
		line = b.Screen.Canvas().All().Sub(0, b.Screen.Height-2, width, 1)
		line.Fill(0, 0, width, 1, cell.Banner)
	}

	line.Set(1, 0, mark, style.With(cell.Bold))
	line.Text(3, 0, text, style, line.W-around)
}

// hints returns the keys for the footer, except for those that it always shows.
func (b Bars) hints() []keymap.Hint {
	f := b.Lab.Feed
	if b.Status.Modal {
		return b.Status.Hints
	}

	hints := slices.DeleteFunc(slices.Clone(b.Status.Hints), func(h keymap.Hint) bool {
		acts := slices.Contains(keymap.Groups()[0].Keys, h.Key)
		return (acts && f.Paused()) || (h.Key == keymap.Shell && !b.Lab.HasShell(b.Tabs.Marked().Node))
	})
	if b.Lab.Lesson().Running() {
		hints = slices.Insert(hints, 0, keymap.Lesson.As("lesson"))
	}
	if !f.Paused() {
		return append(hints, keymap.Freeze.As("pause"))
	}

	resume := keymap.Freeze.As("live")
	if f.Session.Replay {
		resume.Word = "play"
	}
	return slices.Insert(hints, 0,
		resume, keymap.StepBack.As("step"), keymap.Earlier.As("10s"), keymap.FaultBefore.As("fault"))
}

func (b Bars) drawHints(r cell.Region) {
	const gap = 3
	hints := b.hints()
	always := []keymap.Hint{keymap.Palette.As("command"), keymap.Help.As("help"), keymap.Quit.As("quit")}
	width := func(hints []keymap.Hint) (n int) {
		for _, h := range hints {
			n += cell.Width(h.Key.Label+" "+h.Word) + gap
		}
		return n
	}

	if width(hints)+width(always) > r.W+1 {
		always = always[1:2]
	}
	for len(hints) > 0 && width(hints)+width(always) > r.W+1 {
		hints = hints[:len(hints)-1]
	}

	x := 1
	for _, h := range slices.Concat(hints, always) {
		x += r.Text(x, 0, h.Key.Label, cell.In(cell.Accent).With(cell.Bold).On(cell.Banner), r.W-x) + 1
		x += r.Text(x, 0, h.Word, cell.In(cell.Dim).On(cell.Banner), r.W-x) + gap
	}
}
