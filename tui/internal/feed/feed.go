// Package feed follows one lab, and keeps what it has reported: Snapshots, events and log lines. One moment of that is
// on display. To go back in time, the feed rebuilds the moment from the Snapshots up to there, so pages need not know
// about it.
package feed

import (
	"context"
	"fmt"
	"iter"
	"sync"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/outcome"
	"github.com/ddsctl/ddsctl/tui/history"
	"github.com/ddsctl/ddsctl/tui/internal/port"
	"github.com/ddsctl/ddsctl/tui/pane"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// Moment is the lab as it is on display: the present, or an earlier time. Only the feed writes it.
type Moment struct {
	// The figures of all workloads and links in Snapshot cover Period, unlike those in the lists of Snapshots.
	Snapshot telemetry.Snapshot
	Period   time.Duration
	History  *history.History
	Memory   *topology.Memory
	Outcome  *outcome.Tracker
	Events   []telemetry.Event
	Lines    []pane.LogLine
}

// Feed is what is known about one lab, from its opening until Close.
type Feed struct {
	Moment

	// Session changes when a handover ends.
	Session *port.Session

	ctx      context.Context
	now      func() time.Time
	watch    *watch // nil before Start and after Close
	handover handover
	closing  sync.WaitGroup

	timeline timeline
	items    itemIndex
	readers  readers
	earlier  []telemetry.Snapshot // what an earlier dashboard has seen, until the first Snapshot arrives
	seen     time.Time
	lost     error
	ended    bool
}

// New returns the feed of a session. past is what Keep has returned for the same lab, or nil.
func New(ctx context.Context, s *port.Session, now func() time.Time, past *Past) *Feed {
	f := &Feed{Session: s, ctx: ctx, now: now}
	if past == nil {
		f.History, f.Memory, f.earlier = history.New(), topology.NewMemory(), s.Past
		f.Outcome = outcome.New(s.Outcome)
	} else {
		f.History, f.Memory, f.timeline = past.history, past.memory, past.timeline
		f.Outcome = past.outcome
		f.Outcome.Declare(s.Outcome)
		f.markGap(past.seen)
	}

	if s.Source == nil { // there is no lab
		return f
	}
	if played := s.Source.Recording(); played != nil {
		f.timeline.all, f.timeline.replay = played.Recorded, &played.Replay
		f.timeline.tape.Tape = played.Tape
	}
	return f
}

// Start begins to follow the session. Next delivers its messages.
func (f *Feed) Start() { f.watch = startWatch(f.ctx, f.Session, f.Session.Source) }

// Next returns a command that waits for the next Message.
func (f *Feed) Next() tea.Cmd {
	if f.watch == nil {
		return nil
	}
	return f.watch.next()
}

// Arrived returns the news that Next would deliver without waiting.
func (f *Feed) Arrived() iter.Seq[any] {
	return func(yield func(any) bool) {
		for len(f.watch.out) > 0 {
			if news, _ := f.Accept(Message{<-f.watch.out, f.watch}); !yield(news) {
				return
			}
		}
	}
}

// Close stops following the lab, and closes its session.
func (f *Feed) Close() {
	f.handover.cancel()
	if f.watch != nil {
		f.watch.close()
		f.watch = nil
	}
	f.closing.Wait()
}

// Accept unwraps a message, and returns the command that waits for the one after it. news is nil if there is nothing to
// process, as for a late message from another lab.
func (f *Feed) Accept(msg Message) (news any, next tea.Cmd) {
	if p, panicked := msg.News.(panicked); panicked {
		panic(fmt.Sprintf("%v\n%s", p.value, p.stack))
	}

	switch msg.watch {
	case f.handover.watch:
		return f.warmUp(msg.News), msg.watch.next()
	case f.watch:
		return msg.News, msg.watch.next()
	}
	return nil, nil
}

// Take adds a Snapshot, and reports whether the lab still exists. shown adapts the Snapshot for the topology and the
// panels; it can be nil.
func (f *Feed) Take(s telemetry.Snapshot, shown func(telemetry.Snapshot) telemetry.Snapshot) bool {
	f.lost, f.seen = nil, f.now()
	f.ended = len(s.Nodes) == 0 && len(f.Memory.Names()) > 0 // all its containers are gone, so it was taken down
	if f.ended && f.timeline.replay == nil {
		return false
	}

	f.recall(shown)
	f.absorb(s, shown)
	return true
}

// absorb adds a Snapshot to the timeline and, unless the display is paused, shows it.
func (f *Feed) absorb(s telemetry.Snapshot, shown func(telemetry.Snapshot) telemetry.Snapshot) {
	f.timeline.add(s)
	f.addEvents(s)
	if f.timeline.paused || f.ended {
		return
	}

	f.History.Add(s)
	if shown != nil {
		s = shown(s)
	}
	f.Snapshot, f.Period = AlignSnapshot(s, f.timeline.shown)
	f.Memory.Ignored = f.Session.Outcome.Ignore
	f.Memory.UpdateWith(s, f.Snapshot)
	f.Outcome.Add(f.Snapshot)
}

// Lose records that the lab cannot be reached.
func (f *Feed) Lose(lost Lost) {
	f.lost = lost.Err
	if lost.Attempt == 1 {
		f.Report("error", "cannot reach the lab: "+lost.Err.Error())
	}
}

// End records that no more Snapshots will come.
func (f *Feed) End() { f.ended = true }

// Lost returns why the lab cannot be reached, or nil.
func (f *Feed) Lost() error { return f.lost }

// Ended reports whether the lab has stopped, or the replay has reached its end.
func (f *Feed) Ended() bool { return f.ended }

// Seen returns when the last Snapshot arrived, or zero before the first one.
func (f *Feed) Seen() time.Time { return f.seen }
