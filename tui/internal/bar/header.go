// Package bar draws the lines around a page: the header with the lab's story, and the footer with the keys.
package bar

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/series"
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

// The widths from which the header has the position in a recording with its time, and the clock with the program's
// name. They do not depend on the story, so that nothing moves when it changes.
const (
	positionWidth = 120
	fullWidth     = 160
)

// DrawHeader draws the lab's name, its story, and whether that is live.
func (b Bars) DrawHeader(r cell.Region) {
	f, paper := b.Lab.Feed, cell.Banner
	if f.Paused() {
		paper = cell.Chosen
	}
	r.Fill(0, 0, r.W, 1, paper)

	position := 0
	if (f.Paused() || f.Recorded()) && r.W >= positionWidth {
		const minLength, maxLength = 10, 40
		position = min(minLength+(r.W-positionWidth)/4, maxLength)
	}

	left, state := b.arrange(r.W, position)
	end := r.W - 1
	if state.Text != "" {
		end -= r.Right(end, 0, state.Text, state.Style().On(paper), r.W/2) + gap
	}
	if position > 0 {
		b.drawTimeline(r.Sub(end-position, 0, position, 1))
		end -= position + 1
	}

	x := 1
	for _, p := range left {
		x += r.Text(x, 0, p.Text, p.Style().On(paper), end-x)
	}
}

// gap is the number of columns between the parts of the header.
const gap = 2

// arrange returns the two ends of a header, without the columns of the position. To keep the action and its result, it
// gives up the details of the state, the design and the lab's name, in this order.
func (b Bars) arrange(width, position int) (left styled.Row, right styled.Piece) {
	type layout struct {
		title styled.Row
		story story
		state string
	}

	whole, state := b.story(), b.state(width)
	name, design := b.title(width >= fullWidth)
	title := slices.Concat(name, design)
	layouts := []layout{{title, whole, state.full}, {title, whole, state.brief}, {name, whole, state.brief}}
	if whole.troubled || whole.action.ink == cell.Warn {
		layouts = append(layouts, layout{nil, whole, state.brief})
	}
	layouts = append(layouts, layout{title, whole.essence(), state.brief}, layout{name, whole.essence(), state.brief})
	if whole.troubled {
		layouts = append(layouts, layout{nil, whole.essence(), state.brief})
	} else {
		layouts = append(layouts, layout{title, story{}, state.full}, layout{title, story{}, state.brief})
	}

	for _, l := range layouts {
		left, right = slices.Clone(l.title), styled.Bold(l.state, state.ink)
		if len(left) > 0 {
			left = append(left, styled.Text(strings.Repeat(" ", gap), cell.Dim))
		}

		room := width - 2 - left.Width() - position - min(position, 1)
		if l.state != "" {
			room -= cell.Width(l.state) + gap
		}
		told, fits := l.story.within(room)
		left = append(left, told...)
		if fits {
			break
		}
	}
	return left, right
}

// title returns the name of the lab or of the page, and that of the design.
func (b Bars) title(withProgram bool) (name, design styled.Row) {
	program := styled.Bold("ddsctl", cell.Accent)
	switch l := b.Lab.Lesson(); {
	case b.Status.Title != "":
		return styled.Row{program, styled.Text("  "+b.Status.Title, cell.Dim)}, nil
	case b.Lab.Absent && l != nil && (l.Workbench != nil || l.OnCall):
		return styled.Row{program}, nil
	case b.Lab.Absent:
		return styled.Row{program, styled.Text(" learn", cell.Dim)}, nil
	}

	if withProgram {
		name = styled.Row{program, styled.Text(" ▸ ", cell.Faint)}
	}
	name = append(name, styled.Bold(b.Lab.Project(), cell.Accent))
	if variant := b.Lab.Design.Name(); variant != "" && !b.Status.Card {
		design = styled.Row{styled.Bold(" ["+variant+"]", cell.Title)}
	}
	return name, design
}

// stale is the time without new data after which the header shows a warning.
const stale = 4 * time.Second

// outdated reports whether the last Snapshot of a live lab may no longer be true.
func (b Bars) outdated() bool {
	f := b.Lab.Feed
	if f.Paused() || f.Session.Replay {
		return false
	}
	return f.Lost() != nil || b.Screen.Now().Sub(f.Seen()) > stale
}

// state is the text at the right end of the header, which shows whether the data is live.
type state struct {
	full, brief string
	ink         cell.Ink
}

func (b Bars) state(width int) state {
	f, clock := b.Lab.Feed, b.Screen.Now().Format("15:04:05")
	same := func(text string, ink cell.Ink) state { return state{text, text, ink} }
	switch {
	case b.Status.Card && b.Lab.AtResult():
		return same("‖ replay held", cell.Warn)
	case b.Status.Card:
		return same("‖ result", cell.Warn)
	case b.Lab.Absent:
		return same(clock, cell.Dim)
	case b.Lab.Trials.Recorded() && f.Paused():
		return state{"‖ recording", "‖", cell.Warn}
	case b.Lab.Trials.Recorded():
		return state{"▸ recording", "▸", cell.Info}
	case f.Paused():
		return b.paused()
	case f.Lost() != nil:
		return same("✗ connection lost, retrying", cell.Bad)
	case f.Ended() && f.Session.Replay:
		return state{"■ end of recording", "■ end", cell.Warn}
	case f.Ended():
		return same("■ lab stopped", cell.Warn)
	case f.Session.Replay && width >= positionWidth:
		return state{"▸ replay " + f.Snapshot.Time.Format("15:04:05"), "▸ replay", cell.Info}
	case f.Session.Replay:
		return state{"▸ replay", "▸", cell.Info}
	case f.Seen().IsZero():
		return same("◐ waiting", cell.Warn)
	case f.Snapshot.EngineLost() != "":
		return state{"✗ engine unreachable, retrying", "✗ engine unreachable", cell.Bad}
	case b.outdated():
		return same("◐ data is "+numfmt.Duration(b.Screen.Now().Sub(f.Seen()))+" old", cell.Warn)
	case series.LinksUnmeasured(f.Snapshot):
		return same("◐ links not measured", cell.Warn)
	case width >= fullWidth: // the colour of a live lab is quiet, because it tells nothing about its health
		return state{clock + " ● live", "● live", cell.Dim}
	}
	return state{"● live", "", cell.Dim}
}

// paused describes the time on display while it is paused.
func (b Bars) paused() state {
	f := b.Lab.Feed
	clock := f.Snapshot.Time.Format("15:04:05.0")
	if f.Session.Replay {
		return state{"‖ replay at " + clock, "‖ replay", cell.Warn}
	}
	return state{"‖ PAST " + clock + "," + ago(b.Screen.Now(), f.Snapshot.Time), "‖ PAST", cell.Warn}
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
