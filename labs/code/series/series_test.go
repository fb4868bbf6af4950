package series

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func lab() telemetry.Snapshot {
	type stats = map[string]float64
	running := engine.PhaseRunning
	return telemetry.Snapshot{
		Nodes: []telemetry.Node{
			{Name: "redis-1", Service: "redis", Phase: running, Role: "leader", Stats: stats{"keys": 7, "lag:eu": 2}},
			{Name: "redis-2", Service: "redis", Phase: engine.PhasePaused, Role: "leader"},
			{Name: "queue", Service: "queue", Phase: running, Health: telemetry.HealthReady, Stats: stats{"items": 5},
				Series: []telemetry.Series{
					{Name: "items", Labels: map[string]string{"state": "dead"}, Value: 1},
					{Name: "items", Labels: map[string]string{"state": "done"}, Value: 4},
				}},
		},
		Links: []telemetry.Link{
			{From: "queue", To: "redis-1", Requests: &telemetry.Requests{
				Latest: telemetry.Counts{Period: 2 * time.Second, Sent: 22, Ended: 20, Failed: 6, Unanswered: 2}}},
			{From: "queue", To: "redis-2"},
		},
		Traffic: []telemetry.Traffic{{Workload: "shop", Achieved: 10, Completed: 5,
			Statuses: map[string]uint64{"429": 1},
			Targets:  []telemetry.TargetTraffic{{Target: "HIT", Rate: 8}, {Target: "MISS", Rate: 2}}}},
	}
}

func TestAQuerySelectsWhatWasMeasured(t *testing.T) {
	for _, c := range []struct {
		query, name string
		want        []string
	}{
		{"stat:keys", "{node}", []string{"redis-1=7"}},
		{"stat:keys{node=redis} > 7", "{service}", []string{"redis=0"}},
		{"stat:keys >= 7", "{service}", []string{"redis=1"}},
		{"stat:lag:*", "{name}", []string{"eu=2"}},
		{"stat:items", "{state}", []string{"dead=1", "done=4"}},
		{"stat:items{state != dead}", "{state}", []string{"done=4"}},
		{"state{node=redis-*|queue}", "{node} {state}",
			[]string{"queue ready=1", "redis-1 running=1", "redis-2 paused=1"}},
		{"role", "{node} {role}", []string{"redis-1 leader=1"}},
		{"answered{workload=shop}", "{by}", []string{"HIT=8", "MISS=2"}},
		{"statuses", "{code}", []string{"429=2"}},
		{"rate{to=redis}", "{to}", []string{"redis-1=11"}},
		{"outcomes", "{outcome}", []string{"failed=2", "ok=7", "unanswered=1"}},
		{"stat:keys{node=redis-1} - stat:items{node=queue}", "lag", []string{"lag=2"}},
		{"stat:items{state=dead} - stat:keys", "lag", []string{"lag=-6"}},
		{"stat:keys - stat:items > 1", "behind", []string{"behind=1"}},
		{"answered - statuses{code=500}", "none failed", []string{"none failed=10"}},
		{"stat:keys{node=redis-1} - stat:keys{node=redis-2}", "paused", nil},
		{"operations{operation=GET /a - b}", "{to}", nil},
		{"p99", "{workload}", nil},
		{"cpu", "{node}", nil},
	} {
		q, err := Parse(c.query)
		require.NoError(t, err, c.query)
		name, err := q.Template(c.name)
		require.NoError(t, err, c.query)
		var got []string
		for _, p := range q.Read(lab()) {
			got = append(got, fmt.Sprint(name.For(p), "=", p.Value))
		}
		slices.Sort(got)
		assert.Equal(t, c.want, got, c.query)
	}
}

func TestAMistakeInAQueryIsExplained(t *testing.T) {
	for query, want := range map[string]string{
		"":                 "write a metric",
		"answerd":          "did you mean answered?",
		"throughput":       "or stat:NAME",
		"rate{node=a}":     `no label "node": use from, to`,
		"rate{from}":       "is not a filter",
		"p99 > 50ms":       "without a unit",
		"stat:keys{a=b} +": "write a metric",

		"stat:a{node=a} + stat:a{node=b}": "only arithmetic is the difference",
		"stat:a - stat:b - stat:c":        "only arithmetic is the difference",
		"succeeded - answerd":             "did you mean answered?",
	} {
		_, err := Parse(query)
		assert.ErrorContains(t, err, want, query)
	}
}

func TestADifferenceHasTheFiltersOfBothSidesAndNoLabels(t *testing.T) {
	const lag = "stat:keys{node=redis-1} - stat:items{node=queue}"
	q, err := Parse(lag)
	require.NoError(t, err)
	require.Len(t, q.Filters(), 2)
	assert.Equal(t, []string{"queue"}, q.Filters()[1].Values)
	_, err = q.Template("{node}")
	assert.ErrorContains(t, err, "write a name in place of {node}")

	c, err := ParseCondition(lag + " > 1")
	require.NoError(t, err)
	sum, measured := c.Sum(lab())
	assert.Equal(t, []any{2.0, true, true}, []any{sum, measured, c.MetBy(sum)})
}

func TestALinkKeepsItsRatesBetweenTwoReportsOfTheWire(t *testing.T) {
	quiet := &telemetry.Requests{Period: 5 * time.Second, Rate: 20, ErrorRate: new(0.25), Unanswered: 1}
	s := telemetry.Snapshot{Links: []telemetry.Link{{From: "queue", To: "redis", Requests: quiet}}}
	for query, want := range map[string]float64{"rate": 20, "outcomes{outcome=ok}": 15, "outcomes{outcome=failed}": 4} {
		q, err := Parse(query)
		require.NoError(t, err, query)
		points := q.Read(s)
		require.Len(t, points, 1, query)
		assert.Equal(t, want, points[0].Value, query)
	}
}
