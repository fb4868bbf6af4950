package study

import (
	"context"
	"fmt"
	"time"

	"github.com/ddsctl/ddsctl/internal/judge/experiment"
	"github.com/ddsctl/ddsctl/internal/judge/moment"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/tui"
)

// Experiment runs a trial of each design of an experiment, and shows the results side by side.
func (s hostStage) Experiment(ctx context.Context, e format.Experiment) error {
	s.ahead.pause()
	s.holder.restart()
	if s.env.Page != nil {
		s.env.Page.Present(tui.Subject{View: e.View})
	}

	table := experiment.Table{Experiment: e}
	for _, d := range experiment.Designs(e) {
		if err := s.restoreFiles(ctx, d.Variant); err != nil {
			return err
		}
		order := experiment.Order{Experiment: e, Trial: experiment.Trial{Design: d.Label, Spared: d.Spared}}
		order.Experiment.Lasts = false
		done := s.env.workingOn("measuring", d.Label)
		trial, err := s.env.bench(s.project).Try(ctx, order, func(experiment.Trial) {})
		done()
		if err != nil {
			return err
		}
		if !trial.Valid() {
			return fmt.Errorf("the trial of %q has no result: %s", d.Label, trial.Problem)
		}
		table = table.With(trial)
		s.holder.trials.keep(e, trial)
	}

	comparison := experiment.Comparison{Recorded: experiment.Table{Experiment: e}, Measured: table.Trials}
	s.holder.trials.keepTable(comparison)
	result := comparison.Card(time.Now())
	result.Question = moment.DecidedBy(s.holder.lab.Format, e)
	if s.env.Page == nil {
		s.env.Tell("%s", result.Title)
		for _, row := range result.Table {
			s.env.Tell("   %s", row.Summary())
		}
	}
	s.holder.ended = true
	s.holder.hold(result)
	return nil
}
