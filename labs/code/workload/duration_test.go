package workload

import (
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/goccy/go-yaml"
	"github.com/stretchr/testify/require"
)

func TestATraceIsDecodedWithWorkInProportionToItsLength(t *testing.T) {
	allocated := func(times int) uint64 {
		text := "at: [0" + strings.Repeat(", 10ms", times-1) + "]"
		var before, after runtime.MemStats
		var arrival Arrival
		runtime.ReadMemStats(&before)
		require.NoError(t, yaml.Unmarshal([]byte(text), &arrival))
		runtime.ReadMemStats(&after)
		require.Len(t, arrival.At, times)
		require.Equal(t, 10*time.Millisecond, arrival.At[times-1].Std())
		return after.TotalAlloc - before.TotalAlloc
	}
	require.Less(t, allocated(2000), 20*allocated(200))
}
