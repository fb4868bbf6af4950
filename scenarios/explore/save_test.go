package explore

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/script"
)

func savedTest(t *testing.T, r Result, s Setup) (Test, *script.Scenario) {
	t.Helper()
	s.Lab = "shop"
	test, ok := r.Test(r.Outcomes[0], s)
	require.True(t, ok)
	scenario, err := script.Decode(test.Name, []byte(test.Text))
	require.NoError(t, err, test.Text)
	return test, scenario
}

func TestASavedTestContainsItsWorkloadsWithoutSecrets(t *testing.T) {
	for _, body := range []string{`{"item": {number}}`, "\ta: b\n  \n# c\r\n", "null", "- x"} {
		spec := workload.Spec{Name: "browse", Target: workload.Targets{"http://nginx/"}, Manual: true, Requests: 100,
			Inputs: workload.Inputs{Variables: map[string]string{"KEY": "from-the-environment"}},
			Mix: []workload.Operation{{Operation: "request", Method: "POST", Path: "/orders?api_key=${KEY}", Body: body,
				Headers: map[string]string{"Authorization": "Bearer in-the-file"}}}}
		test, s := savedTest(t, killedDB(unchanged), Setup{Workloads: []workload.Spec{spec.WithDefaults()}, Variant: "small", Options: Options{Hold: time.Minute}})
		require.False(t, test.Fails)
		require.NotContains(t, test.Text, "from-the-environment")
		require.NotContains(t, test.Text, "in-the-file")
		require.Equal(t, []string{"BROWSE_AUTHORIZATION", "KEY"}, s.Workloads[0].Variables())
		require.Equal(t, body, s.Workloads[0].Mix[0].Body)
		require.Zero(t, s.Workloads[0].Requests)
		require.Equal(t, "small", s.Variant)
		require.Equal(t, time.Minute, s.Phases[1].For.Std())
	}
}

func TestAFaultWithoutRecoveryBecomesATestThatExpectsOne(t *testing.T) {
	r := killedDB(func(r *Result, o *Outcome) {
		r.Healthy.Nodes = []telemetry.Node{{Name: "worker", Phase: engine.PhaseRunning}}
		*o.Recovered, o.Recovery = false, 20
		o.Damage = []Damage{{Node: "worker", Kind: Exited}, {Node: "api", Kind: Silent, Peer: "db"}, {Node: "web", Kind: Unhealthy}}
	})
	test, s := savedTest(t, r, Setup{})
	require.True(t, test.Fails)
	require.Subset(t, s.Expect, []string{"errors{workload=browse} < 3% after heal within 20s", "nodes_down{node=worker} < 1 after heal within 20s",
		"link_packets{from=api,to=db} > 0/s during recovered", "nodes_ready{node=web} > 0 after heal within 20s"})
}

func TestASavedTestChecksTheInvariants(t *testing.T) {
	none := 0.0
	secret := format.Invariant{Name: "secret", Command: &format.Command{Node: "db", Run: []string{"psql", "postgres://shop:opensesame@db/"}}}
	test, s := savedTest(t, killedDB(unchanged), Setup{Options: Options{Invariants: []format.Invariant{
		{Name: "no order\nis lost", Command: &format.Command{Node: "db", Run: []string{"psql", "-c", `select "a"`}, Match: `(\d+)`, Number: &format.Range{Min: &none, Max: &none}}},
		{Name: "no lag", Expect: "stat:lag{node=broker} < 10", Within: workload.Duration(4 * time.Second)}, secret,
	}}})
	require.NotContains(t, test.Text, "opensesame")
	require.Contains(t, s.Expect, "stat:lag{node=broker} < 10 after heal within 15s")
	require.Equal(t, []script.Step{{Within: workload.Duration(DefaultRecovery), Invariant: "no order is lost",
		Run: &script.Command{Node: "db", Run: []string{"psql", "-c", `select "a"`}, Match: `(\d+)`, Number: &format.Range{Min: &none, Max: &none}}}}, s.Phases[3].Steps)
	require.Equal(t, s.Phases[3].Steps, s.Phases[0].Steps, "the baseline")

	_, s = savedTest(t, killedDB(unchanged), Setup{Options: Options{Invariants: []format.Invariant{secret}}})
	require.Empty(t, s.Phases[3].Steps)
}
