// Package bar draws the lines around a page: the header with the lab's main figures, and the footer with the keys.
package bar

import (
	"fmt"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/series"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/tui/internal/keymap"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/internal/styled"
)

// Bars draws the header and the footer of one frame.
type Bars struct {
	page.Env

	// Status is that of the open page.
	Status page.Status
	// Keys decide which hints the footer offers.
	Keys keymap.Map
}

// headlineWidth is the number of columns that the timeline leaves to the start of the header.
const headlineWidth = 78

// DrawHeader draws the lab's name, its main figures, and whether they are live.
func (b Bars) DrawHeader(r cell.Region) {
	f, paper := b.Lab.Feed, cell.Banner
	if f.Paused() {
		paper = cell.Chosen
	}
	r.Fill(0, 0, r.W, 1, paper)

	// In a narrow header, the variant, the figures and their period replace the clock and the program's name.
	right, ink := b.state()
	narrow := r.W < page.AllTabsWidth
	if narrow && strings.HasSuffix(right, liveState) {
		right = liveState
	}
	crowded := narrow && (b.Lab.Design.Name() != "" || b.losesFigures(r.W-cell.Width(right)))
	r.Right(r.W-1, 0, right, cell.In(ink).On(paper).With(cell.Bold), r.W/2)

	end := r.W - 1 - cell.Width(right) - 2
	if f.Paused() || f.Recorded() {
		if width := min(end-headlineWidth-1, 40); width >= 10 {
			b.drawTimeline(r.Sub(end-width, 0, width, 1))
			end -= width + 1
		} else {
			end = min(end, headlineWidth)
		}
	}

	x := 1
	for _, p := range b.title(crowded) {
		x += r.Text(x, 0, p.Text, p.Style().On(paper), end-x)
	}
	if b.hasHeadline() {
		b.drawHeadline(r, x+2, end, paper)
	}
}

// title returns the names of the program, the lab and its design.
func (b Bars) title(crowded bool) styled.Row {
	program := styled.Bold("ddsctl", cell.Accent)
	switch l := b.Lab.Lesson(); {
	case b.Status.Title != "":
		return styled.Row{program, styled.Text("  "+b.Status.Title, cell.Dim)}
	case b.Lab.Absent && l != nil && (l.Workbench != nil || l.OnCall):
		return styled.Row{program}
	case b.Lab.Absent:
		return styled.Row{program, styled.Text(" learn", cell.Dim)}
	}

	var title styled.Row
	if !crowded {
		title = styled.Row{program, styled.Text(" ▸ ", cell.Faint)}
	}
	title = append(title, styled.Bold(b.Lab.Project(), cell.Title))
	if design := b.Lab.Design.Name(); design != "" && !b.Status.Card {
		title = append(title, styled.Bold(" ["+design+"]", cell.Warn))
	}
	return title
}

// hasHeadline reports whether the header has figures. Those of a result card cover other seconds.
func (b Bars) hasHeadline() bool { return !b.Lab.Absent && !b.Status.Card }

// drawHeadline draws as many figures as fit between two columns.
func (b Bars) drawHeadline(r cell.Region, x, end int, paper cell.Ink) {
	pieces := b.headline(true)
	if x+pieces.Width() > end {
		pieces = b.headline(false)
	}

	for i, p := range pieces {
		need := cell.Width(p.Text)
		if strings.HasSuffix(p.Text, " ") && i+1 < len(pieces) { // keep a label together with its value
			need += cell.Width(pieces[i+1].Text)
		}
		if x+need > end {
			return
		}
		x += r.Text(x, 0, p.Text, p.Style().On(paper), end-x)
	}
}

// usualHeadline is the width of the usual figures with their period. The actual one changes too often to decide on the
// header's layout.
const usualHeadline = 47

// losesFigures reports whether the usual figures, or a red or yellow one, would not fit into a width, after the names
// of the program and the lab.
func (b Bars) losesFigures(width int) bool {
	if !b.hasHeadline() {
		return false
	}

	const gaps = 6 // at both ends of the header, and around the headline
	x := gaps + cell.Width("ddsctl ▸ "+b.Lab.Project())
	if len(b.Lab.Feed.Snapshot.Traffic) > 0 && !b.Status.NoFigures && x+usualHeadline > width {
		return true
	}

	for _, p := range b.headline(false) {
		x += cell.Width(p.Text)
		if x > width && (p.Ink == cell.Bad || p.Ink == cell.Warn) {
			return true
		}
	}
	return false
}

