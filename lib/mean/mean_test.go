package mean_test

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/mean"
)

func TestAMeanIsNotRoundedAndNeedsAValue(t *testing.T) {
	require.Equal(t, 1.5, mean.Of([]int{1, 2}))
	require.Equal(t, 30.5, mean.By([]time.Duration{time.Second, time.Minute}, time.Duration.Seconds))
	require.True(t, math.IsNaN(mean.Of([]float64{})))
}
