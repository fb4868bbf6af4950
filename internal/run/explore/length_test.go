package explore

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/scenarios/explore"
	"github.com/ddsctl/ddsctl/scenarios/explore/calls"
)

func TestTheEstimateAllowsForSlowRecoveries(t *testing.T) {
	for want, o := range map[string]explore.Options{
		"about 2m34s, or 7m38s if the lab recovers slowly": {},
		"about 2m34s, or 5m56s if the lab recovers slowly": {Budget: 5 * time.Minute},
		"about 1m46s": {Once: true, Recovery: time.Second},
	} {
		fit, usual := o.Fit(make([]explore.Trial, 8))
		require.Equal(t, want, expectedLength(o, fit, usual))
	}
}

func TestTheBudgetIncludesThePreparation(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o, unlimited := Options{began: time.Now()}, Options{began: time.Now()}
		o.Budget = 5 * time.Minute
		time.Sleep(4 * time.Minute)

		var said strings.Builder
		con := console.New(nil, &said, &said)
		tellTimeLeft(con, calls.Result{Seconds: 200, Estimate: 250}, 10, o.Budget, o.budgetLeft())
		require.Empty(t, said.String(), "all tries fit")
		tellTimeLeft(con, calls.Result{Seconds: 200, Estimate: 2200}, 400, o.Budget, o.budgetLeft())
		require.Contains(t, said.String(), "4m0s of the --budget of 5m0s, which leaves time for about 12 faults")

		time.Sleep(time.Hour)
		require.Positive(t, o.budgetLeft(), "0 would mean no limit")
		require.Zero(t, unlimited.budgetLeft())
	})
}
