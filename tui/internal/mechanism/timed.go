package mechanism

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	charted "github.com/ddsctl/ddsctl/tui/history"
	"github.com/ddsctl/ddsctl/tui/internal/timeline"
)

// This file puts lanes and histories on a timeline: on one of their own, or on the overview's.

// timed is the rows of a view with a time axis.
type timed struct {
	names   []string
	tallest int // the number of lines beyond which a row gains nothing
	draw    func(r cell.Region, g timeline.Grid) []remark
}

func (v *View) timed(past history) timed {
	switch {
	case v.mistake != nil:
		return timedSaying(v.mistake.Error())
	case !past.hasRows():
		return timedSaying(noData.text)
	case v.Draw == drawHistory:
		return v.curves(past)
	}
	return v.lanes(past)
}

func timedSaying(why string) timed {
	return timed{tallest: 1, draw: func(r cell.Region, g timeline.Grid) []remark {
		g.Field(r).Text(0, 0, why, cell.In(cell.Dim), g.Width)
		return nil
	}}
}

func (t timed) nameWidth() (width int) {
	for _, name := range t.names {
		width = max(width, cell.Width(name))
	}
	return width
}

// alone returns the picture of a view on its own axis.
func (v *View) alone(past history) Picture {
	const leastSpan, tick = 15 * time.Second, 5 * time.Second
	window, now := cmp.Or(v.Window.Std(), memory), past.now().time
	if v.before.IsZero() {
		past = past.last(window)
	}
	axis := timeline.NewAxis(past[0].time, now, window)
	if !v.before.IsZero() { // it holds still, so it can fill the width
		axis.Span = max((now.Sub(axis.First) + tick - time.Second).Truncate(tick), leastSpan)
	}

	t, faults := v.timed(past), past.faults()
	rows := max(len(t.names), 1)
	body := func(r cell.Region) (remarks []remark) {
		b := timeline.Block{NameWidth: t.nameWidth(), Lines: min(max(r.H-1, 1), rows*t.tallest)}
		if b.Lines > rows {
			b.Lines -= b.Lines % rows
		}
		b.Draw = func(r cell.Region, g timeline.Grid) timeline.Remarks {
			remarks = t.draw(r, g)
			return nil
		}
		timeline.Sheet{Axis: axis, Faults: faults, Blocks: []timeline.Block{b}, Compact: true}.Draw(r)
		return remarks
	}
	return Picture{Rows: v.height(rows), Tallest: v.height(rows * t.tallest), body: body}
}

// oneNode matches a filter that only names the node that has a metric.
var oneNode = lazyre.New(`\{node=[\w-]+\}$`)

// Without returns a history without the rows that would repeat a figure of the lab's outcome, or nil if no row is left.
// It returns any other view as it is.
func (v *View) Without(figures []format.OutcomeFigure) *View {
	repeats := func(s format.Series) bool {
		isOneRow := !strings.Contains(s.Row+s.Part, "{")
		return isOneRow && slices.ContainsFunc(figures, func(f format.OutcomeFigure) bool {
			return f.Total == "" && (f.Value == s.Value || oneNode.ReplaceAllString(f.Value, "") == s.Value)
		})
	}
	if v.Draw != drawHistory || !slices.ContainsFunc(v.Series, repeats) {
		return v
	}

	declared := v.declared
	declared.Series = slices.DeleteFunc(slices.Clone(declared.Series), repeats)
	if len(declared.Series) == 0 {
		return nil
	}
	if v.reduced == nil || !slices.Equal(v.reduced.declared.Series, declared.Series) {
		v.reduced = New(declared)
	}
	return v.reduced
}

// cachedBlock is the block for the Snapshots from one time to another.
type cachedBlock struct {
	timeline.Block

	from, now time.Time
}

// Block returns the view's rows for the overview's timeline, up to the last of the Snapshots. It shows nothing from
// before a time.
func (v *View) Block(snapshots []telemetry.Snapshot, from time.Time) timeline.Block {
	if len(snapshots) == 0 {
		return v.blockOf(timedSaying("no data yet"), nil)
	}

	now := snapshots[len(snapshots)-1]
	if !now.Time.Equal(v.block.now) || !from.Equal(v.block.from) || v.block.Draw == nil {
		v.before, v.drawn = time.Time{}, time.Time{}
		past := v.historyOf(snapshots, since(snapshots, min(timeline.LongestSpan, now.Time.Sub(from))))
		v.block = cachedBlock{v.blockOf(v.timed(past), v.commonRemarks(now)), from, now.Time}
	}
	return v.block.Block
}

func (v *View) blockOf(t timed, remarks []remark) timeline.Block {
	b := v.Outline(nil)
	b.Rows, b.NameWidth = max(b.Rows, len(t.names)), t.nameWidth()
	b.Draw = func(r cell.Region, g timeline.Grid) timeline.Remarks {
		all := slices.Concat(t.draw(r, g), remarks)
		return func(line cell.Region, borrowed bool) {
			if borrowed {
				drawBriefly(line, all)
			} else {
				drawRemarksRight(line, all)
			}
		}
	}
	return b
}

// Outline returns a Block that cannot be drawn, with the rows that the view usually has. It does not change when a
// fault adds a row, so that a screen that reserves them holds still.
func (v *View) Outline(snapshots []telemetry.Snapshot) timeline.Block {
	v.survey(snapshots)
	declared := map[string]bool{}
	for _, s := range v.Series {
		declared[s.Row] = true
	}

	b := timeline.Block{Title: cell.Sanitize(v.Title), Rows: max(v.reserve.rows, len(declared), 1), Tallest: 1}
	if v.Draw == drawHistory {
		b.Tallest = curveHeight
	}
	return b
}

// reserve counts the most rows that a view has had without the effects of a fault.
type reserve struct {
	rows      int
	lastFault time.Time
}

// see processes the next table. In a history, each part has a row.
func (r *reserve) see(t *table, byPart bool) {
	if r.rows == 0 || (len(t.faults) == 0 && t.time.Sub(r.lastFault) > memory) {
		rows := 0
		for _, one := range t.rows {
			rows++
			if byPart {
				rows += len(one.amounts) - 1
			}
		}
		r.rows = max(r.rows, rows, 1)
	}
	if len(t.faults) > 0 {
		r.lastFault = t.time
	}
}

func (h history) hasRows() bool {
	return slices.ContainsFunc(h, func(t *table) bool { return len(t.rows) > 0 })
}

func (h history) times() []time.Time {
	times := make([]time.Time, len(h))
	for i, t := range h {
		times[i] = t.time
	}
	return times
}

// faults returns the faults of the tables with their durations.
func (h history) faults() []charted.Span {
	seen := charted.New()
	for _, t := range h {
		seen.Add(telemetry.Snapshot{Time: t.time, Faults: t.faults})
	}
	return seen.Faults
}
