package recording

import (
	"context"
	"fmt"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
	"github.com/ddsctl/ddsctl/tui"
)

// DrawCard returns a picture of a step's result card, which is only as high as it needs to be.
func (r Recording) DrawCard(
	ctx context.Context, step moment.Played, views []format.View, width, maxRows int,
) (*cell.Canvas, error) {
	switch {
	case step.Card.HasBars():
		return step.Card.Canvas(width, maxRows), nil
	case step.Card == nil || step.Found == nil:
		return nil, fmt.Errorf("the step %q has no result", step.Name)
	}

	// Only the dashboard can draw a view.
	step.From = time.Time{}
	seen := period.Until(r.Snapshots, step.Found.At)
	source := tui.Recording{Recorded: seen, Steps: []moment.Played{step}}
	options := tui.Options{Session: &tui.Session{Views: views, Replay: true, Source: source}}
	return tui.StillCard(ctx, options, width, maxRows, len(seen))
}
