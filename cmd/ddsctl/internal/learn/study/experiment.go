package study

import (
	"context"
	"fmt"

	"github.com/ddsctl/ddsctl/internal/draw/card"
	"github.com/ddsctl/ddsctl/internal/judge/experiment"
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
	}

	result := tableCard(table)
	if s.env.Page == nil {
		s.env.Tell("%s", result.Title)
		for _, bar := range result.Bars {
			s.env.Tell("   %s: %s", bar.Label, bar.Text)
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

// tableCard returns a card with a bar for each design. All of them must have a valid trial.
func tableCard(table experiment.Table) *card.Card {
	result := &card.Card{Title: experiment.Title(table.Experiment)}
	for _, row := range table.Rows() {
		bar := card.Bar{Kind: card.Baseline, Label: row.Label, Value: row.Trial.Value}
		bar.Text = experiment.Text(table.Experiment, row.Trial.Value)
		if row.Effect != "" {
			bar.Kind = card.Claimed
			bar.Text += ", " + experiment.Words(row.Effect)
		}
		if row.Caveat != "" {
			bar.Text += ", but " + row.Caveat
		}
		result.Bars = append(result.Bars, bar)
	}
	return result
}
