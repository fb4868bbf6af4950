package mechanism

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
)

// Held returns the picture of a step's moment, which is the last of the Snapshots. It begins just ahead of the step's
// fault, and shares compare with that time. It averages over the moment's period, and not over the view's own window.
func (v *View) Held(snapshots []telemetry.Snapshot, found moment.Found) Picture {
	if !found.At.Equal(v.drawn) || !found.Before.Equal(v.before) {
		justStarted := found.Cure == nil && found.Before.Sub(found.From) < time.Second
		v.averaging, v.uneventful = found.Averaging(), justStarted || found.In(snapshots).Uneventful()
	}
	v.mark = found.Mark
	p := v.pictureOf(snapshots, found.From, found.Before)
	v.mark = ""
	p.mark = found.Mark
	return p
}

// reach returns how far the picture for a time looks back.
func (v *View) reach(now time.Time) time.Duration {
	if v.before.IsZero() {
		return min(max(memory, v.Window.Std()), now.Sub(v.from))
	}
	return now.Sub(v.from)
}

// when returns the label for an earlier time of a picture.
func (v *View) when(past history, earlier time.Time) string {
	if earlier.Equal(v.before) {
		return "before"
	}
	return ago(past.now().time, earlier)
}

// drawMark points at a row of a drawn widget from the margin, which is the first column. That is the last row that
// begins with the mark, because an earlier bar can have the same name, or else the first one that contains it.
func drawMark(r cell.Region, mark string) {
	if mark == "" {
		return
	}
	rows := make([]string, r.H)
	for y := range rows {
		for x := 1; x < r.W; x++ {
			rows[y] += string(cmp.Or(r.Rune(x, y), ' '))
		}
	}
	marked := slices.IndexFunc(rows, func(row string) bool { return strings.Contains(row, mark) })
	for y, row := range rows {
		if strings.HasPrefix(row, mark+" ") {
			marked = y
		}
	}
	if marked >= 0 {
		r.Set(0, marked, card.Pointer, cell.In(cell.Accent).With(cell.Bold))
	}
}
