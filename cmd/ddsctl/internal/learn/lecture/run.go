package lecture

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/lecture/poll"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/lecture/slide"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/internal/judge/moment"
	"github.com/ddsctl/ddsctl/internal/judge/period"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui"
	"github.com/ddsctl/ddsctl/tui/record"
)

const (
	live, recorded = poll.Live, poll.Recorded
	// longestReplay is how long the room waits for a recorded result. A longer recording is played faster.
	longestReplay = 15 * time.Second
	// A frame is drawn from the last drawnSnapshots. The pause after it is drawingPause times as long as the drawing,
	// so that a slow laptop has time for the keys and the lab.
	drawnSnapshots, drawingPause = 40, 9
)

// run is a demonstration in progress. The live lab is recorded too, so that both kinds are drawn and judged alike.
type run struct {
	source poll.Source
	label  string
	// progress returns what has happened so far, and whether that is all.
	progress func() (r recording.Recording, done bool, err error)
	cancel   func()

	drawn time.Time // of the last Snapshot in body
	due   time.Time // of the next frame
	body  slide.Block
}

// demonstrate plays an item on the live lab.
func (l *lecture) demonstrate(ctx context.Context, it *item) {
	l.stop()
	ctx, cancel := context.WithCancel(ctx)
	recorder, ended := &recording.Recorder{}, make(chan error, 1)
	l.doing.Store("")
	l.working.Go(func() { ended <- l.live.Play(ctx, *it.demo, it.scene.Name, recorder) })
	l.run = &run{source: live, label: "● LIVE", cancel: cancel, progress: func() (recording.Recording, bool, error) {
		select {
		case err := <-ended:
			if err == nil {
				l.started.Store(&err)
			}
			return l.withCured(it, recorder.Recording()), true, err
		default:
			return recorder.Recording(), false, nil
		}
	}}
}

// withCured puts the live run that an item is the cure of before its own, so that the picture compares them.
func (l *lecture) withCured(it *item, r recording.Recording) recording.Recording {
	if it.scene.Moment == nil || it.scene.Moment.Cure == nil {
		return r
	}
	for _, other := range l.items {
		if before := other.outcome; other.scene.Name == it.scene.Moment.Cure.Of && before.source == live {
			r.Snapshots = slices.Concat(before.seen.Snapshots, r.Snapshots)
			r.Notes = slices.Concat(before.seen.Notes, r.Notes)
		}
	}
	return r
}

// replay plays an item from the lab's recording.
func (l *lecture) replay(it *item) {
	l.stop()
	step, began := l.recordedStep(it), l.now()
	from, to := l.recorded.Begun(step.Name), step.To
	speed := 1 + to.Sub(from)/longestReplay
	label := "▸ RECORDING, not the live lab"
	if speed > 1 {
		label += fmt.Sprintf(", at %d times the speed", speed)
	}
	l.run = &run{source: recorded, label: label, cancel: func() {}}
	l.run.progress = func() (recording.Recording, bool, error) {
		r, at := *l.recorded, from.Add(l.now().Sub(began)*speed)
		if !at.After(to) {
			r.Snapshots = period.Until(r.Snapshots, at)
		}
		return r, at.After(to), nil
	}
}

// recordedStep returns an item's step in the lab's recording, or nil.
func (l *lecture) recordedStep(it *item) *moment.Played {
	if l.recorded == nil {
		return nil
	}
	return stepIn(l.recorded.Played(nil), it)
}

func stepIn(played []moment.Played, it *item) *moment.Played {
	if i := slices.IndexFunc(played, func(p moment.Played) bool { return p.Name == it.scene.Name }); i >= 0 {
		return &played[i]
	}
	return nil
}

// advance draws the demonstration if it has news, and concludes the item when it is over.
func (l *lecture) advance(ctx context.Context) {
	run, it := l.run, l.items[l.at]
	if run == nil {
		return
	}
	r, done, err := run.progress()
	if done {
		l.conclude(ctx, it, r, err)
		return
	}
	seen, began := sinceSetUp(r, it, r.Snapshots), l.now()
	if len(seen) < 2 || seen[len(seen)-1].Time.Equal(run.drawn) || began.Before(run.due) { // rates need two Snapshots
		return
	}
	run.drawn = seen[len(seen)-1].Time
	frame, lines := l.frame(ctx, moment.Played{Step: it.scene}, seen), transcript(r, it, run.drawn)
	room := max(0, slide.Rows-len(frame)-1)
	run.body = slide.Stack(frame, lines[max(0, len(lines)-room):])
	run.due = l.now().Add(drawingPause * l.now().Sub(began))
}

// sinceSetUp returns the last Snapshots, without those that show an earlier step.
func sinceSetUp(r recording.Recording, it *item, seen []telemetry.Snapshot) []telemetry.Snapshot {
	const calm = 3 * time.Second
	return seen[max(len(period.Until(seen, r.Begun(it.scene.Name).Add(-calm))), len(seen)-drawnSnapshots):]
}

func (l *lecture) conclude(ctx context.Context, it *item, r recording.Recording, err error) {
	o := outcome{source: l.run.source, seen: r, problem: err}
	l.stop()
	if err == nil {
		o.problem = o.judge(ctx, it)
	}
	switch step := stepIn(r.Played(moment.StepsOf(l.lab.Format)), it); {
	case step == nil || o.problem != nil:
	case step.Found != nil:
		o.frame = l.frame(ctx, *step, period.Until(r.Snapshots, step.Found.At))
	case it.demo.Exercise == nil: // after an exercise, the lab is healed already
		o.frame = l.frame(ctx, *step, sinceSetUp(r, it, period.Until(r.Snapshots, step.To)))
	}
	switch {
	case o.problem == nil:
		it.outcome, it.phase = o, resolved
	case it.phase == resolved:
		l.notice = "? That run gave no result, so this is still the earlier one."
	default:
		it.outcome, it.phase = o, undecided
	}
	l.hall.Show(l.topic())
}

// frame returns what a lesson shows of its lab after some Snapshots: the rows between its header and its text.
func (l *lecture) frame(ctx context.Context, step moment.Played, seen []telemetry.Snapshot) slide.Block {
	const lessonRows = 29 // the most without the dashboard's tabs
	step.From = time.Time{}
	session := &tui.Session{Project: l.lab.Project.Name, Lab: l.lab.Slug, Replay: true}
	session.Source = recording.Replay{Replay: record.Replay{Recorded: seen}, Steps: []moment.Played{step}}
	if l.lab.Format != nil {
		session.Views = l.lab.Format.Views
	}
	subject := tui.Subject{View: step.View, Nodes: step.Nodes}
	canvas, _, err := tui.StillLesson(ctx, tui.Options{Session: session}, subject, slide.Width, lessonRows, len(seen))
	if err != nil {
		return slide.Plain("the lab cannot be drawn: "+err.Error(), cell.Dim)
	}
	above, _, _ := strings.Cut(canvas.Encode(&cell.Palette{Plain: true}), "\n─ learn ─")
	return slide.Picture(canvas)[1 : 1+strings.Count(strings.TrimRight(above, "\n "), "\n")]
}
