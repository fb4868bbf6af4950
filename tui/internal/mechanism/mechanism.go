// Package mechanism draws the views that a lab declares: shares, lanes, levels and waterfalls.
//
//	view := mechanism.New(declared)
//	picture := view.At(snapshots) // oldest first; the last one is the moment on display
//	picture.Draw(region)
//
// A picture depends only on the Snapshots, so it is the same live, in a replay, and after going back in time.
package mechanism

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/series"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/feed"
)

// View turns Snapshots into pictures. It remembers what it has read from each Snapshot.
type View struct {
	format.View
	// Archive has the requests that were taken from the Snapshots. It may be nil.
	Archive *feed.Archive

	declared format.View // with its own units
	series   []placed
	palette  *palette
	reduced  *View // see Without
	mistake  error // in a declaration that was not checked, such as that of a recording

	surveyed time.Time // the last Snapshot whose parts and rows are known
	newest   *table    // its table
	mostRows int
	reserve  reserve
	outages  outages

	tables     map[int64]*table // by the time of their Snapshot
	picture    Picture
	block      cachedBlock
	drawn      time.Time     // the moment of picture
	before     time.Time     // what picture compares with if it is held at the moment of a step, or zero
	from       time.Time     // where picture begins at the earliest, or zero
	averaging  time.Duration // the period of its rates
	uneventful bool          // it has no earlier state to compare with
	mark       string        // the row that it must have
}

// New returns the view for a declaration.
func New(declared format.View) *View {
	v := &View{View: inBaseUnits(declared), declared: declared, tables: map[int64]*table{}}
	v.palette = newPalette(declared.Tones)
	v.series, v.mistake = place(v.Series)
	return v
}

// Picture is a view at one moment.
type Picture struct {
	Title string
	// Aside describes what the picture covers, or how it was made.
	Aside string
	// Rows is the height that the picture needs. It rarely changes, so that the screen holds still.
	Rows int
	// Tallest is the height beyond which the picture gains nothing.
	Tallest int

	// body draws the widget, and returns remarks about what it could not show.
	body    func(r cell.Region) []remark
	remarks []remark
	mark    string // a text in the row to point at, or ""
	trimmed int    // the rows of the widget if DrawTrimmed has found them, or 0
}

// memory is how far a picture looks back for what has changed, and for the rows that it needs.
const memory = time.Minute

// At returns the picture for the last of the Snapshots.
func (v *View) At(snapshots []telemetry.Snapshot) Picture {
	return v.Since(snapshots, time.Time{})
}

// Since is like At, but shows nothing from before a time.
func (v *View) Since(snapshots []telemetry.Snapshot, from time.Time) Picture {
	return v.pictureOf(snapshots, from, time.Time{})
}

func (v *View) pictureOf(snapshots []telemetry.Snapshot, from, before time.Time) Picture {
	if len(snapshots) == 0 {
		return v.saying("no data yet")
	}
	now := snapshots[len(snapshots)-1]
	if !now.Time.Equal(v.drawn) || !before.Equal(v.before) || !from.Equal(v.from) {
		v.from, v.before = from, before
		recent := since(snapshots, v.reach(now.Time))
		v.picture, v.drawn = v.compose(recent, v.historyOf(snapshots, recent)), now.Time
		v.picture.Title, v.picture.Tallest = cell.Sanitize(v.Title), max(v.picture.Tallest, v.picture.Rows)
		v.picture.remarks = append(v.picture.remarks, v.commonRemarks(now)...)
	}
	return v.picture
}

// historyOf returns the tables of the recent ones among some Snapshots.
func (v *View) historyOf(snapshots, recent []telemetry.Snapshot) history {
	past := v.read(recent)
	v.survey(snapshots)
	past.now().outages = v.outages.at(past.now())
	return past
}

// Needs returns the most rows that the view has needed so far. A screen that reserves them holds still.
func (v *View) Needs(snapshots []telemetry.Snapshot) int {
	v.survey(snapshots)
	return v.height(v.mostRows)
}

// survey gives a look to the parts of the Snapshots that it has not seen yet, and counts their rows.
func (v *View) survey(snapshots []telemetry.Snapshot) {
	first := len(snapshots)
	for first > 0 && snapshots[first-1].Time.After(v.surveyed) {
		first--
	}
	for _, s := range snapshots[first:] {
		t := v.tableOf(s)
		for _, a := range t.parts() {
			v.palette.see(a.part, s.Time)
		}
		v.outages.see(t)
		v.reserve.see(t, v.Draw == drawHistory)
		v.surveyed, v.mostRows, v.newest = s.Time, max(v.mostRows, len(t.rows)), t
	}
}

