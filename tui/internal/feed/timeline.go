package feed

import (
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/tui/history"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/pane"
	"github.com/ddsctl/ddsctl/tui/record"
)

// timeline is everything that the dashboard can go back to. It grows while the display is paused.
type timeline struct {
	deeds []Deed

	all    []telemetry.Snapshot // the last few minutes, or a whole recording; only a tape changes its elements
	shown  []telemetry.Snapshot // those up to the moment on display
	gaps   []time.Time          // the times of the Snapshots after which the lab was not watched
	events []telemetry.Event
	lines  []pane.LogLine
	replay *record.Replay // nil unless all is a recording
	paused bool
	tape   tape // of a long recording
	// archive has the single requests of a live lab or a tape, which its Snapshots in all and shown lack.
	archive Archive
	// latest are the complete Snapshots with which the chart of a prediction begins.
	latest []telemetry.Snapshot
}

const (
	// LeadIn is the period for which the feed keeps complete Snapshots.
	LeadIn = 5 * time.Second
	// spareLength is the number of Snapshots after which the memory of dropped ones is released.
	spareLength = 20
)

// reach returns how many Snapshots like s are kept. It is less for a project with very many links.
func reach(s telemetry.Snapshot) int {
	const (
		usualLinks = 400
		shortest   = 64 // they cover maxPeriod
	)
	return max(history.Keep*usualLinks/max(len(s.Links), usualLinks), shortest)
}

// add appends a Snapshot. While the display is paused, it keeps twice as many, so that the moment stays in reach.
func (t *timeline) add(s telemetry.Snapshot) {
	switch {
	case t.replay == nil && t.paused:
		t.push(s, 2*reach(s))
	case t.replay == nil:
		t.push(s, reach(s))
		t.shown = t.all
	case !t.paused:
		t.extend()
		t.shown = t.all[:min(len(t.shown)+1, len(t.all))]
		if t.tape.Tape != nil {
			t.advance(s)
		}
	}
}

// push appends a Snapshot of a live lab, and drops those beyond a limit.
func (t *timeline) push(s telemetry.Snapshot, limit int) {
	if len(t.all) == cap(t.all) { // append would make room for hundreds, and keep as many dropped ones alive
		t.all = append(make([]telemetry.Snapshot, 0, len(t.all)+spareLength), t.all...)
		t.archive.Keep(t.all, t.shown)
	}
	t.all = screen.KeepLast(append(t.all, t.archive.Take(telemetry.ForDrawing(s))), limit)
	t.latest = slices.DeleteFunc(append(t.latest, s), func(old telemetry.Snapshot) bool {
		return s.Time.Sub(old.Time).Abs() > LeadIn
	})
}

// position returns the index in all of the moment on display, or -1 if that has been dropped.
func (t *timeline) position() int {
	if t.replay != nil || len(t.shown) == 0 {
		return len(t.shown) - 1
	}
	now := t.shown[len(t.shown)-1].Time
	return slices.IndexFunc(t.all, func(s telemetry.Snapshot) bool { return s.Time.Equal(now) })
}

// gapBefore reports whether the lab was not watched just before all[i].
func (t *timeline) gapBefore(i int) bool {
	return i > 0 && slices.ContainsFunc(t.gaps, func(gap time.Time) bool { return gap.Equal(t.all[i-1].Time) })
}

// faultChanges reports whether a fault begins or ends with all[i].
func (t *timeline) faultChanges(i int) bool {
	same := func(a, b telemetry.Fault) bool { return a.ID == b.ID }
	return i > 0 && !slices.EqualFunc(t.all[i-1].Faults, t.all[i].Faults, same)
}

// next returns the nearest index in a direction for which found is true, or the first one outside of all.
func (t *timeline) next(by int, found func(i int) bool) int {
	t.extend()
	i := t.position() + by
	for i >= 0 && i < len(t.all) && !found(i) {
		i += by
	}
	return i
}

// All returns the Snapshots of the last minutes, or a whole recording, oldest first. Their single requests may be in
// the Archive.
func (f *Feed) All() []telemetry.Snapshot { return f.timeline.all }

// Shown returns those of All up to the moment on display.
func (f *Feed) Shown() []telemetry.Snapshot { return f.timeline.shown }

// Position returns the index in All of the moment on display, or -1 if that has been dropped.
func (f *Feed) Position() int { return f.timeline.position() }

// Complete returns the Snapshots of the LeadIn, with all that checks read.
func (f *Feed) Complete() []telemetry.Snapshot { return f.timeline.latest }

// Archive returns the single requests of a live lab.
func (f *Feed) Archive() *Archive { return &f.timeline.archive }

// Since returns the Snapshots after a time, up to the moment on display.
func (f *Feed) Since(t time.Time) []telemetry.Snapshot {
	return f.timeline.shown[len(period.Until(f.timeline.shown, t)):]
}

// Unbroken returns up to n Snapshots before the moment on display, with their requests and without a gap.
func (f *Feed) Unbroken(n int) []telemetry.Snapshot {
	past := f.timeline.archive.Whole(screen.KeepLast(f.timeline.shown, n)...)
	for _, gap := range f.timeline.gaps {
		i := slices.IndexFunc(past, func(s telemetry.Snapshot) bool { return s.Time.Equal(gap) })
		if i+1 < len(past) {
			past = past[i+1:]
		}
	}
	return past
}

// Latest returns the newest Snapshot, also while an earlier one is on display.
func (f *Feed) Latest() telemetry.Snapshot {
	if t := &f.timeline; t.paused {
		return t.all[len(t.all)-1]
	}
	return f.Snapshot
}
