package explore

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func TestANamedTargetIsTakenLiterally(t *testing.T) {
	shop := telemetry.Snapshot{Nodes: newShop().nodes(), Links: first(t, newShop()).Links}
	for _, c := range []struct{ only, skip, want []string }{
		{only: []string{"kill shard-3"}, want: []string{"kill shard-3"}},
		{only: []string{"kill shard-2", "kill shard-3"}, want: []string{"kill shard-2", "kill shard-3"}},
		{only: []string{"kill shard-*", "kill shard-3"}, want: []string{"kill shard-1", "kill shard-3"}},
		{only: []string{"kill shard-[23]"}, want: []string{"kill shard-2"}},
		{only: []string{"cut proxy->shard-3"}, want: []string{"cut proxy->shard-3"}},
		{only: []string{"cut shard-2", "pause shard-3"}, want: []string{"cut proxy->shard-2", "pause shard-3"}},
		{only: []string{"cut proxy"}, skip: []string{"recommender"}, want: []string{"cut proxy->shard-1"}},
		{only: []string{"kill shard-*"}, skip: []string{"shard-1"}, want: []string{"kill shard-2"}},
		{only: []string{"pair shard-3 and shard-2"}, want: []string{"kill shard-2 and shard-3"}},
		{only: []string{"kill shard-1 and shard-3"}, want: []string{"kill shard-1 and shard-3"}},
		{
			only: []string{"pair shard-3"}, skip: []string{"proxy", "recommender"},
			want: []string{"kill shard-1 and shard-3"},
		},
	} {
		trials, err := Plan(shop, Selection{Only: c.only, Skip: c.skip})
		require.NoError(t, err)

		var words []string
		for _, trial := range trials {
			words = append(words, trial.Words())
			require.Contains(t, trial.Target, trial.Fault[1])
		}
		require.ElementsMatch(t, c.want, words, "only %q, skip %q", c.only, c.skip)
	}
}

func TestANamedPairIsTriedEvenIfOneOfItsNodesCausesAnOutage(t *testing.T) {
	r := explored(t, newShop(), Selection{Only: []string{"kill proxy", "pair shard-2 and proxy"}}, Options{})
	require.Len(t, r.Outcomes, 2)
	require.ElementsMatch(t, []string{"kill", "proxy", "shard-2"}, r.Outcomes[1].Fault)
}

func TestANamedMemberIsKilledWhateverItsRoleBecomes(t *testing.T) {
	lab := &cluster{leader: 2}
	var r Result
	synctest.Test(t, func(t *testing.T) {
		seen, err := Look(t.Context(), lab, time.Minute)
		require.NoError(t, err)
		trials, err := Plan(seen, Selection{Only: []string{"kill member-2"}})
		require.NoError(t, err)

		lab.mu.Lock()
		lab.leader = 3
		lab.mu.Unlock()
		r, err = Run(t.Context(), lab, trials, Options{})
		require.NoError(t, err)
	})

	require.Equal(t, []string{"member-2 follower", "member-2 follower"}, lab.killed)
	require.Equal(t, "kill member-2 (follower)", r.Outcomes[0].Words())
}

func TestTheSimulationKillsTheNamedShardAndFindsTheHotOne(t *testing.T) {
	failed := func(only string) map[string]float64 {
		all := map[string]float64{}
		for _, o := range simulated(t, "sharded-redis", Selection{Only: []string{only}}).Outcomes {
			all[o.Target] = o.Effects[0].Failed
		}
		return all
	}

	require.InDeltaMapValues(t, map[string]float64{"redis-2": 0.44}, failed("kill redis-2"), 0.05)
	require.InDeltaMapValues(t, map[string]float64{"redis-3": 0.29}, failed("kill redis-3"), 0.05)
	require.InDelta(t, 0.44, failed("kill")["redis-2"], 0.05)
}

func TestANamedMemberOfAClusterIsNoSinglePointOfFailure(t *testing.T) {
	r := simulated(t, "etcd-cluster", Selection{Only: []string{"kill etcd-3"}})
	require.Len(t, r.Findings, 1)
	require.Contains(t, r.Findings[0].Text, "Without etcd-3, ")
}
