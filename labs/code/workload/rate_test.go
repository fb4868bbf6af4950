package workload_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/workload"
)

func TestRatesAreReadAsOtherToolsWriteThem(t *testing.T) {
	for text, want := range map[string]float64{"100": 100, "0.5": 0.5, "10k": 10_000, "100/s": 100, "90/1m": 1.5, "90/m": 1.5, "5/100ms": 50, "1.5k/s": 1500} {
		rate, err := workload.ParseRate(text)
		require.NoError(t, err, text)
		require.InDelta(t, want, rate, 1e-9, text)
	}
	for _, text := range []string{"", "fast", "100/", "100/0s", "100/x", "/s", "NaN", "1e999", "100 per second"} {
		_, err := workload.ParseRate(text)
		require.ErrorContains(t, err, "100/1m", text)
	}
}
