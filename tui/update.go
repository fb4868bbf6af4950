package tui

import (
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/feed"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// Update processes a message.
func (m *Model) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	cmd := m.update(msg)
	m.refresh() // the frame decides whether anything moves
	return m, tea.Batch(cmd, m.redraw.nextStep(m.moves()))
}

func (m *Model) update(msg tea.Msg) tea.Cmd {
	switch msg := msg.(type) {
	case feed.Message:
		news, next := m.lab.Feed.Accept(msg)
		return tea.Batch(m.take(news), next)
	case secondMsg:
		if !m.redraw.unfocused {
			m.redraw.soon()
		}
		return tea.Batch(second(), m.services.Queue.Advance()) // it may have waited for a Snapshot in vain
	case motionMsg:
		if m.redraw.step(m.moves()) {
			m.screen.Phase++
		}
	case tea.BlurMsg:
		m.redraw.unfocused = true
	case tea.KeyPressMsg, tea.PasteMsg:
		m.redraw.dirty = true
		return m.press(msg)
	case tea.MouseClickMsg, tea.MouseWheelMsg:
		m.redraw.dirty = true
		return m.screen.Mouse(msg.(tea.MouseMsg))
	case screen.Result:
		m.redraw.dirty = true
		return msg()
	default:
		m.adapt(msg)
	}
	return nil
}

// adapt processes the terminal's reports about itself.
func (m *Model) adapt(msg tea.Msg) {
	s := m.screen
	switch msg := msg.(type) {
	case tea.WindowSizeMsg:
		if s.Width > 0 && m.options.Resized != nil && (s.Width != msg.Width || s.Height != msg.Height) {
			m.options.Resized(msg.Width, msg.Height)
		}
		s.Width, s.Height = msg.Width, msg.Height
	case tea.FocusMsg:
		m.redraw.unfocused = false
	case tea.BackgroundColorMsg:
		s.Look.SetBackground(!msg.IsDark())
	case tea.ColorProfileMsg:
		s.Look.SetColors(msg.Profile)
	case tea.ResumeMsg:
	default:
		return
	}
	m.redraw.dirty = true
}

// take processes news from the lab on display.
func (m *Model) take(news any) tea.Cmd {
	switch news := news.(type) {
	case nil:
		return nil
	case telemetry.Snapshot:
		return m.takeSnapshot(news)
	case []pane.LogLine:
		m.redraw.dirty = m.redraw.dirty || (m.page().Status().ShowsLogs && !m.lab.Feed.Paused())
	default:
		m.redraw.dirty = true
	}
	return m.lab.Process(news)
}

func (m *Model) takeSnapshot(s telemetry.Snapshot) tea.Cmd {
	f := m.lab.Feed
	if f.Paused() && f.Recorded() { // it is played again
		return nil
	}
	if m.options.Heard != nil {
		if err := m.options.Heard(s); err != nil {
			m.options.Heard = nil
			f.Report("error", "the recording stopped: "+err.Error())
		}
	}

	cmd := m.lab.Process(s)
	if p, ok := m.page().(page.Follower); ok {
		cmd = tea.Batch(cmd, p.Follow())
	}

	// Without focus, one update per second is enough.
	if !m.redraw.unfocused || f.Ended() || m.screen.Now().Sub(m.redraw.drawn) >= time.Second {
		m.redraw.soon()
	}
	return cmd
}
