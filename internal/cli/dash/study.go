package dash

import (
	"context"
	"fmt"
	"io"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/grader"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/scenarios/library"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// dashStudy reads a lab's exercises and scenarios.
type dashStudy struct {
	config workspace.Config
	slug   string
}

// Exercises returns the lab's exercises with the learner's progress.
func (s dashStudy) Exercises(ctx context.Context) ([]pane.Exercise, error) {
	ws := workspace.New(s.config, plainConsole(io.Discard))
	defer ws.Close()
	l, err := grader.Open(ctx, ws, s.config.DefaultLab)
	if err != nil {
		return nil, err
	}
	var out []pane.Exercise
	for _, ex := range l.Format.Exercises {
		e := l.Showing(ex)
		note := fmt.Sprintf("%s of %d", console.Points(e.Points), e.Worth)
		if e.State == "locked" && len(e.Needs) > 0 {
			note = "after " + e.Needs[0]
		}
		out = append(out, pane.Exercise{ID: e.ID, Title: e.Title, Question: e.Kind != "do", State: e.State, Note: note,
			Text: grader.Text(e)})
	}
	return out, nil
}

// Scenarios returns the names of the lab's scenarios.
func (s dashStudy) Scenarios(context.Context) ([]string, error) {
	all, err := library.List()
	names := []string{}
	for _, f := range all {
		if f.Scenario.Lab == s.slug {
			names = append(names, f.Name)
		}
	}
	return names, err
}
