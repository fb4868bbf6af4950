package tui

import (
	"fmt"
	"strings"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/tui/internal/bar"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
)

// View returns the current frame. It is only computed again if something has changed.
func (m *Model) View() tea.View {
	m.refresh()
	v := tea.NewView(m.redraw.frame)
	v.Cursor = m.screen.Cursor()
	v.AltScreen = true
	v.ReportFocus = true
	v.WindowTitle = strings.TrimSpace("ddsctl " + cell.Sanitize(m.lab.Project()))

	// At a prompt, the mouse selects commands, and terminals turn the wheel into arrow keys.
	if !m.mouseOff && !m.redraw.prompting {
		v.MouseMode = tea.MouseModeCellMotion
	}
	return v
}

// refresh draws what has changed.
func (m *Model) refresh() {
	r := &m.redraw
	switch {
	case r.dirty && m.screen.Width > 0:
		m.Frame()
		r.drawn = m.screen.Now()
	case r.moved:
		m.screen.Step()
	default:
		return
	}

	r.dirty, r.moved = false, false
	r.frame = m.screen.Canvas().Encode(&m.screen.Look.Theme.Palette)
}

// moves reports whether the last frame has dots that move.
func (m *Model) moves() bool {
	s, f := m.screen, m.lab.Feed
	visible := !m.redraw.unfocused && s.Overlay == nil && s.Moving().W > 0 && s.Tier() == screen.Graph
	flowing := !f.Paused() && !f.Ended() && f.Lost() == nil
	return visible && flowing && !s.Still && m.lab.Graph.Moving()
}

// Frame draws the whole screen.
func (m *Model) Frame() *cell.Canvas {
	m.redraw.frames++
	r := m.screen.Begin()
	if m.screen.Tier() == screen.TooSmall {
		r.Text(0, 0, "ddsctl needs", cell.In(cell.Warn), r.W)
		r.Text(0, 1, fmt.Sprintf("%d×%d or more", screen.MinWidth, screen.MinHeight), cell.In(cell.Warn), r.W)
		return m.screen.Canvas()
	}

	bars := bar.Bars{Env: m.tabs.Env(), Status: m.page().Status()}
	m.redraw.prompting = bars.Status.Prompt != nil
	m.lab.Graph.Focus(bars.Status.Focus)
	bars.DrawHeader(r.Sub(0, 0, r.W, 1))

	body := r.Sub(0, 1, r.W, r.H-2)
	if bars.Status.NoTabs {
		m.page().Draw(body)
	} else {
		m.tabs.Draw(r.Sub(0, 1, r.W, 1), bars.Status.Filter)
		m.page().Draw(bars.DrawRecordedStep(r.Sub(0, 2, r.W, r.H-3)))
	}

	bars.Keys = m.keys() // drawing can change what is marked
	bars.DrawFooter(r.Sub(0, r.H-1, r.W, 1))
	if m.screen.Overlay != nil {
		m.screen.Overlay.Draw(body)
	}
	return m.screen.Canvas()
}

// Frames returns the number of frames computed so far, for tests that check that an idle dashboard does nothing.
func (m *Model) Frames() int { return m.redraw.frames }
