package startup

import (
	"os"
	"runtime/metrics"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/stretchr/testify/require"
)

func TestMetricsAreRegisteredWhenTheyAreNeeded(t *testing.T) {
	inner := prometheus.NewRegistry()
	registry := &lazyRegistry{registerer: inner, gatherer: inner}
	register := func(name string) prometheus.Counter {
		counter := prometheus.NewCounter(prometheus.CounterOpts{Name: name})
		registry.MustRegister(counter)
		return counter
	}
	register("early").Add(3)
	families, err := inner.Gather()
	require.NoError(t, err)
	require.Empty(t, families)

	families, err = registry.Gather()
	require.NoError(t, err)
	require.Equal(t, 3.0, families[0].GetMetric()[0].GetCounter().GetValue())
	require.ErrorAs(t, registry.Register(register("twice")), new(prometheus.AlreadyRegisteredError))
	require.True(t, registry.Unregister(register("removed")))
}

func TestTheHeapLimitReturnsToNormal(t *testing.T) {
	if os.Getenv("GOGC") != "" {
		t.Skip("GOGC has precedence")
	}
	require.Eventually(t, func() bool {
		sample := []metrics.Sample{{Name: "/gc/gogc:percent"}}
		metrics.Read(sample)
		return sample[0].Value.Uint64() == usualPercent
	}, time.Minute, startDuration)
}
