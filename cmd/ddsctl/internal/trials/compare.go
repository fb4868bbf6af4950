package trials

import (
	"context"
	"io"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/reconfigure"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/internal/base/system/stoppable"
	"github.com/ddsctl/ddsctl/internal/judge/experiment"
	"github.com/ddsctl/ddsctl/labs/format"
)

// Connect returns a function that creates workspaces like ws, which print somewhere else.
func Connect(ws *workspace.Workspace) func(out io.Writer) *workspace.Workspace {
	return func(out io.Writer) *workspace.Workspace { return workspace.New(ws.Config, console.New(nil, out, out)) }
}

// Compare tries each design of some experiments on a lab that has just started, and returns their tables. It calls
// report before it switches to a design, whenever a trial has made progress, and with its result.
func Compare(ctx context.Context, ws *workspace.Workspace, up *workspace.Ensured, experiments []format.Experiment,
	report func(format.Experiment, experiment.Trial),
) (tables []experiment.Table, err error) {
	p := &proof{bench: On(Connect(ws), up.Lab.Name, nil)}
	p.lab = reconfigure.Lab{Running: up.Lab, Definition: up.Files, Connect: Connect(ws)}
	if err := stoppable.Sleep(ctx, warmUp); err != nil {
		return nil, err
	}

	for _, e := range experiments {
		table := experiment.Table{Experiment: e}
		p.left, p.report = "", func(t experiment.Trial) { report(e, t) }
		for _, d := range experiment.Designs(e) {
			p.report(experiment.Trial{Design: d.Label})
			trial, err := p.tryDesign(ctx, e, d)
			if err != nil {
				return nil, err
			}
			table = table.With(trial)
		}
		tables = append(tables, table)
	}
	return tables, nil
}
