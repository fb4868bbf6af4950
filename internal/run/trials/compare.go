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

	switchTo := s.switchTo
	s.switchTo = func(ctx context.Context, from, to string) error {
		if err := switchTo(ctx, from, to); err != nil {
			return err
		}
		return checkMove(ctx, ws, up.Lab.Name)
	}
	if err := checkMove(ctx, ws, up.Lab.Name); err != nil {
		return nil, err
	}
	return s.run(ctx, experiments)
}

// checkMove is live.Lab.CheckMove for the design that is running.
func checkMove(ctx context.Context, ws *workspace.Workspace, name string) error {
	if len(ws.Sandbox.Moved()) == 0 {
		return nil
	}

	running, err := ws.Find(ctx, name)
	if err != nil {
		return err
	}
	lab, err := ws.OpenLive(ctx, running)
	if err != nil {
		return err
	}
	defer func() { _ = lab.Close() }()
	return lab.CheckMove(ctx)
}
