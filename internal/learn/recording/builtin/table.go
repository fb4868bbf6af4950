package builtin

import (
	"context"
	"io"
	"slices"
	"sync"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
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

	tried := notesOf(lab.Slug, e.Name).Tried(&experiment.Declared{Experiment: e})
	if tried == nil {
		return table
	}

	for _, t := range tried.Trials {
		t.Counts = nil // only a running trial shows them
		table.Trials = append(table.Trials, t.Trial)
	}
	return table
}

// decodedNotes has the results of notesOf, because each card of a lesson or a lecture asks for the lab's tables again.
var decodedNotes sync.Map

// notesOf returns the recording of an experiment without its Snapshots. It is empty if there is none. Callers must not
// change it.
func notesOf(slug, name string) recording.Recording {
	key := [2]string{slug, name}
	if r, known := decodedNotes.Load(key); known {
		return r.(recording.Recording)
	}

	file, err := openExperiment(slug, name)
	if err != nil {
		return recording.Recording{}
	}
	defer func() { _ = file.Close() }()

	lines, err := io.ReadAll(file)
	if err != nil {
		return recording.Recording{}
	}

	r := recording.WithNotes(nil, lines)
	decodedNotes.Store(key, r)
	return r
}

func isRecorded(ctx context.Context, lab *labs.Lab, e format.Experiment) bool {
	if lab.Source != labs.SourceCatalogue {
		var err error
		if lab, err = labs.Open(ctx, lab.Slug, labs.Options{}); err != nil || lab.Source != labs.SourceCatalogue {
			return false
		}
	}

	played := format.OmitWording(e)
	return slices.ContainsFunc(lab.Format.Experiments, func(declared format.Experiment) bool {
		return format.OmitWording(declared) == played
	})
}
