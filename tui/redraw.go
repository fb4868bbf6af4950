package tui

import (
	"time"

	tea "charm.land/bubbletea/v2"
)

// redraw decides when a frame is drawn: only if something has changed and, for animations, a few times per second while
// the terminal has the focus.
type redraw struct {
	unfocused bool
	dirty     bool // the next refresh draws the whole frame
	stale     bool // the next step of the dots does
	moved     bool // the dots have moved since the last frame
	ticking   bool // a motionMsg is on its way

	frame     string // the last one, encoded
	prompting bool   // it has a prompt
	drawn     time.Time
	frames    int
}

type (
	secondMsg struct{}
	motionMsg struct{}
)

// second triggers an update every second, for everything that shows elapsed time: the duration of faults and the age of
// the data.
func second() tea.Cmd {
	return tea.Tick(time.Second, func(time.Time) tea.Msg { return secondMsg{} })
}

// motionInterval is the time between two steps of moving dots.
const motionInterval = 160 * time.Millisecond

// soon asks for a new frame, together with the next step of the dots if they move. Sending a frame to the terminal
// costs more than computing it, however little has changed.
func (r *redraw) soon() {
	r.stale = r.ticking
	r.dirty = r.dirty || !r.ticking
}

// nextStep keeps the dots moving.
func (r *redraw) nextStep(moves bool) tea.Cmd {
	if r.ticking || !moves {
		return nil
	}
	r.ticking = true
	return tea.Tick(motionInterval, func(time.Time) tea.Msg { return motionMsg{} })
}

// step processes a motionMsg, and reports whether the dots have moved.
func (r *redraw) step(moves bool) bool {
	r.dirty = r.dirty || r.stale
	r.ticking, r.stale, r.moved = false, false, moves
	return moves
}
