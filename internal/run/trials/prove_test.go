package trials

import (
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

func TestAnAuthorLearnsWhichSelectorHasMatchedNothing(t *testing.T) {
	for want, misspell := range map[string]func(*format.Experiment){
		"not measured: nothing was measured for failed{workload=user}": func(e *format.Experiment) {
			e.Command, e.Value = nil, "failed{workload=user}"
		},
		"lost: 7 against the control's 7, price unknown: nothing was measured for stat:lag{node=wbe}": func(
			e *format.Experiment,
		) {
			e.Price = &format.Price{Figure: "lag", Value: "stat:lag{node=wbe}"}
		},
	} {
		synctest.Test(t, func(t *testing.T) {
			order := lostItems()
			order.Experiment.Figure = "lost"
			misspell(&order.Experiment)
			trial, err := (&countedLab{}).bench().Try(t.Context(), order, func(experiment.Trial) {})
			require.NoError(t, err)

			found := compared(order.Experiment, experiment.PlaceboDesign(), trial, trial)
			require.Equal(t, expect.Unknown, found.Verdict)
			require.Equal(t, want, found.Detail)
		})
	}
}
