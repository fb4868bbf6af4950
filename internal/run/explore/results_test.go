package explore

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/explore"
)

func TestAnExplorationFailsIfEveryFaultWasDisturbed(t *testing.T) {
	disturbed := explore.Outcome{Error: "the fault pause db ended before the measurement did"}

	err := requireMeasuredFault(explore.Result{Outcomes: []explore.Outcome{disturbed, disturbed}})
	require.ErrorContains(t, err, "no fault could be measured: "+disturbed.Error)
	require.NoError(t, requireMeasuredFault(explore.Result{Outcomes: []explore.Outcome{disturbed, {}}}))
}