const liveState = "● live"

// stale is the time without new data after which the header shows a warning.
const stale = 4 * time.Second

// state returns the text at the right end of the header, which shows whether the data is live.
func (b Bars) state() (string, cell.Ink) {
	f, clock := b.Lab.Feed, b.Screen.Now().Format("15:04:05")
	switch {
	case b.Status.Card && b.Lab.AtResult():
		return "‖ replay held", cell.Warn
	case b.Status.Card:
		return "‖ result", cell.Warn
	case b.Lab.Absent:
		return clock, cell.Dim
	case b.Lab.Trials.Recorded() && f.Paused():
		return "‖ recording", cell.Warn
	case b.Lab.Trials.Recorded():
		return "▸ recording", cell.Info
	case f.Paused():
		return b.pausedAt(), cell.Warn
	case f.Lost() != nil:
		return "✗ connection lost, retrying", cell.Bad
	case f.Ended() && f.Session.Replay:
		return "■ end of recording", cell.Warn
	case f.Ended():
		return "■ lab stopped", cell.Warn
	case f.Session.Replay:
		return "▸ replay " + f.Snapshot.Time.Format("15:04:05"), cell.Info
	case f.Seen().IsZero():
		return "◐ waiting", cell.Warn
	case f.Snapshot.EngineLost() != "":
		return "✗ engine unreachable, retrying", cell.Bad
	}

	if age := b.Screen.Now().Sub(f.Seen()); age > stale {
		return "◐ data is " + numfmt.Duration(age) + " old", cell.Warn
	}
	if series.LinksUnmeasured(f.Snapshot) {
		return "◐ links not measured", cell.Warn
	}
	return clock + " " + liveState, cell.Good
}

// pausedAt describes the time on display while it is paused.
func (b Bars) pausedAt() string {
	f := b.Lab.Feed
	clock := f.Snapshot.Time.Format("15:04:05.0")
	if f.Session.Replay {
		return "‖ replay at " + clock
	}
	return "‖ PAST " + clock + ", " + numfmt.Duration(max(b.Screen.Now().Sub(f.Snapshot.Time), 0)) + " ago"
}

// drawTimeline draws the timeline as a line, with its faults and the moment on display.
func (b Bars) drawTimeline(r cell.Region) {
	all, at := b.Lab.Feed.All(), max(b.Lab.Feed.Position(), 0)
	column := func(i int) int { return i * (r.W - 1) / max(len(all)-1, 1) }
	for x := range r.W {
		r.Set(x, 0, '─', cell.In(cell.Dim))
	}

	for i := range all {
		if len(all[i].Faults) > 0 {
			for x := column(i); x <= max(column(min(i+1, len(all)-1))-1, column(i)); x++ {
				r.Set(x, 0, '━', cell.In(cell.Bad))
			}
		}
	}
	r.Set(column(at), 0, '●', cell.In(cell.Warn).With(cell.Bold))
}

// DrawRecordedStep names the step of a recorded lesson at the bottom of a region, and returns the rest.
func (b Bars) DrawRecordedStep(r cell.Region) cell.Region {
	const rows, minPage = 1, 5
	recorded := &b.Lab.Recorded
	if len(recorded.Steps) == 0 || r.H-rows < minPage {
		return r
	}

	caption := r.Sub(0, r.H-rows, r.W, rows)
	switch step := recorded.Current(); {
	case step == nil:
		styled.Rule(caption, "before the lesson", "", cell.Dim)
	case len(recorded.Steps) == 1:
		styled.Rule(caption, cell.Sanitize(step.Title), "", cell.Focus)
	default:
		place := fmt.Sprintf("%d of %d", recorded.Number, len(recorded.Steps))
		styled.Rule(caption, cell.Sanitize(step.Title), place, cell.Focus)
	}
	return r.Sub(0, 0, r.W, r.H-rows)
}
