package explore

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/explore"
)

func TestTheEstimateAllowsForSlowRecoveries(t *testing.T) {
	for want, o := range map[string]explore.Options{
		"about 2m34s, or 7m38s if the lab recovers slowly": {},
		"about 2m34s, or 5m56s if the lab recovers slowly": {Budget: 5 * time.Minute},
		"about 1m46s": {Once: true, Recovery: time.Second},
	} {
		fit, usual := o.Fit(8)
		require.Equal(t, want, expectedLength(o, fit, usual))
	}
}
