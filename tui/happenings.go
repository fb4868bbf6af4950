package tui

import (
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// addEvent adds an event to the timeline and, unless the display is paused, to the list. The rows of a list that the user
// has scrolled stay in place.
func (m *Model) addEvent(e telemetry.Event) {
	t := &m.timeline
	t.events = tail(append(t.events, e), kept(keptEvents, &m.scroll[pageEvents], &m.strip))
	if t.paused {
		return
	}
	m.events = t.events
	m.scroll[pageEvents].Hold(len(pane.FilterEvents([]telemetry.Event{e}, m.filters[pageEvents])))
	m.strip.Hold(len(pane.FilterEvents([]telemetry.Event{e}, m.filters[pageTopology])))
}

// addEvents adds the events of a Snapshot.
func (m *Model) addEvents(s telemetry.Snapshot) {
	for _, e := range s.Events {
		if m.watch != nil && !m.watch.session.Replay {
			e.Time = e.Time.Local() // shown in local time; a recording keeps its own time
		}
		m.addSeen(e, s.Faults)
	}
}

// log adds log lines in the same way. A line without a time gets that of its arrival.
func (m *Model) log(lines []pane.LogLine) {
	t, now := &m.timeline, m.options.Now()
	for _, l := range lines {
		if l.Time.IsZero() {
			l.Time = now
		}
		t.lines = tail(append(t.lines, l), pastLines)
	}
	if t.paused {
		return
	}
	m.scroll[pageLogs].Hold(len(pane.FilterLogs(lines, m.logNode, m.filters[pageLogs])))
	m.lines = tail(t.lines, kept(keptLines, &m.scroll[pageLogs]))
	m.dirty = m.dirty || m.page == pageLogs
}

// kept returns the number of entries to keep. It is higher while the user reads older ones.
func kept(usual int, scrolls ...*pane.Scroll) int {
	if slices.ContainsFunc(scrolls, func(s *pane.Scroll) bool { return s.Back > 0 }) {
		return 5 * usual
	}
	return usual
}

// causeTime is how long after its effect a fault can be reported.
const causeTime = 3 * time.Second

// addSeen adds an event of a Snapshot. A fault is reported after it has taken effect, so its event is inserted before
// those of the containers that ended because of it.
func (m *Model) addSeen(e telemetry.Event, faults []telemetry.Fault) {
	m.addEvent(e)
	cause := slices.IndexFunc(faults, func(f telemetry.Fault) bool { return e.Kind == "fault" && f.ID == e.Fault })
	if cause < 0 {
		return
	}
	events := m.timeline.events
	last, at := len(events)-1, len(events)-1
	for i := last - 1; i >= 0 && e.Time.Sub(events[i].Time) <= causeTime; i-- {
		if old := events[i]; old.Kind == "container" && old.Severity != "info" && slices.Contains(faults[cause].Nodes, old.Node) {
			at = i
		}
	}
	if at < last {
		e.Time = events[at].Time
		copy(events[at+1:], events[at:last])
		events[at] = e
	}
}
