package simulate_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/simulate"
	"github.com/ddsctl/ddsctl/scenarios/simulate/model"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
	"github.com/ddsctl/ddsctl/scenarios/traffic/client"
)

// lab is a traffic client whose targets have response times that the test defines.
type lab struct {
	took  map[string]float64 // seconds, by host
	rate  float64            // requests per second
	now   workload.Spec
	asked []workload.Spec
	calls []string
}

func (l *lab) Start(_ context.Context, specs ...workload.Spec) ([]client.Status, error) {
	l.now = specs[0]
	l.asked = append(l.asked, l.now)
	return nil, l.now.Validate()
}

func (l *lab) Show(context.Context, bool) ([]client.Status, error) {
	host, _, _ := strings.Cut(strings.TrimPrefix(l.now.Target[0], "redis://"), ":")
	took := l.took[host]
	report := &traffic.Report{TotalSucceeded: 100, Succeeded: l.rate, Latency: telemetry.Latency{Count: 100, P50: took},
		Histogram: []telemetry.Bucket{{UpTo: took, Count: 90}, {UpTo: 10 * took, Count: 10}}}
	return []client.Status{{Workload: l.now, State: traffic.Ended, Report: report}}, nil
}

func (l *lab) Stop(context.Context, ...string) ([]client.Status, error) {
	l.calls = append(l.calls, "stop")
	return nil, nil
}

func TestServicesAreAskedStraight(t *testing.T) {
	opened, err := labs.Open(t.Context(), "sharded-redis", labs.Options{})
	require.NoError(t, err)
	l := &lab{took: map[string]float64{"twemproxy": 0.0015, "redis-1": 0.001, "redis-2": 0.001, "redis-3": 0.001}, rate: 5000}
	m := model.Of(opened)
	var shown []string
	require.NoError(t, simulate.MeasureServices(t.Context(), l, opened, opened.Workloads(), m, func(s string) { shown = append(shown, s) }))
	require.Equal(t, []string{"redis-1", "redis-2", "redis-3", "twemproxy"}, shown)
	require.Equal(t, []string{"stop"}, l.calls)
	require.Empty(t, m.Assumptions())
	require.NoError(t, m.Validate())

	shard := m.Services["redis-1"]
	require.Equal(t, 5, shard.Workers, "5000 a second, a millisecond each")
	require.Equal(t, model.Measured, shard.Work.Source)
	median := shard.Work.Quantiles[4]
	require.Equal(t, 0.5, median.Share)
	require.InDelta(t, time.Millisecond, median.Time.Std(), float64(60*time.Microsecond))
	require.InDelta(t, 500*time.Microsecond, m.Services["twemproxy"].Work.Mean.Std(), 1000)

	require.Equal(t, workload.Targets{"redis://redis-1:6379"}, l.asked[0].Target)
	require.InDelta(t, 400, l.asked[1].Arrival.Rate, 0)
	for _, w := range l.asked {
		require.False(t, w.Keys.Preload)
		require.Len(t, w.Mix, 1, "the lab's data stays as it is")
		require.Equal(t, workload.Read, w.Mix[0].Operation)
	}
}

func TestAServiceThatDoesNotAnswerIsAnError(t *testing.T) {
	opened, err := labs.Open(t.Context(), "sharded-redis", labs.Options{})
	require.NoError(t, err)
	l := &silent{}
	err = simulate.MeasureServices(t.Context(), l, opened, opened.Workloads(), model.Of(opened), func(string) {})
	require.ErrorContains(t, err, "measure redis-1: redis://redis-1:6379 answered no request")
}

// silent is a lab in which no service responds.
type silent struct{ lab }

func (s *silent) Show(context.Context, bool) ([]client.Status, error) {
	return []client.Status{{Workload: s.now, State: traffic.Ended, Report: &traffic.Report{}}}, nil
}
