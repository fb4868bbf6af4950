package explore

import (
	"context"
	"fmt"
	"iter"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// cluster has three members, each with clients of its own. If the leader dies, the next member leads, and a fifth of the
// other members' requests fails.
type cluster struct {
	programless

	mu     sync.Mutex
	leader int
	dead   int // 0 means none
	led    bool
	killed []string // with their roles
}

func (c *cluster) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		totals := map[int]telemetry.Traffic{}
		for since := time.Now(); ; since = time.Now() {
			select {
			case <-time.After(500 * time.Millisecond):
			case <-ctx.Done():
				return
			}
			if !yield(c.snapshot(since, totals), nil) {
				return
			}
		}
	}
}

func (c *cluster) snapshot(since time.Time, totals map[int]telemetry.Traffic) telemetry.Snapshot {
	c.mu.Lock()
	defer c.mu.Unlock()
	s := telemetry.Snapshot{Time: time.Now(), Lab: "cluster", Project: "cluster", Nodes: []telemetry.Node{{Name: "client", Kind: "client"}}}
	for member := 1; member <= 3; member++ {
		name := fmt.Sprint("member-", member)
		node := telemetry.Node{Name: name, Service: name, Kind: "etcd", Role: "follower", RoleReported: true, Phase: engine.PhaseRunning, Health: telemetry.HealthReady}
		failed := uint64(0)
		switch {
		case c.dead == member:
			node.Health, node.Role, node.RoleReported, failed = telemetry.HealthDown, "member", false, 100
		case c.leader == member:
			node.Role = "leader"
		}
		if c.dead != 0 && c.dead != member && c.led {
			failed = 20
		}
		s.Nodes = append(s.Nodes, node)
		s.Links = append(s.Links, telemetry.Link{From: "client", To: name, Port: 2379, Observed: true, Forward: telemetry.LinkFlow{BytesPerSecond: 100}})
		total := totals[member]
		total.TotalSent, total.TotalFailed = total.TotalSent+100, total.TotalFailed+failed
		totals[member] = total
		s.Traffic = append(s.Traffic, telemetry.Traffic{Since: since, Workload: fmt.Sprint("at-", member), Target: "etcd://" + name + ":2379", Loop: "open", Asked: 200,
			Achieved: 200, Succeeded: 200 - 2*float64(failed), Completed: 100, Failed: failed, Errors: map[string]float64{"refused": 2 * float64(failed)},
			Latency:   telemetry.Latency{Count: 100, Mean: 0.001, P50: 0.001, P99: 0.001},
			TotalSent: total.TotalSent, TotalFailed: total.TotalFailed, TotalSucceeded: total.TotalSent - total.TotalFailed})
	}
	return s
}

func (c *cluster) Inject(_ context.Context, spec fault.Spec) ([]telemetry.Fault, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	_, err := fmt.Sscanf(spec.Targets[0], "member-%d", &c.dead)
	role := " follower"
	if c.led = c.dead == c.leader; c.led {
		role = " leader"
		c.leader = c.leader%3 + 1
	}
	c.killed = append(c.killed, spec.Targets[0]+role)
	return []telemetry.Fault{{ID: "1", Kind: spec.Kind, Target: spec.Targets[0], Verified: "yes"}}, err
}

func (c *cluster) Faults(context.Context) ([]telemetry.Fault, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.dead == 0 {
		return nil, nil
	}
	return []telemetry.Fault{{ID: "1", Verified: "yes"}}, nil
}

func (c *cluster) Heal(context.Context, ...string) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.dead = 0
	return nil
}

func TestTheLeaderIsTriedWhicheverMemberLeads(t *testing.T) {
	results := map[int]Result{}
	for leader := 1; leader <= 3; leader++ {
		lab := &cluster{leader: leader}
		synctest.Test(t, func(t *testing.T) {
			seen, err := Look(t.Context(), lab, time.Minute)
			require.NoError(t, err)
			trials, err := Plan(seen, Selection{Only: []string{"kill"}})
			require.NoError(t, err)
			require.Len(t, trials, 2, "the leader and one follower")
			// Until the trials begin, another member has become the leader.
			lab.mu.Lock()
			lab.leader = leader%3 + 1
			lab.mu.Unlock()
			results[leader], err = Run(t.Context(), lab, trials, Options{})
			require.NoError(t, err)
		})
		require.Len(t, lab.killed, 4, "each weak point is repeated")
		require.Equal(t, fmt.Sprintf("member-%d leader", leader%3+1), lab.killed[0])
		require.Contains(t, lab.killed[1], " leader")
		require.Contains(t, lab.killed[2], " follower")
		findings := results[leader].Findings
		require.Len(t, findings, 2)
		require.Contains(t, findings[0].Text+findings[1].Text, fmt.Sprintf("Without member-%d (leader), ", leader%3+1))
	}
	require.Empty(t, results[2].Since(results[1]).Changes,
		"the leader was another one, but the weak points are the same")
	require.Empty(t, results[3].Since(results[1]).Changes)

	worse := results[2]
	for i := range worse.Outcomes[0].Effects {
		worse.Outcomes[0].Effects[i].Failed = 1
	}
	require.Len(t, worse.Since(results[1]).Changes, 1, "clients of followers fail as well")

	for _, o := range results[3].Outcomes {
		test, ok := results[3].Test(o, Setup{Lab: "cluster"})
		require.True(t, ok && !test.Fails)
		require.NotContains(t, test.Text, "< 3% during fault", "the next time, the node may be the leader")
	}
}

func TestAShortOutageIsComparedWithLessPrecision(t *testing.T) {
	result := func(failed, low, high float64) Result {
		return Result{Outcomes: []Outcome{{Kind: "kill", Target: "db",
			Effects: []Effect{{Workload: "shop", Failed: failed, Low: low, High: high, Level: Errors}}}}}
	}
	require.Empty(t, result(0.44, 0, 1).Since(result(0.33, 0, 0.95)).Changes, "an election took a second longer")
	require.Len(t, result(0.7, 0.2, 1).Since(result(0.33, 0, 0.95)).Changes, 1, "it took half of the time")
	require.Len(t, result(0.44, 0.43, 0.45).Since(result(0.33, 0.32, 0.34)).Changes, 1, "it never ended")
}
