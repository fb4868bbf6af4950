package trials

import (
	"context"
	"fmt"
	"io"
	"time"

	"github.com/ddsctl/ddsctl/internal/run/reconfigure"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

// warmUp is how long a new lab runs before its first trial, as it does while a user opens the dashboard.
const warmUp = 4 * time.Second

// series tries each design of some experiments. It is the one loop of `ddsctl experiment` and `ddsctl lab test`, so
// that a lab's test proves the sequence that its users run.
type series struct {
	bench    Bench
	switchTo func(ctx context.Context, from, to string) error // another variant
	progress func(format.Experiment, experiment.Trial)
	// tried is called with the table so far, whose last trial is that of the design.
	tried func(context.Context, experiment.Table, experiment.Design) error

	variant string // that runs
	left    string // by the last trial
}

func designOf(ws *workspace.Workspace, up *workspace.Ensured) reconfigure.Lab {
	return reconfigure.Lab{Running: up.Lab, Definition: up.Files, Connect: Connect(ws)}
}

func newSeries(ws *workspace.Workspace, up *workspace.Ensured) *series {
	return &series{
		bench: On(Connect(ws), up.Lab.Name, nil),
		switchTo: func(ctx context.Context, from, to string) error {
			_, err := designOf(ws, up).Switch(from, to).Apply(ctx, io.Discard)
			return err
		},
		progress: func(format.Experiment, experiment.Trial) {},
		tried:    func(context.Context, experiment.Table, experiment.Design) error { return nil },
	}
}

func (s *series) run(ctx context.Context, experiments []format.Experiment) (tables []experiment.Table, err error) {
	if err := stoppable.Sleep(ctx, warmUp); err != nil {
		return nil, err
	}

	for i, e := range experiments {
		if i > 0 {
			if err := s.bench.Reset(ctx, experiments[i-1]); err != nil {
				return nil, fmt.Errorf("end the experiment %q: %w", experiments[i-1].Name, err)
			}
		}

		table, err := s.tryDesigns(ctx, e)
		if err != nil {
			return nil, err
		}
		tables = append(tables, table)
	}
	return tables, nil
}

func (s *series) tryDesigns(ctx context.Context, e format.Experiment) (experiment.Table, error) {
	table := experiment.Table{Experiment: e}
	s.left = ""

	for _, d := range experiment.Designs(e) {
		s.progress(e, experiment.Trial{Design: d.Label})
		if d.Variant != s.variant {
			if err := s.switchTo(ctx, s.variant, d.Variant); err != nil {
				return table, fmt.Errorf("switch to the design %q: %w", d.Label, err)
			}
			s.variant = d.Variant
		}

		trial, err := s.try(ctx, e, experiment.Trial{Design: d.Label, Spared: d.Spared})
		if err != nil {
			return table, err
		}
		table.Trials = append(table.Trials, trial)
		if err := s.tried(ctx, table, d); err != nil {
			return table, err
		}
	}
	return table, nil
}

func (s *series) try(ctx context.Context, e format.Experiment, named experiment.Trial) (experiment.Trial, error) {
	order := experiment.Order{Experiment: e, Trial: named, Left: s.left}
	trial, err := s.bench.Try(ctx, order, func(t experiment.Trial) { s.progress(e, t) })
	s.left = trial.Left
	return trial, err
}
