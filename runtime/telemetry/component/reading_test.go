package component

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestRatesSkipACounterThatShrank(t *testing.T) {
	before := Reading{Counters: map[string]float64{"commands": 100, "hits": 10, "misses": 10, "new": 5}}
	after := Reading{Counters: map[string]float64{"commands": 300, "hits": 40, "misses": 20, "evictions": 9}}
	require.Equal(t, map[string]float64{"commands_per_second": 100, "hits_per_second": 15, "misses_per_second": 5},
		Rates(before, after, 2*time.Second))

	rate, ok := HitRate(before, after)
	require.True(t, ok)
	require.InDelta(t, 0.75, rate, 1e-9)

	require.Empty(t, Rates(after, before, 0))
	_, ok = HitRate(after, before)
	require.False(t, ok, "a restarted component has no hit rate this time")
	_, ok = HitRate(after, after)
	require.False(t, ok, "nothing looked up, nothing known")
}
