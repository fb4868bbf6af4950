package lecture

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/lecture/poll"
	"github.com/ddsctl/ddsctl/internal/lecture/slide"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
	"github.com/ddsctl/ddsctl/tui"
	"github.com/ddsctl/ddsctl/tui/lessonport"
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

	drawn   time.Time // of the last Snapshot in body
	due     time.Time // of the next frame
	setUp   time.Time // of the last Snapshot that was drawn as a part of the set-up
	body    slide.Block
	caption string
}

// begin closes the vote, and shows a run.
func (l *lecture) begin(r *run) {
	l.stop()
	l.run = r
	l.Page = 0
	if l.item().isVoting() {
		l.turn(counted)
	}
}

// stop ends the run, if there is one.
func (l *lecture) stop() {
	if l.run != nil {
		l.run.cancel()
	}
	l.run = nil
}

// replay plays an item from the lab's recording.
func (l *lecture) replay(it *item) {
	step, began := l.recordedStep(it), l.now()
	from, to := it.recorded.Begun(step.Name), step.To
	speed := 1 + to.Sub(from)/longestReplay
	label := "▸ RECORDING, not the live lab"
	if speed > 1 {
		label += fmt.Sprintf(", at %d times the speed", speed)
	}
	l.begin(&run{source: recorded, label: label, cancel: func() {}})
	l.run.progress = func() (recording.Recording, bool, error) {
		r, at := *it.recorded, from.Add(l.now().Sub(began)*speed)
		if !at.After(to) {
			r.Snapshots = period.Until(r.Snapshots, at)
		}
		return r, at.After(to), nil
	}
}

// recordedStep returns an item's step in the lab's recording, or nil.
func (l *lecture) recordedStep(it *item) *moment.Played {
	if it.recorded == nil || it.demo == nil || slices.Contains(it.outdated, it.scene.Name) {
		return nil
	}
	if it.fixes != nil && slices.Contains(it.outdated, it.fixes.scene.Name) { // its card compares the two
		return nil
	}
	return stepIn(it.recorded.Played(nil), it)
}

func stepIn(played []moment.Played, it *item) *moment.Played {
	if i := slices.IndexFunc(played, func(p moment.Played) bool { return p.Name == it.scene.Name }); i >= 0 {
		return &played[i]
	}
	return nil
}

// advance does all that needs no key.
func (l *lecture) advance(ctx context.Context) {
	l.follow(ctx)
	l.prepareAhead(ctx)
	l.drawDiagram()
	l.save()
}

// follow draws the demonstration if it has news, and concludes the item when it is over. Behind a cover, the
// result waits, so that no phone shows it before the projector does.
func (l *lecture) follow(ctx context.Context) {
	run, it := l.run, l.item()
	if !l.watching() {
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
	run.caption = it.caption(r, run.source == live && l.activity().Measuring)
	switch {
	case run.caption == settingUp:
		run.setUp = run.drawn
	case it.endsWithEvent(): // a view would compare the result with the set-up
		seen = seen[min(len(period.Until(seen, run.setUp.Add(-1))), len(seen)-2):]
	}

	frame := it.frame(ctx, it.scene, seen)
	var lines slide.Block
	if it.isDemonstration() {
		lines = transcript(r, it, run.drawn)
	}
	room := max(0, slide.Rows-len(frame)-2) // an empty row, and one for a long caption
	run.body = slide.Stack(frame, lines[max(0, len(lines)-room):])
	run.due = l.now().Add(drawingPause * l.now().Sub(began))
}

// sinceSetUp returns the last Snapshots, without those that show an earlier step or the set-up of an exercise.
func sinceSetUp(r recording.Recording, it *item, seen []telemetry.Snapshot) []telemetry.Snapshot {
	const calm = 3 * time.Second
	begun := r.Begun(it.scene.Name)
	from := begun.Add(-calm)
	if it.demo.Exercise != nil { // in a demonstration, the commands ahead of the fault are part of the story
		if settled, ok := it.scene.Settled(seen, begun); ok {
			from = settled.Add(-1)
		}
	}
	return seen[max(len(period.Until(seen, from)), len(seen)-drawnSnapshots):]
}

// frame returns what a lesson shows of its lab after some Snapshots: the rows between its header and its text.
func (p *part) frame(ctx context.Context, step moment.Step, seen []telemetry.Snapshot) slide.Block {
	const lessonRows = 29 // the most without the dashboard's tabs
	session := &tui.Session{Project: p.lab.Project.Name, Lab: p.lab.Slug, Replay: true}
	session.Source = tui.Recording{Recorded: seen, Steps: []moment.Played{{Step: step}}}
	if p.lab.Format != nil {
		session.Views, session.Outcome = p.lab.Format.Views, p.lab.Format.Outcome
	}
	subject := lessonport.Subject{View: step.View, Nodes: step.Nodes}
	canvas, err := tui.StillLab(ctx, tui.Options{Session: session}, subject, slide.Width, lessonRows, len(seen))
	if err != nil {
		return slide.Plain("the lab cannot be drawn: "+err.Error(), cell.Dim)
	}
	return slide.Picture(canvas)
}
