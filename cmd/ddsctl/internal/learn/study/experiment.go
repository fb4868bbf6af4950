package study

import (
	"context"
	"fmt"
	"time"

	"github.com/ddsctl/ddsctl/internal/judge/experiment"
	"github.com/ddsctl/ddsctl/internal/judge/moment"
	"github.com/ddsctl/ddsctl/internal/judge/observe"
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
		trial, err := s.try(ctx, e, d)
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
	result := comparison.Card(time.Now())
	result.Question = moment.DecidedBy(s.holder.lab.Format, e)
	if s.env.Page == nil {
		s.env.Tell("%s", result.Title)
		for _, row := range result.Table {
			s.env.Tell("   %s: %s, %s", row.Label, row.Text, row.Remark)
		}
	}
	s.holder.ended = true
	s.holder.hold(result)
	return nil
}

// try runs the trial of a design on the lab's original files, and ends its failure afterwards.
func (s stage) try(ctx context.Context, e format.Experiment, d experiment.Design) (trial experiment.Trial, err error) {
	if err := s.restoreFiles(ctx, d.Variant); err != nil {
		return trial, err
	}
	l, err := s.env.find(ctx, s.project)
	if err != nil {
		return trial, err
	}

	e.Lasts = false
	err = s.env.using(ctx, l, "measuring", func(lab liveLab, doing func(string)) (err error) {
		doing(d.Label)
		seen := observe.Watch(ctx, lab, observe.Options{})
		defer seen.Close()

		order := experiment.Order{Experiment: e, Trial: experiment.Trial{Design: d.Label, Spared: d.Spared}}
		trial, err = experiment.Run(ctx, lab, seen, order, func(experiment.Trial) {})
		return err
	})
	return trial, err
}
