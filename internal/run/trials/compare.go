package trials

import (
	"context"
	"io"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

// Connect returns a function that creates workspaces like ws, which print somewhere else.
func Connect(ws *workspace.Workspace) func(out io.Writer) *workspace.Workspace {
	return func(out io.Writer) *workspace.Workspace { return workspace.New(ws.Config, console.New(nil, out, out)) }
}

// Compare tries each design of some experiments on a lab that has just started, and returns their tables. It calls
// report before it switches to a design, whenever a trial has made progress, and with its result.
func Compare(ctx context.Context, ws *workspace.Workspace, up *workspace.Ensured, experiments []format.Experiment,
	report func(format.Experiment, experiment.Trial),
) ([]experiment.Table, error) {
	s := newSeries(ws, up)
	s.progress = report
	return s.run(ctx, experiments)
}
