package gcdelay

import (
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func percent() uint64 {
	sample := []metrics.Sample{{Name: "/gc/gogc:percent"}}
	metrics.Read(sample)
	return sample[0].Value.Uint64()
}

func collectUntil(t *testing.T, done func() bool) {
	t.Helper()
	require.Eventually(t, func() bool { runtime.GC(); return done() }, time.Minute, time.Millisecond)
}

func TestOnlyTheFirstCollectionIsLate(t *testing.T) {
	collectUntil(t, func() bool { return percent() != firstPercent }) // ends the delay of this process
	defer debug.SetGCPercent(debug.SetGCPercent(123))

	delay()

	require.EqualValues(t, firstPercent, percent())
	collectUntil(t, func() bool { return percent() == 123 })
}

func TestServicesAndHelpersCollectAsUsual(t *testing.T) {
	require.True(t, staysInContainer([]string{"node", "wire"}))
	require.False(t, staysInContainer([]string{"node", "dial"}))
	require.False(t, staysInContainer([]string{"lab", "status"}))
	require.False(t, staysInContainer(nil))
}
