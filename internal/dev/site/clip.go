package main

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/dev/replay"
	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/learn/recording/builtin"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
)

// The sizes of the terminals in which a clip is drawn.
const (
	wideColumns   = 80
	narrowColumns = 52 // its letters are about 11 pixels high on a phone
	// lessonRows is the most that a lesson can have without the dashboard's tabs, which would do nothing on a page.
	lessonRows = 29
	cardRows   = 17
)

const (
	// longestClip is how long a visitor waits for a moment. A longer clip is played faster.
	longestClip = 8 * time.Second
	// history is how much the views know of the time before a clip. More would show the lesson's earlier steps.
	history = 3 * time.Second
)

// clip is the part of a recording that leads to the moment of a step. Each Snapshot is a frame.
type clip struct {
	lab     string
	step    moment.Played
	views   []format.View
	outcome format.Outcome
	seen    []telemetry.Snapshot // from the beginning of the recording to the moment
}

// clipOf returns the clip of the step with a heading or an ID.
func clipOf(ctx context.Context, lab *labs.Lab, r recording.Recording, step string) (clip, error) {
	steps := r.Played(builtin.StepsOf(ctx, lab))
	at := slices.IndexFunc(steps, func(s moment.Played) bool { return s.Name == step && s.Found != nil })
	if at < 0 {
		return clip{}, fmt.Errorf("the step %q has no recorded moment: add one, or change %s", step, scriptsFile)
	}
	c := clip{lab: lab.Slug, step: steps[at], views: lab.Format.Views, outcome: lab.Format.Outcome}
	c.step.From = time.Time{} // its view is on display from the first frame
	c.seen = period.Until(r.Snapshots, c.step.Found.At)
	return c, nil
}

// until returns the Snapshots from which a frame at a time is drawn.
func (c clip) until(t time.Time) []telemetry.Snapshot {
	return period.Until(c.seen, t)[len(period.Until(c.seen, c.step.Found.From.Add(-history))):]
}

// draw returns what a lesson shows of its lab after some Snapshots.
func (c clip) draw(ctx context.Context, seen []telemetry.Snapshot, columns int, covered bool) (*cell.Canvas, error) {
	f := replay.Frame{Seen: seen, Views: c.views, Outcome: c.outcome, Step: &c.step, Lesson: true, Covered: covered}
	f.Width, f.Height = columns, lessonRows
	canvas, _, err := f.Draw(ctx, c.lab)
	if err != nil {
		return nil, err
	}
	return canvas.Rows(0, len(replay.LabLines(canvas, &cell.Palette{Plain: true}))), nil
}

// result draws the card that ends the clip.
func (c clip) result(ctx context.Context, columns int) (*cell.Canvas, error) {
	return recording.Recording{Snapshots: c.seen}.DrawCard(ctx, c.step, c.views, columns, cardRows)
}

// film draws the experiment, unless nothing happens in it, and then its result card.
func (c clip) film(ctx context.Context, columns int) (all film, err error) {
	scene := c.step.Found.In(c.seen)
	frames := scene.Seen[:len(scene.Seen)-1]
	if scene.Uneventful() {
		frames = nil
	}

	stays := min(time.Second, longestClip/time.Duration(len(frames)+1))
	for _, frame := range frames {
		canvas, err := c.draw(ctx, c.until(frame.Time), columns, false)
		if err != nil {
			return nil, err
		}
		all = append(all, shot{canvas, stays})
	}

	result, err := c.result(ctx, columns)
	if err != nil {
		return nil, err
	}
	return append(all, shot{result.Rows(0, cardRows), stays}), nil // with room for the visitor's prediction
}
