package explore

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/explore"
)

func TestAFaultPassesOnlyIfItsInvariantsWereChecked(t *testing.T) {
	fine := explore.Outcome{Effects: []explore.Effect{{Level: explore.None}}}
	unchecked := fine
	unchecked.Unchecked = []string{"the data is kept"}
	cases := WeakPointCases(explore.Result{Outcomes: []explore.Outcome{fine, unchecked}}).Expectations
	require.Equal(t, expect.Holds, cases[0].Verdict)
	require.Equal(t, expect.Unknown, cases[1].Verdict)
	require.Contains(t, cases[1].Why, "the data is kept")
}
