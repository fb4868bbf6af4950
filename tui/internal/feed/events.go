package feed

import (
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// The number of events and log lines on display, and of log lines that are kept for going back.
const (
	keptEvents = 500
	keptLines  = 2000
	pastLines  = 10 * keptLines
)

// readers are the lists on the screen that must follow the feed.
type readers struct {
	events []reader[telemetry.Event]
	lines  []reader[pane.LogLine]
	seek   []func()
}

// reader is a list that follows new entries, unless the user has scrolled it.
type reader[T any] struct {
	scroll *pane.Scroll
	filter func([]T) []T
}

// HoldEvents keeps the rows of a scrolled list of events in place while new ones arrive. filter returns those that the
// list shows.
func (f *Feed) HoldEvents(scroll *pane.Scroll, filter func([]telemetry.Event) []telemetry.Event) {
	f.readers.events = append(f.readers.events, reader[telemetry.Event]{scroll, filter})
	f.OnSeek(func() { scroll.Back, scroll.Row = 0, 0 })
}

// HoldLines does the same for a list of log lines.
func (f *Feed) HoldLines(scroll *pane.Scroll, filter func([]pane.LogLine) []pane.LogLine) {
	f.readers.lines = append(f.readers.lines, reader[pane.LogLine]{scroll, filter})
	f.OnSeek(func() { scroll.Back, scroll.Row = 0, 0 })
}

func hold[T any](readers []reader[T], added ...T) {
	for _, r := range readers {
		if r.scroll.Held() {
			r.scroll.Hold(len(r.filter(added)))
		}
	}
}

// kept returns the number of entries to keep. It is higher while the user reads older ones.
func kept[T any](usual int, readers []reader[T]) int {
	if slices.ContainsFunc(readers, func(r reader[T]) bool { return r.scroll.Back > 0 }) {
		return 5 * usual
	}
	return usual
}

// Report adds an event of the dashboard itself.
func (f *Feed) Report(severity, text string) {
	f.addEvent(telemetry.Event{Time: f.now(), Severity: severity, Kind: "ddsctl", Text: text})
}

// addEvent adds an event to the timeline and, unless the display is paused, to the list.
func (f *Feed) addEvent(e telemetry.Event) {
	t := &f.timeline
	t.events = screen.KeepLast(append(t.events, e), kept(keptEvents, f.readers.events))
	if !t.paused {
		f.Events = t.events
		hold(f.readers.events, e)
	}
}

// Log adds log lines in the same way. A line without a time gets that of its arrival.
func (f *Feed) Log(lines []pane.LogLine) {
	t, now := &f.timeline, f.now()
	for _, l := range lines {
		if l.Time.IsZero() {
			l.Time = now
		}
		f.noteItem(l)
		t.lines = screen.KeepLast(append(t.lines, l), pastLines)
	}

	if !t.paused {
		hold(f.readers.lines, lines...)
		f.Lines = screen.KeepLast(t.lines, kept(keptLines, f.readers.lines))
	}
}

// addEvents adds the events of a Snapshot.
func (f *Feed) addEvents(s telemetry.Snapshot) {
	for _, e := range s.Events {
		if isRoutineOfHelper(e, s) {
			continue
		}
		if !f.Session.Replay {
			e.Time = e.Time.Local() // shown in local time; a recording keeps its own time
		}
		f.addSeen(e, s.Faults)
	}
}

// isRoutineOfHelper reports whether an event only tells that one of ddsctl's own containers has come or gone.
func isRoutineOfHelper(e telemetry.Event, s telemetry.Snapshot) bool {
	isNodeOfLab := func(n telemetry.Node) bool { return n.Name == e.Node && n.Kind != engine.HelperClient }
	hasItsName := e.Node == engine.HelperClient || e.Node == helper.ClientService
	isClient := hasItsName && !slices.ContainsFunc(s.Nodes, isNodeOfLab)
	return e.Severity == "info" && (e.Kind == "ddsctl" || (e.Kind == "container" && isClient))
}

// causeTime is how long after its effect a fault can be reported.
const causeTime = 3 * time.Second

// addSeen adds an event of a Snapshot. A fault is reported after it has taken effect, so its event is inserted before
// those of the containers that ended because of it.
func (f *Feed) addSeen(e telemetry.Event, faults []telemetry.Fault) {
	f.addEvent(e)
	cause := slices.IndexFunc(faults, func(c telemetry.Fault) bool { return e.Kind == "fault" && c.ID == e.Fault })
	if cause < 0 {
		return
	}

	events := f.timeline.events
	last, at := len(events)-1, len(events)-1
	for i := last - 1; i >= 0 && e.Time.Sub(events[i].Time) <= causeTime; i-- {
		old := events[i]
		if old.Kind == "container" && old.Severity != "info" && slices.Contains(faults[cause].Nodes, old.Node) {
			at = i
		}
	}
	if at < last {
		e.Time = events[at].Time
		copy(events[at+1:], events[at:last])
		events[at] = e
	}
}
