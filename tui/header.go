package tui

import (
	"strings"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/internal/base/text/figure"
	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/internal/series"
)

// headlineWidth is the number of columns that the timeline leaves to the start of the header.
const headlineWidth = 78

func (m *Model) drawHeader(r cell.Region) {
	paper, paused := cell.Banner, m.timeline.paused && m.screen == screenLab
	if paused {
		paper = cell.Chosen
	}
	r.Fill(0, 0, r.W, 1, paper)
	on := func(ink cell.Ink) cell.Style { return cell.In(ink).On(paper) }
	right, ink := m.state()
	design := m.shownDesign()
	// The variant and bad news replace the program's name and the clock.
	crowded := r.W < allTabsWidth && (design != "" || m.losesBadNews(r.W-cell.Width(right)))
	if crowded && strings.HasSuffix(right, liveState) {
		right = liveState
	}
	end := r.W - 1
	r.Right(end, 0, right, on(ink).With(cell.Bold), r.W/2)
	end -= cell.Width(right) + 2
	if paused || m.timeline.replay != nil {
		if width := min(end-headlineWidth-1, 40); width >= 10 {
			m.drawTimeline(r.Sub(end-width, 0, width, 1))
			end -= width + 1
		} else {
			end = min(end, headlineWidth)
		}
	}
	x := 1
	if !crowded {
		x += r.Text(x, 0, "ddsctl", on(cell.Accent).With(cell.Bold), end-x)
	}
	if m.screen == screenPicker || m.watch == nil {
		r.Text(x, 0, "  choose a lab", on(cell.Dim), end-x)
		return
	}
	if m.betweenLabs() {
		if l := m.lesson(); l == nil || l.workbench == nil && !l.onCall {
			r.Text(x, 0, " learn", on(cell.Dim), end-x)
		}
		return
	}
	if !crowded {
		x += r.Text(x, 0, " ▸ ", on(cell.Faint), end-x)
	}
	x += r.Text(x, 0, m.watch.session.Project, on(cell.Title).With(cell.Bold), end-x)
	if m.resultCard() != nil { // the metrics cover other seconds than its numbers
		return
	}
	if design != "" {
		x += r.Text(x, 0, " ["+design+"]", on(cell.Warn).With(cell.Bold), end-x)
	}
	x += 2
	pieces := m.headline(true)
	if x+widthOfPieces(pieces) > end {
		pieces = m.headline(false)
	}
	for i, p := range pieces {
		need := cell.Width(p.text)
		if strings.HasSuffix(p.text, " ") && i+1 < len(pieces) { // keep a label together with its value
			need += cell.Width(pieces[i+1].text)
		}
		if x+need > end {
			return
		}
		x += r.Text(x, 0, p.text, on(p.ink).With(p.attr), end-x)
	}
}

// losesBadNews reports whether a red or yellow figure of the headline would not fit into a width, after the names of
// the program and the lab.
func (m *Model) losesBadNews(width int) bool {
	if m.screen != screenLab || m.watch == nil || m.betweenLabs() || m.resultCard() != nil {
		return false
	}

	const gaps = 6 // at both ends of the header, and around the headline
	x := gaps + cell.Width("ddsctl ▸ "+m.watch.session.Project)
	for _, p := range m.headline(false) {
		x += cell.Width(p.text)
		if x > width && (p.ink == cell.Bad || p.ink == cell.Warn) {
			return true
		}
	}
	return false
}

const liveState = "● live"

// stale is the time without new data after which the header shows a warning.
const stale = 4 * time.Second

// state returns the text at the right end of the header, which shows whether the data is live.
func (m *Model) state() (string, cell.Ink) {
	clock := m.options.Now().Format("15:04:05")
	switch {
	case m.resultCard() != nil && m.atResult():
		return "‖ replay held", cell.Warn
	case m.resultCard() != nil:
		return "‖ result", cell.Warn
	case m.screen == screenPicker, m.betweenLabs():
		return clock, cell.Dim
	case m.timeline.paused:
		return m.moment(), cell.Warn
	case m.lost != nil:
		return "✗ connection lost, retrying", cell.Bad
	case m.ended && m.watch != nil && m.watch.session.Replay:
		return "■ end of replay", cell.Warn
	case m.ended:
		return "■ lab stopped", cell.Warn
	case m.watch != nil && m.watch.session.Replay:
		return "▸ replay " + m.last.Time.Format("15:04:05"), cell.Info
	case m.seen.IsZero():
		return "◐ waiting", cell.Warn
	case m.last.EngineLost() != "":
		return "✗ engine unreachable, retrying", cell.Bad
	}
	if age := m.options.Now().Sub(m.seen); age > stale {
		return "◐ data is " + figure.Duration(age) + " old", cell.Warn
	}
	if series.LinksUnmeasured(m.last) {
		return "◐ links not measured", cell.Warn
	}
	return clock + " " + liveState, cell.Good
}

// outOfReach returns why the lab or its engine cannot be reached at the moment, or "" if it can.
func (m *Model) outOfReach() string {
	switch {
	case m.timeline.paused:
		return ""
	case m.lost != nil:
		return m.lost.err.Error()
	case m.ended || m.watch != nil && m.watch.session.Replay:
		return ""
	}
	return m.last.EngineLost()
}

// tabKeys are the keys of the pages, as the tabs show them.
var tabKeys = [pages]string{"1", "2", "3", "4", "5", "6", "7", "8", "9", "t:", "T:"}

// allTabsWidth is the number of columns that the tabs of all pages need.
const allTabsWidth = 96

func (m *Model) drawTabs(r cell.Region) {
	x, gap := 1, 2
	if r.W < 82 || r.W >= allTabsWidth && r.W < allTabsWidth+int(pages) { // so that all numbered pages fit into 80 columns
		gap = 1
	}
	short := r.W < 76 || r.W < allTabsWidth && m.page >= pageRequests
	for i, name := range pageNames {
		p := page(i)
		style, number := cell.In(cell.Dim), cell.In(cell.Faint)
		if p == m.page {
			style, number = cell.In(cell.Focus).With(cell.Bold|cell.Underline), cell.In(cell.Focus)
		}
		if short && p != m.page {
			name = name[:min(len(name), 3)]
		}
		if x+len(tabKeys[p]+name)+1 > r.W {
			break
		}
		start := x
		x += r.Text(x, 0, tabKeys[p], number, r.W-x)
		x += r.Text(x, 0, name, style, r.W-x)
		m.hittable(r.Sub(start, 0, x-start, 1), func(int, int) tea.Cmd { m.goTo(p); return nil }, nil)
		x += gap
	}
	if filter := m.filters[m.page]; filter != "" {
		r.Right(r.W-1, 0, " /"+filter, cell.In(cell.Warn).With(cell.Bold), max(r.W-x, r.W/4))
	}
}
