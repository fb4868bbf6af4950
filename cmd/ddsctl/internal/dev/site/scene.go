package main

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/dev/replay"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/internal/judge/moment"
	"github.com/ddsctl/ddsctl/internal/judge/period"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/record"
)

// The sizes of the terminals in which a scene is drawn.
const (
	wideColumns   = 80
	narrowColumns = 52 // its letters are about 11 pixels high on a phone
	// lessonRows is the most that a lesson can have without the dashboard's tabs, which would do nothing on a page.
	lessonRows = 29
)

// A recording has one Snapshot per second, and each is a frame. These are numbers of frames.
const (
	leadIn        = int(moment.LeadIn / time.Second) // before the question
	longestSearch = 12                               // before the step's fault, for a healthy one
)

// scene is the part of a recording that a lab's page plays: the healthy lab, and then the step up to the main moment.
type scene struct {
	lab   string
	step  moment.Played
	views []format.View
	seen  []telemetry.Snapshot // from the beginning of the recording to the moment
	// healthy and broken are the indexes in seen of the frames before and after the question.
	healthy, broken []int
}

// sceneOf returns the scene of a lab's main moment.
func sceneOf(lab *labs.Lab, r recording.Recording) (scene, error) {
	steps := r.Played(moment.StepsOf(lab.Format))
	at := slices.IndexFunc(steps, func(s moment.Played) bool { return s.Found != nil && s.Found.Main })
	if at < 0 {
		return scene{}, errors.New("its recording has no main moment: give one moment of its lesson `main: true`")
	}
	s := scene{lab: lab.Slug, step: steps[at], views: lab.Format.Views}
	s.step.From = time.Time{} // its view is on display from the first frame
	s.seen = period.Until(r.Snapshots, s.step.Found.At)
	s.chooseFrames(len(replay.AtRest(r)) - 1)
	return s, nil
}

// chooseFrames lets the question follow the last healthy frames before the step's fault. If there are too few, it
// follows the frames of the lab at rest. If the lab has not recovered from an earlier step at all, the scene then jumps
// to the step's last fault.
func (s *scene) chooseFrames(rest int) {
	before := len(period.Until(s.seen, s.step.Found.Before)) - 1
	stop := before
	for stop > max(before-longestSearch, 0) && !s.isHealthy(stop) {
		stop--
	}
	resume := stop + 1
	if !s.isHealthy(stop) {
		resume = before + 1
		for i := resume; i < len(s.seen); i++ {
			if len(moment.NewFaults(s.seen[i-1], s.seen[i])) > 0 {
				resume = i
			}
		}
	}
	s.healthy, s.broken = indexes(stop-leadIn, stop+1), indexes(resume, len(s.seen))
	if slices.ContainsFunc(s.healthy, func(i int) bool { return !s.isHealthy(i) }) {
		s.healthy = indexes(rest-leadIn, rest+1)
	}
}

func (s scene) isHealthy(i int) bool {
	// A Snapshot can show the effect on a node before it lists the fault.
	unready := func(n telemetry.Node) bool {
		return n.Health == telemetry.HealthDown || n.Health == telemetry.HealthStarting || n.Phase == engine.PhasePaused
	}
	at := s.seen[i]
	failing := replay.FailingWorkloads(s.lab, at)
	return len(at.Faults) == 0 && len(failing) == 0 && !slices.ContainsFunc(at.Nodes, unready)
}

func indexes(from, to int) (all []int) {
	for i := max(from, 0); i < to; i++ {
		all = append(all, i)
	}
	return all
}

// positions returns the seconds at which the scene's asciicast has the frames of the question and of the moment.
func (s scene) positions() (question, held int) {
	return len(s.healthy) - 1, len(s.healthy) + len(s.broken) - 1
}

// frames draws what a lesson shows of its lab in each second of the scene, as lines with colours.
func (s scene) frames(ctx context.Context, columns int) (all [][]string, err error) {
	for _, i := range slices.Concat(s.healthy, s.broken) {
		f := replay.Frame{Seen: s.seen[:i+1], Views: s.views, Step: &s.step, Lesson: true}
		f.Width, f.Height = columns, lessonRows
		canvas, look, err := f.Draw(ctx, s.lab)
		if err != nil {
			return nil, err
		}
		palette := look.Palette
		palette.FG[cell.Faint] = palette.FG[cell.Dim] // faint text has less contrast than WCAG AA requires
		all = append(all, replay.LabLines(canvas, &palette))
	}
	return all, nil
}

// cast returns the scene as an asciicast.
func (s scene) cast(ctx context.Context, columns int) ([]byte, error) {
	const hideCursor, clearScreen = "\x1b[?25l", "\x1b[H\x1b[2J"
	frames, err := s.frames(ctx, columns)
	if err != nil {
		return nil, err
	}
	rows := 0
	for _, lines := range frames {
		rows = max(rows, len(lines))
	}
	var file bytes.Buffer
	now := s.seen[0].Time
	cast, err := record.NewCast(&file, columns, rows, s.lab, func() time.Time { return now })
	if err != nil {
		return nil, err
	}
	if _, err := cast.Write([]byte(hideCursor)); err != nil {
		return nil, err
	}
	now = now.Add(50 * time.Millisecond) // after its poster, the player does not draw what comes at the time 0
	for _, lines := range frames {
		if _, err := cast.Write([]byte(hideCursor + clearScreen + strings.Join(lines, "\r\n"))); err != nil {
			return nil, err
		}
		now = now.Add(time.Second)
	}
	now = now.Add(moment.Pause) // a player that repeats the run must leave time to read the sentence
	_, err = cast.Write([]byte(hideCursor))
	return file.Bytes(), errors.Join(err, cast.Err())
}
