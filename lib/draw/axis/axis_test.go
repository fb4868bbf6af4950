package axis_test

import (
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/draw/axis"
)

func TestARoundNumberStaysAndOthersGoUp(t *testing.T) {
	for value, want := range map[float64]float64{0.003: 0.005, 1: 1, 1.01: 2, 20: 20, 51: 100, 1000: 1000} {
		require.InEpsilon(t, want, axis.RoundUp(value), 1e-9, "%g", value)
	}
	require.True(t, math.IsNaN(axis.RoundUp(math.NaN())))
}

func TestTicksReachTheEndButDoNotPassIt(t *testing.T) {
	require.Equal(t, []float64{0, 20, 40, 60}, axis.Ticks(70, axis.Step(70, 4)))
	require.Len(t, axis.Ticks(0.3, 0.1), 4)
	require.Equal(t, []float64{0}, axis.Ticks(0, axis.Step(0, 4)))
}
