package bar

import (
	"slices"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
)

// hints returns the keys that the footer would like to show, the most useful ones first.
func (b Bars) hints() []keymap.Hint {
	f, hints := b.Lab.Feed, b.Status.Hints
	if b.Status.Modal {
		return hints
	}
	if b.Lab.Lesson().Running() {
		hints = slices.Concat([]keymap.Hint{keymap.Lesson.As("lesson")}, hints)
	}

	moves := []keymap.Hint{keymap.StepBack.As("step"), keymap.Earlier.As("10s")}
	if (f.Paused() || f.Session.Replay) && (f.HasFaults() || len(b.Lab.Recorded.Steps) > 0) {
		moves = append(moves, keymap.FaultBefore.As("fault"))
	}
	if !f.Paused() {
		moves = append(moves, keymap.SlowDown.As("speed"))
	}
	switch {
	case b.Lab.Trials.Recorded():
		return slices.Concat(hints, []keymap.Hint{keymap.Freeze.As("pause or play")}, moves)
	case f.Paused() && f.Session.Replay:
		return slices.Concat([]keymap.Hint{keymap.Freeze.As("play")}, moves, hints)
	case f.Paused():
		return slices.Concat([]keymap.Hint{keymap.Freeze.As("live")}, moves, hints)
	case f.Session.Replay:
		return slices.Concat([]keymap.Hint{keymap.Freeze.As("pause")}, moves, hints)
	case f.Ended():
		return slices.Concat([]keymap.Hint{keymap.Labs.As("labs")}, hints)
	}
	return slices.Concat(hints, []keymap.Hint{keymap.Freeze.As("pause")})
}

// offered returns the hints whose keys work at the moment, and those that the footer never leaves out.
func (b Bars) offered() (hints, always []keymap.Hint) {
	if b.Screen.Overlay != nil { // it takes all other keys
		return nil, []keymap.Hint{keymap.Back.As("close"), keymap.Interrupt.As("quit")}
	}

	hints = slices.Concat(b.hints(), []keymap.Hint{keymap.Palette.As("command")})
	hints = slices.DeleteFunc(hints, func(h keymap.Hint) bool { return !b.Keys.Offers(h.Key) })
	return hints, []keymap.Hint{keymap.Help.As("help"), keymap.Quit.As("quit")}
}

// drawHints draws as many keys as fit. They move closer together if that makes room for all but the palette.
func (b Bars) drawHints(r cell.Region) {
	const usualGap, narrowGap = 3, 2
	hints, always := b.offered()
	fitting := func(gap int) int {
		n := len(hints)
		for n > 0 && width(hints[:n], gap)+width(always, gap)-gap+2 > r.W {
			n--
		}
		return n
	}

	gap, essential := usualGap, len(hints)-1
	if fitting(usualGap) < essential && fitting(narrowGap) >= essential {
		gap = narrowGap
	}

	x := 1
	for _, h := range slices.Concat(hints[:fitting(gap)], always) {
		x += r.Text(x, 0, h.Key.Label, cell.In(cell.Accent).With(cell.Bold).On(cell.Banner), r.W-x) + 1
		x += r.Text(x, 0, h.Word, cell.In(cell.Dim).On(cell.Banner), r.W-x) + gap
	}
}

func width(hints []keymap.Hint, gap int) (columns int) {
	for _, h := range hints {
		columns += cell.Width(h.Key.Label) + 1 + cell.Width(h.Word) + gap
	}
	return columns
}
