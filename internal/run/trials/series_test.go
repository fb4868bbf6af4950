package trials

import (
	"context"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

func TestAnExperimentIsRevertedBeforeTheNextOneBegins(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		first, second := lostItems().Experiment, lostItems().Experiment
		first.Name, first.Needs, first.Steps = "first", first.Steps, nil // the lab counts how often they run
		second.Name = "second"
		first.Designs = []format.Candidate{{Label: "a"}, {Label: "b", Variant: "fix"}}

		lab, needsBefore := &countedLab{}, map[string]int32{}
		s := series{
			bench:    lab.bench(),
			switchTo: func(context.Context, string, string) error { return nil },
			tried:    func(context.Context, experiment.Table, experiment.Design) error { return nil },
			progress: func(e format.Experiment, _ experiment.Trial) {
				if _, hasBegun := needsBefore[e.Name]; !hasBegun {
					needsBefore[e.Name] = lab.broken.Load()
				}
			},
		}

		tables, err := s.run(t.Context(), []format.Experiment{first, second})
		require.NoError(t, err)
		require.Len(t, tables, 2)
		require.Equal(t, map[string]int32{"first": 0, "second": 3}, needsBefore, "two trials, and the reset")
	})
}
