package embedded

import (
	"context"
	"io"
	"slices"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/base/text/wording"
	"github.com/ddsctl/ddsctl/internal/judge/experiment"
	"github.com/ddsctl/ddsctl/internal/judge/moment"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/format"
)

// StepsOf is like moment.StepsOf, but a step that names an experiment also gets the recorded trials.
func StepsOf(ctx context.Context, lab *labs.Lab) []moment.Step {
	steps := moment.StepsOf(lab.Format)
	for _, s := range steps {
		if s.Comparison != nil {
			s.Comparison.Recorded = Table(ctx, lab, s.Comparison.Recorded.Experiment)
		}
	}
	return steps
}

// Table returns the recorded trials of a lab's experiment. There are none unless it is an experiment of a lab in the
// catalogue, or an unchanged copy of it.
func Table(ctx context.Context, lab *labs.Lab, e format.Experiment) experiment.Table {
	table := experiment.Table{Experiment: e}
	if !isRecorded(ctx, lab, e) {
		return table
	}

	file, err := openExperiment(lab.Slug, e.Name)
	if err != nil {
		return table
	}
	defer func() { _ = file.Close() }()

	lines, err := io.ReadAll(file)
	if err != nil {
		return table
	}

	r := recording.WithNotes(nil, lines)
	tried := r.Tried(&experiment.Declared{Experiment: e})
	if tried == nil {
		return table
	}

	for _, t := range tried.Trials {
		t.Counts = nil // only a running trial shows them
		table.Trials = append(table.Trials, t.Trial)
	}
	return table
}

func isRecorded(ctx context.Context, lab *labs.Lab, e format.Experiment) bool {
	if lab.Source != labs.SourceCatalogue {
		var err error
		if lab, err = labs.Open(ctx, lab.Slug, labs.Options{}); err != nil || lab.Source != labs.SourceCatalogue {
			return false
		}
	}

	played := wording.Omit(e)
	return slices.ContainsFunc(lab.Format.Experiments, func(declared format.Experiment) bool {
		return wording.Omit(declared) == played
	})
}