// height returns the height of a picture with a number of rows, including its remarks.
func (v *View) height(rows int) int {
	switch {
	case v.Widget == format.WidgetWaterfall:
		return waterfallRows
	case v.Widget == format.WidgetShares: // each row can have an earlier one
		return 2*rows + 1
	case v.OverTime() || v.hasRuns(): // and the axis, or the names of the runs
		return rows + 2
	}
	return min(rows, maxLevels) + 1
}

// The values of format.View.Draw.
const (
	drawCells   = "cells"
	drawHistory = "history"
)

// OverTime reports whether the view has a time axis.
func (v *View) OverTime() bool { return v.Widget == format.WidgetLanes || v.Draw == drawHistory }

func (v *View) compose(recent []telemetry.Snapshot, past history) Picture {
	switch {
	case v.mistake != nil:
		return v.saying(v.mistake.Error())
	case v.Widget == format.WidgetWaterfall && v.Request != nil:
		return v.waterfall(recent)
	case !past.hasRows():
		return v.saying("no data")
	case v.OverTime():
		return v.alone(past)
	}
	measured, why := past.lastMeasured()
	p := v.present(measured)
	if period := v.covered(); p.Aside == "" && period > 0 && v.before.IsZero() { // the header has a period of its own
		p.Aside = "last " + numfmt.Duration(min(period, past.length()))
	}
	if len(measured) < len(past) {
		p.Aside = "as it was " + ago(past.now().time, measured.now().time)
		p.remarks = append(p.remarks, why)
	}
	return p
}

// present draws a widget that shows a single moment.
func (v *View) present(past history) Picture {
	switch {
	case v.Widget == format.WidgetShares:
		return v.shares(past)
	case v.Draw == drawCells:
		return v.cells(past)
	case v.Widget == format.WidgetLevels:
		return v.levels(past)
	}
	return v.saying("this version of ddsctl has no widget " + v.Widget)
}

// saying returns a picture that only explains why there is nothing to see.
func (v *View) saying(why string) Picture {
	return Picture{Title: cell.Sanitize(v.Title), Rows: 2, body: func(r cell.Region) []remark {
		r.Text(0, 0, cell.Sanitize(why), cell.In(cell.Dim), r.W)
		return nil
	}}
}

func (v *View) commonRemarks(now telemetry.Snapshot) (all []remark) {
	for _, s := range now.Sources {
		if s.Name == telemetry.SourceView && v.Command != nil {
			all = append(all, remark{"cannot measure in " + s.Node + ": " + s.Text, cell.Warn})
		}
	}
	for _, n := range now.Nodes {
		if series.Truncated(n) && v.tableOf(now).reads(n.Name) {
			text := fmt.Sprintf("only %d values of %s have their labels", series.MaxLabelled, n.Name)
			all = append(all, remark{text, cell.Warn})
		}
	}
	if v.Note != "" {
		all = append(all, remark{v.Note, cell.Dim})
	}
	return all
}

// Draw draws the widget, and its remarks below it.
func (p Picture) Draw(r cell.Region) {
	if r.H < 1 {
		return
	}
	height := p.widgetRows(r.H)
	defer drawMark(r.Sub(0, 0, r.W, height), p.mark)
	r = r.Sub(1, 0, r.W-2, r.H)
	remarks := slices.Concat(p.body(r.Sub(0, 0, r.W, height)), p.remarks)
	drawRemarks(r.Sub(0, height, r.W, r.H-height), remarks)
}

func (p Picture) widgetRows(height int) int {
	return cmp.Or(p.trimmed, max(min(height, max(p.Rows, p.Tallest))-1, 1))
}

// DrawTrimmed draws the picture without empty rows, and returns its height. One that is held needs no reserve.
func (p Picture) DrawTrimmed(r cell.Region) int {
	canvas := cell.New(r.W, max(r.H, 0))
	p.Draw(canvas.All())
	rows := p.widgetRows(r.H)
	var widget, remarks int
	for y, line := range strings.Split(canvas.Encode(&cell.Palette{Plain: true}), "\n") {
		switch {
		case strings.TrimSpace(line) == "":
		case y < rows:
			widget = y + 1
		default:
			remarks++
		}
	}

	p.trimmed = widget
	p.Draw(r.Sub(0, 0, r.W, widget+remarks))
	return widget + remarks
}

// since returns the Snapshots of the last period.
func since(snapshots []telemetry.Snapshot, period time.Duration) []telemetry.Snapshot {
	from := snapshots[len(snapshots)-1].Time.Add(-period)
	first, _ := slices.BinarySearchFunc(snapshots, from, func(s telemetry.Snapshot, t time.Time) int {
		return s.Time.Compare(t)
	})
	return snapshots[min(first, len(snapshots)-1):]
}
