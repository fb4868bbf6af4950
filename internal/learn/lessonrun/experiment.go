package lessonrun

import (
	"context"
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
	"github.com/ddsctl/ddsctl/tui/lessonport"
)

// Experiment runs a trial of each design of an experiment, and shows the results side by side.
func (s sessionStage) Experiment(ctx context.Context, e format.Experiment) error {
	s.nextImages.Pause()
	s.cards.restart()
	if s.Env.Page != nil {
		s.Env.Page.Present(lessonport.Subject{View: e.View})
	}

	table := experiment.Table{Experiment: e}
	for _, d := range experiment.Designs(e) {
		if err := s.RestoreFiles(ctx, d.Variant); err != nil {
			return err
		}
		order := experiment.Order{Experiment: e, Trial: experiment.Trial{Design: d.Label, Spared: d.Spared}}
		order.Experiment.Lasts = false
		done := s.Env.WorkingOn("measuring", d.Label)
		trial, err := s.Env.Bench(s.Project).Try(ctx, order, func(experiment.Trial) {})
		done()
		if err != nil {
			return err
		}
		if !trial.Valid() {
			return fmt.Errorf("the trial of %q has no result: %s", d.Label, trial.Problem)
		}
		table = table.With(trial)
		s.cards.trials.keep(e, trial)
	}

	comparison := experiment.Comparison{Recorded: experiment.Table{Experiment: e}, Measured: table.Trials}
	s.cards.trials.keepTable(comparison)
	result := moment.TableCard(s.cards.lab.Format, "", comparison)
	if s.Env.Page == nil {
		s.Env.Tell("%s", result.Title)
		for _, row := range result.Table {
			s.Env.Tell("   %s", row.Summary())
		}
		if notes := strings.TrimSpace(e.Condition + " " + experiment.UnmeasuredPrice(e)); notes != "" {
			s.Env.Tell("   %s", notes)
		}
	}
	s.cards.ended = true
	s.cards.hold(result)
	return nil
}
