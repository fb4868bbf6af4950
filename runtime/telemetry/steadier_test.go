package telemetry_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func TestRandomArrivalsReadAsTheirMean(t *testing.T) {
	var steadier telemetry.Steadier
	var traffic telemetry.Traffic
	for i := range 40 {
		n := []uint64{1, 3, 2, 4}[i%4] // in half a second; one of them fails
		traffic = telemetry.Traffic{Asked: float64(2 * n), Achieved: float64(2 * n), Completed: n, Failed: 1}
		traffic.Steady = steadier.Add(traffic, time.Second/2, nil)
	}
	shown := traffic.Steadied()
	require.InDelta(t, 5, shown.Asked, 0.1)
	require.InDelta(t, 5, shown.Achieved, 0.1)
	require.InDelta(t, 0.4, shown.ErrorRate(), 0.01)
	require.Equal(t, 20*time.Second, shown.Steady.Period)
}
