package simulate_test

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/record"
	"github.com/ddsctl/ddsctl/scenarios/script"
	"github.com/ddsctl/ddsctl/scenarios/simulate"
	"github.com/ddsctl/ddsctl/scenarios/simulate/model"
)

func open(t *testing.T, slug, variant string) *labs.Lab {
	t.Helper()
	lab, err := labs.Open(t.Context(), slug, labs.Options{Variant: variant})
	require.NoError(t, err)
	return lab
}

func decode(t *testing.T, text string) *script.Scenario {
	t.Helper()
	s, err := script.Decode("test.yaml", []byte("version: 1\ntitle: t\n"+text))
	require.NoError(t, err)
	return s
}

var start = time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)

func run(t *testing.T, lab *labs.Lab, m *model.Model, s *script.Scenario) record.Record {
	t.Helper()
	r, err := simulate.Run(t.Context(), lab, m, s, simulate.Options{Scenario: "test", Start: start})
	require.NoError(t, err)
	require.Empty(t, r.Error)
	return r
}

func measure(t *testing.T, r record.Record, figure string) float64 {
	t.Helper()
	value, err := expect.CompileValue(figure)
	require.NoError(t, err)
	v, ok := value.Measure(r.Run())
	require.True(t, ok, figure)
	return v
}

const loss = `lab: sharded-redis
phases:
  - {name: steady, for: 10s}
  - name: dead
    for: 20s
    steps: [{name: kill, inject: [kill, redis-2]}]
  - name: recovery
    for: 10s
    steps: [{name: alive, heal: kill}]
expect:
  - errors == 0% during steady
  - errors > 10% during dead
  - errors == 0% during recovery
  - nodes_down == 1 during dead
`

func TestADeadShardCostsItsKeys(t *testing.T) {
	lab := open(t, "sharded-redis", "")
	r := run(t, lab, model.Of(lab), decode(t, loss))
	require.Equal(t, expect.Holds, r.Verdict, "%+v", r.Expectations)
	require.InDelta(t, 200, measure(t, r, "achieved during steady"), 15)
	require.Equal(t, 40*time.Second, r.Duration())
	require.Equal(t, start, r.Start)
	require.Len(t, r.Faults, 1)
	require.Equal(t, "yes", r.Faults[0].Verified)
	require.InDelta(t, 10, r.Faults[0].Start.Seconds(), 0.001)
	require.InDelta(t, 30, r.Faults[0].End.Seconds(), 0.6)
	require.Len(t, r.Snapshots, 80)
	require.Len(t, r.Snapshots[0].Nodes, 5)
	require.Len(t, r.Snapshots[0].Links, 4)
	require.Contains(t, r.Snapshots[0].Sources[0].Text, "no times were measured")
}

func TestAnEjectedShardCostsTwoRequestsNowAndThen(t *testing.T) {
	lab := open(t, "sharded-redis", "eject")
	r := run(t, lab, model.Of(lab), decode(t, loss))
	errors := measure(t, r, "errors during dead")
	require.Positive(t, errors)
	require.Less(t, errors, 2.0, "percent")
}

func TestTheSeedFixesTheRecord(t *testing.T) {
	lab := open(t, "sharded-redis", "")
	s := decode(t, loss)
	require.Equal(t, run(t, lab, model.Of(lab), s), run(t, lab, model.Of(lab), s))
	other, err := simulate.Run(t.Context(), lab, model.Of(lab), s, simulate.Options{Seed: 99, Start: start})
	require.NoError(t, err)
	require.EqualValues(t, 99, other.Seed)
}

// TestReplicasHaveTheCapacityThatTheirConfigurationDeclares sends 230 lookups per second to two replicas that can do
// 200. The rest is refused.
func TestReplicasHaveTheCapacityThatTheirConfigurationDeclares(t *testing.T) {
	lab := open(t, "replicated-service", "probe")
	m := model.Of(lab)
	require.Equal(t, 10, m.Services["dictionary"].Workers)
	require.Equal(t, model.Declared, m.Services["dictionary"].Work.Source)
	require.Equal(t, model.Call{To: []string{"dictionary"}, Timeout: second(5), Wait: second(0.5), Connect: second(0.5), Connections: 10, Retries: 3, Checked: second(0.5)},
		m.Services["balancer"].Calls[0])
	r := run(t, lab, m, decode(t, `lab: replicated-service
phases:
  - {name: steady, for: 20s}
  - {name: crowded, for: 20s, traffic: [{workload: readers, rate: 400}]}
  - name: dead
    for: 20s
    traffic: [{workload: readers, rate: 230}]
    steps: [{name: kill, inject: [kill, dictionary-3]}]
`))
	require.InDelta(t, 120, measure(t, r, "succeeded during steady"), 12)
	require.InDelta(t, 0.1, measure(t, r, "p50 during steady"), 0.01)
	require.InDelta(t, 300, measure(t, r, "succeeded during crowded"), 10, "3 replicas, 10 lookups at a time, 0.1 s each")
	require.InDelta(t, 200, measure(t, r, "succeeded during dead"), 15)
	require.InDelta(t, 30.0/230, measure(t, r, "errors during dead"), 0.06)
}

func second(s float64) workload.Duration { return workload.Duration(s * float64(time.Second)) }

