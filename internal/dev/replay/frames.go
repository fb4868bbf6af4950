package replay

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/learn/recording/builtin"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/theme"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
	"github.com/ddsctl/ddsctl/tui"
	"github.com/ddsctl/ddsctl/tui/lessonport"
)

// Frame is a picture of the dashboard at one time of a recording.
type Frame struct {
	Title         string
	About         string // the lab, in one sentence
	Seen          []telemetry.Snapshot
	Views         []format.View
	Outcome       format.Outcome
	Step          *moment.Played // the step that it belongs to, or nil
	Lesson        bool           // it shows the page of the lesson instead of the first page
	Covered       bool           // that page has no figures, as during a question that they could answer
	Width, Height int
}

// Steps returns the steps of a recorded lesson with their moments, as the lab declares them now.
func (s Subject) Steps(ctx context.Context, r recording.Recording) ([]moment.Played, error) {
	lab, err := s.Open(ctx)
	if err != nil {
		return nil, err
	}
	return r.Played(builtin.StepsOf(ctx, lab)), nil
}

// Frames returns the lab at rest and at its main moment, and the lesson with each result card. Of an incident,
// it returns the lab at rest and when its users feel it.
func (s Subject) Frames(ctx context.Context, r recording.Recording) ([]Frame, error) {
	lab, err := s.Open(ctx)
	if err != nil {
		return nil, err
	}
	views := lab.Format.Views
	rest := Frame{Title: "At rest", Seen: AtRest(r), Views: views, Outcome: lab.Format.Outcome, Width: 80, Height: 24}
	frames := []Frame{rest}
	if s.Case != 0 {
		felt := Frame{Title: "At the key moment", Seen: untilFelt(r), Views: views, Width: 120, Height: 36}
		felt.Outcome = rest.Outcome
		return append(frames, felt), nil
	}
	for _, step := range r.Played(builtin.StepsOf(ctx, lab)) {
		if step.Card == nil {
			continue
		}
		held := Frame{Title: "Lesson: " + step.Name, Views: views, Step: &step, Lesson: true, Width: 80, Height: 24}
		held.Seen, held.Outcome = period.Until(r.Snapshots, step.Concluded), rest.Outcome
		frames = append(frames, held)
		if step.Found != nil && step.Found.Main {
			wide := held
			wide.Width, wide.Height = 120, 36
			replayed := wide
			replayed.Title, replayed.About, replayed.Lesson = "At the main moment", trylist.About(lab.Format), false
			replayed.Step = &moment.Played{Step: step.Step, To: step.Concluded, EventAt: step.EventAt} // no card
			frames = slices.Insert(frames, 1, replayed, wide)
		}
	}
	return frames, nil
}

// Draw draws a frame of a lab. Of the texts of a lesson, it has only the result card.
func (f Frame) Draw(ctx context.Context, lab string) (*cell.Canvas, *theme.Theme, error) {
	source := tui.Recording{Recorded: f.Seen}
	if f.Step != nil {
		source.Steps = []moment.Played{*f.Step}
	}
	o := tui.Options{Session: &tui.Session{Project: lab, Lab: lab, Views: f.Views, Replay: true, Source: source}}
	o.Session.Outcome, o.Session.About = f.Outcome, f.About
	if !f.Lesson {
		return tui.Still(ctx, o, f.Width, f.Height, len(f.Seen))
	}
	subject := lessonport.Subject{View: f.Step.View, Nodes: f.Step.Nodes, Open: f.Covered, Measurable: f.Covered}
	return tui.StillLesson(ctx, o, subject, f.Width, f.Height, len(f.Seen))
}

// Text draws a frame, and returns it as TextOf does.
func (f Frame) Text(ctx context.Context, lab string) (string, error) {
	canvas, _, err := f.Draw(ctx, lab)
	if err != nil {
		return "", fmt.Errorf("draw the frame %q: %w", f.Title, err)
	}
	return f.TextOf(canvas), nil
}

// TextOf returns a drawn frame as text, below a heading.
func (f Frame) TextOf(canvas *cell.Canvas) string {
	return f.captioned(LabLines(canvas, &cell.Palette{Plain: true}))
}

// captioned returns lines of the frame below its heading.
func (f Frame) captioned(lines []string) string {
	var text strings.Builder
	fmt.Fprintf(&text, "\n# %s, after %.0f s\n\n", f.Title, f.Seen[len(f.Seen)-1].Time.Sub(f.Seen[0].Time).Seconds())
	for _, line := range lines {
		fmt.Fprintln(&text, strings.TrimRight(line, " "))
	}
	return text.String()
}

// LabLines returns the lines of a drawn frame. Of a lesson, it keeps only those above the lesson's text.
func LabLines(canvas *cell.Canvas, palette *cell.Palette) []string {
	lines := strings.Split(canvas.Encode(palette), "\n")
	plain := strings.Split(canvas.Encode(&cell.Palette{Plain: true}), "\n")
	end := slices.IndexFunc(plain, func(line string) bool { return strings.HasPrefix(line, "─ learn ─") })
	if end < 0 {
		return lines
	}
	return lines[:end]
}

// AtRest returns the Snapshots before the first step of a lesson, or before the fault of an incident.
func AtRest(r recording.Recording) []telemetry.Snapshot {
	if moments := incidentIn(r); moments != nil {
		return period.Until(r.Snapshots, moments.Healthy)
	}
	first := slices.IndexFunc(r.Notes, func(n recording.Note) bool { return n.Step != "" })
	return period.Until(r.Snapshots, r.Notes[first].Time)
}

// untilFelt returns the Snapshots of an incident up to the time at which its users feel it.
func untilFelt(r recording.Recording) []telemetry.Snapshot {
	if moments := incidentIn(r); moments != nil {
		return period.Until(r.Snapshots, moments.Felt)
	}
	return r.Snapshots
}

// incidentIn returns the moments of a recorded incident, or nil for a lesson.
func incidentIn(r recording.Recording) *recording.Incident {
	for _, n := range r.Notes {
		if n.Incident != nil {
			return n.Incident
		}
	}
	return nil
}
