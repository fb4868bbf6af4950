package feed

import (
	"cmp"
	"slices"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/outcome"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/tui/history"
	"github.com/ddsctl/ddsctl/tui/internal/port"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// settleLength is the number of Snapshots from which the topology of a moment is rebuilt.
const settleLength = 120

// Paused reports whether the display stays at one moment.
func (f *Feed) Paused() bool { return f.timeline.paused }

// Recorded reports whether the feed has a whole recording to move through.
func (f *Feed) Recorded() bool { return f.timeline.replay != nil }

// Pause holds the display at its moment.
func (f *Feed) Pause() {
	if len(f.timeline.shown) > 0 {
		f.timeline.paused, f.Events = true, slices.Clone(f.Events)
	}
}

// Toggle pauses the display, or resumes it.
func (f *Feed) Toggle() tea.Cmd {
	t := &f.timeline
	switch {
	case !t.paused:
		f.Pause()
		return nil
	case t.replay == nil:
		f.Present()
		return nil
	}

	rest := port.Recording{Replay: *t.replay}
	rest.From += len(t.shown)
	f.watch.stop()
	t.paused, f.ended, f.watch = false, false, startWatch(f.ctx, f.Session, rest)
	return f.watch.next()
}

// The speeds between which keys change that of a recording. A flag can set any other.
const slowest, fastest = 0.125, 8

// ChangeSpeed multiplies the speed of a recording, and returns the new one.
func (f *Feed) ChangeSpeed(factor float64) (speed float64, cmd tea.Cmd) {
	replay := f.timeline.replay
	replay.Speed = min(max(cmp.Or(replay.Speed, fastest)*factor, slowest), fastest) // 0 is faster than any
	if f.Paused() || f.Ended() {
		return replay.Speed, nil
	}

	f.Pause()
	return replay.Speed, f.Toggle()
}

// PlayFrom plays a recording from its first Snapshot after a time.
func (f *Feed) PlayFrom(t time.Time) tea.Cmd {
	f.seek(len(period.Until(f.timeline.all, t)))
	return f.Toggle()
}

// PauseBefore pauses a recording at its last Snapshot before a time.
func (f *Feed) PauseBefore(t time.Time) {
	f.seek(len(period.Until(f.timeline.all, t.Add(-time.Nanosecond))) - 1)
}

// Present returns a live lab to the present, so that the user sees the effect of a command.
func (f *Feed) Present() {
	if t := &f.timeline; t.paused && t.replay == nil {
		f.seek(len(t.all) - 1)
		t.paused, f.Events, f.Lines = false, t.events, screen.KeepLast(t.lines, keptLines)
	}
}

// Step pauses the display at the next (1) or previous (-1) Snapshot.
func (f *Feed) Step(by int) {
	f.timeline.extend()
	f.seek(f.timeline.position() + by)
}

// Jump pauses the display at least a distance later (1) or earlier (-1), as far as there are Snapshots.
func (f *Feed) Jump(by int, distance time.Duration) {
	t := &f.timeline
	f.seek(t.next(by, func(i int) bool { return t.all[i].Time.Sub(f.Snapshot.Time)*time.Duration(by) >= distance }))
}

// SeekFault pauses the display at the next (1) or previous (-1) start or end of a fault, or at a time for which isStop
// is true. It reports whether there is one.
func (f *Feed) SeekFault(by int, isStop func(time.Time) bool) bool {
	t := &f.timeline
	i := t.next(by, func(i int) bool { return t.faultChanges(i) || isStop(t.all[i].Time) })
	if i < 0 || i >= len(t.all) {
		return false
	}

	f.seek(i)
	return true
}

// OnSeek calls jumped whenever the display has jumped to another moment.
func (f *Feed) OnSeek(jumped func()) { f.readers.seek = append(f.readers.seek, jumped) }

// seek pauses the display at all[at], and builds its Moment from the Snapshots up to there.
func (f *Feed) seek(at int) {
	t := &f.timeline
	if len(t.all) == 0 {
		return
	}
	at = min(max(at, 0), len(t.all)-1)
	first := max(at+1-history.Keep, 0)
	if t.tape.Tape != nil {
		first = t.load(f.ctx, at)
	}
	t.paused, t.shown = true, t.all[:at+1]

	f.Snapshot, f.Period = AlignSnapshot(t.all[at], t.shown)
	f.History, f.Outcome = history.New(), outcome.New(f.Session.Outcome)
	f.Memory.Reset()
	for i := first; i <= at; i++ {
		if t.gapBefore(i) {
			f.History.Add(telemetry.Snapshot{Time: t.all[i].Time})
			f.Outcome.Skip()
		}
		f.History.Add(t.all[i])
		if i == at {
			f.Outcome.Add(f.Snapshot)
		} else {
			f.Outcome.Add(t.all[i])
		}

		switch {
		case len(t.all[i].Nodes) == 0:
		case i == at:
			f.Memory.UpdateWith(t.archive.Whole(t.all[i])[0], f.Snapshot)
		case at-i < settleLength*reach(t.all[at])/history.Keep:
			f.Memory.Update(t.archive.Whole(t.all[i])[0])
		}
	}

	f.rewindLists()
	for _, jumped := range f.readers.seek {
		jumped()
	}
}

// rewindLists limits the events and the log lines to those up to the moment on display.
func (f *Feed) rewindLists() {
	t, now := &f.timeline, f.Snapshot.Time
	if t.replay != nil {
		t.events = nil
		for _, s := range t.shown {
			f.addEvents(s)
		}
	}

	f.Events = slices.DeleteFunc(slices.Clone(t.events), func(e telemetry.Event) bool { return e.Time.After(now) })
	lines := slices.DeleteFunc(slices.Clone(t.lines), func(l pane.LogLine) bool { return l.Time.After(now) })
	f.Lines = screen.KeepLast(lines, keptLines)
}

// HasFaults reports whether a fault begins or ends in any of the Snapshots.
func (f *Feed) HasFaults() bool {
	for i := range f.timeline.all {
		if f.timeline.faultChanges(i) {
			return true
		}
	}
	return false
}