func TestADelayIsSeenByTheKeysBehindIt(t *testing.T) {
	lab := open(t, "sharded-redis", "")
	r := run(t, lab, model.Of(lab), decode(t, `lab: sharded-redis
phases:
  - name: slow
    for: 10s
    steps: [{inject: [delay, "twemproxy->redis-2", --delay, 40ms]}]
expect: [errors == 0%, p90 > 40ms, p99 < 60ms, p50 < 42ms]
`))
	require.Equal(t, expect.Holds, r.Verdict, "%+v", r.Expectations)
}

func TestWhatIsNotSimulatedIsUnknown(t *testing.T) {
	lab := open(t, "sharded-redis", "")
	r := run(t, lab, model.Of(lab), decode(t, `lab: sharded-redis
phases:
  - name: a
    for: 2s
    steps:
      - inject: [cpu, redis-1, --cores, "0.1"]
      - run: {node: redis-1, run: [redis-cli, ping]}
expect: [errors == 0%, "link_bytes{to=redis-1} > 0", "errors{from=twemproxy,to=redis} < 1%"]
`))
	require.Equal(t, expect.Unknown, r.Verdict)
	for _, s := range r.Steps {
		require.Equal(t, record.Skipped, s.State)
		require.Contains(t, s.Error, "does not support")
	}
	require.Equal(t, expect.Unknown, r.Expectations[0].Verdict, "the fault that was skipped might have caused errors")
	require.Equal(t, expect.Unknown, r.Expectations[1].Verdict)
	require.Equal(t, expect.Unknown, r.Expectations[2].Verdict)
	require.Contains(t, r.Expectations[2].Why, "a simulation reads none")
}

func TestConditionsAndEndsAreObeyed(t *testing.T) {
	lab := open(t, "sharded-redis", "")
	r := run(t, lab, model.Of(lab), decode(t, `lab: sharded-redis
phases:
  - name: a
    for: 30s
    until: errors > 5% for 2s
    steps:
      - {name: kill, at: 3s, inject: [kill, redis-1, --for, 10s]}
  - name: b
    for: 10s
    steps:
      - {name: never, when: errors > 99%, within: 1s, heal: all}
`))
	require.Greater(t, r.Phases[0].End, 4*time.Second)
	require.Less(t, r.Phases[0].End, 8*time.Second)
	require.Equal(t, record.Skipped, r.Steps[1].State)
	require.InDelta(t, 13, r.Faults[0].End.Seconds(), 0.6, "it ends by itself")
}

func TestAClosedLoopMeasuresTheCapacity(t *testing.T) {
	lab := open(t, "replicated-service", "")
	r := run(t, lab, model.Of(lab), decode(t, `lab: replicated-service
workloads: [{name: most, target: "http://balancer:8080/", loop: closed, connections: 50}]
phases: [{name: a, for: 10s}]
`))
	require.InDelta(t, 300, measure(t, r, "succeeded during a"), 10)
	require.Zero(t, measure(t, r, "errors during a"))
	require.Equal(t, "closed", r.Snapshots[0].Traffic[0].Loop)
}

func TestATargetOutsideTheLabIsRefused(t *testing.T) {
	lab := open(t, "sharded-redis", "")
	s := decode(t, "lab: sharded-redis\nworkloads: [{target: \"redis://elsewhere:1\"}]\nphases: [{name: a, for: 1s}]\n")
	_, err := simulate.Run(t.Context(), lab, model.Of(lab), s, simulate.Options{Start: start})
	require.ErrorContains(t, err, "redis://elsewhere:1 is not a service of the model")
}

func TestAnInterruptedRunTellsWhatItSaw(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	lab := open(t, "sharded-redis", "")
	r, err := simulate.Run(ctx, lab, model.Of(lab), decode(t, loss), simulate.Options{Start: start})
	require.NoError(t, err)
	require.True(t, r.Interrupted)
	require.Equal(t, expect.Unknown, r.Verdict)
}

// TestTenThousandNodes sends a million requests to 9,999 shards behind a proxy. It checks that the shares are right and
// that the record stays small.
func TestTenThousandNodes(t *testing.T) {
	if testing.Short() {
		t.Skip("it takes some seconds")
	}
	lab := open(t, "sharded-redis", "")
	m := model.Of(lab)
	for _, name := range []string{"redis-1", "redis-2", "redis-3"} {
		s := m.Services[name]
		s.Nodes = 3333
		m.Services[name] = s
	}
	r := run(t, lab, m, decode(t, `lab: sharded-redis
workloads:
  - {target: "redis://twemproxy:22121", arrival: {process: poisson, rate: 20000}, connections: 1000, keys: {count: 1000000}}
phases:
  - {name: steady, for: 25s}
  - name: dead
    for: 25s
    steps: [{inject: [kill, redis-2]}]
expect: [errors == 0% during steady, errors > 30% during dead, errors < 37% during dead, nodes_down == 3333 during dead]
`))
	require.Equal(t, expect.Holds, r.Verdict, "%+v", r.Expectations)
	last := r.Snapshots[len(r.Snapshots)-1]
	require.Greater(t, last.Traffic[0].TotalSent, uint64(1_000_000))
	require.Less(t, len(last.Nodes), 400)
	require.Equal(t, telemetry.Source{Name: "nodes", State: "degraded", Text: last.Sources[1].Text}, last.Sources[1])
}
