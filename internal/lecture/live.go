package lecture

import (
	"context"
	"slices"
	"sync/atomic"

	"github.com/ddsctl/ddsctl/internal/learn/labtest"
	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/lecture/slide"
	"github.com/ddsctl/ddsctl/lib/activity"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// demonstrator starts a live lab, and plays steps on it.
type demonstrator interface {
	Start(ctx context.Context) error
	Play(ctx context.Context, s lesson.Step, name string, recorder *recording.Recorder, cue labtest.Cue) error
}

// experiment is the live lab's work on an item. It prepares the lab, and then waits until start is closed.
type experiment struct {
	item     *item
	recorder recording.Recorder
	start    chan struct{}
	begun    atomic.Bool // the preparation and the waiting are over
	ended    chan error
	cancel   func()
}

// startError returns why the lab could not be started, or nil.
func (l *lecture) startError() error {
	if l.alone {
		return errOnlyRecorded
	}
	if err := l.started.Load(); err != nil {
		return *err
	}
	return nil
}

// prepareAhead prepares the lab for the item that will run next, while the room reads and votes.
func (l *lecture) prepareAhead(ctx context.Context) {
	if l.run != nil || l.started.Load() == nil || l.startError() != nil {
		return
	}

	it := l.item()
	if index, ok := l.following(); ok && !it.awaitsRun() {
		it = l.items[index]
	}
	if it.awaitsRun() && (l.prepared == nil || l.prepared.item != it) {
		l.prepare(ctx, it)
	}
	if l.prepared != nil {
		l.prepared.recorder.KeepLast(drawnSnapshots) // the lecturer may talk for an hour
	}
}

func (it *item) awaitsRun() bool {
	return it.demo != nil && it.Phase != resolved && it.Outcome.Source == ""
}

func (l *lecture) prepare(ctx context.Context, it *item) {
	if l.prepared != nil {
		l.prepared.cancel()
	}

	ctx, cancel := context.WithCancel(ctx)
	e := &experiment{item: it, start: make(chan struct{}), ended: make(chan error, 1), cancel: cancel}
	cue := labtest.Cue{Start: e.start, Begun: func() { e.begun.Store(true) }}
	l.working.Go(func() { e.ended <- it.live.Play(ctx, *it.demo, it.scene.Name, &e.recorder, cue) })
	l.prepared = e
}

// demonstrate plays an item on the live lab. A preparation that has failed gets a second try.
func (l *lecture) demonstrate(ctx context.Context, it *item) {
	if l.alone {
		l.notice = errOnlyRecorded.Error()
		return
	}
	if l.prepared == nil || l.prepared.item != it || len(l.prepared.ended) > 0 {
		l.prepare(ctx, it)
	}

	e := l.prepared
	l.prepared = nil
	l.doing.Store(activity.Activity{})
	close(e.start)

	progress := func() (r recording.Recording, done bool, err error) {
		select {
		case err := <-e.ended:
			if err == nil {
				l.started.Store(&err)
			}
			return l.withCured(it, e.recorder.Recording()), true, err
		default:
		}
		if e.begun.Load() { // the room would take the preparation for the experiment
			r = e.recorder.Recording()
		}
		return r, false, nil
	}
	l.begin(&run{source: live, label: "● LIVE", cancel: e.cancel, progress: progress})
}

// withCured puts the live run that an item is the cure of before its own, so that the card compares them.
func (l *lecture) withCured(it *item, r recording.Recording) recording.Recording {
	if cured := it.cured(it.part.items); cured != nil && cured.Outcome.Source == live {
		r.Snapshots = slices.Concat(cured.Outcome.seen.Snapshots, r.Snapshots)
		r.Notes = slices.Concat(cured.Outcome.seen.Notes, r.Notes)
	}
	return r
}

// drawDiagram draws the lab at rest: from its recording, or else from the first Snapshots of the live lab.
func (l *lecture) drawDiagram() {
	const atRest = 8 // Snapshots, enough to see every link in use
	p := l.item().part
	if p.hasDiagram {
		return
	}

	var seen []telemetry.Snapshot
	switch {
	case p.recorded != nil:
		seen = p.recorded.Snapshots
	case l.prepared != nil && l.prepared.item.part == p:
		seen = l.prepared.recorder.Recording().Snapshots
	}

	caption := "" // the lab's summary would tell what is going to happen
	if p.lab.Format != nil && p.lab.Format.Pattern != "" {
		caption = "Pattern: **" + p.lab.Format.Pattern + "**. "
	}
	p.diagram = slide.Text(caption + "The diagram appears when the lab runs.")
	if len(seen) > 0 {
		p.diagram = slide.Diagram(caption+"This is the system at rest.", seen[:min(len(seen), atRest)])
	}
	p.hasDiagram = len(seen) >= atRest
}
