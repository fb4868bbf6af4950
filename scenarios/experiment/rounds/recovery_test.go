package rounds

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
)

func TestASideHasRecoveredOnceItWorksAsWithoutTheFault(t *testing.T) {
	failing, forGood := moment{}, lasting(70, working)
	withDB := func(seconds int, health telemetry.Health, phase engine.Phase, moments ...[]moment) []telemetry.Snapshot {
		seen := snapshotsOf(moments...)
		for i := range 2 * seconds {
			seen[i].Nodes[3].Health, seen[i].Nodes[3].Phase = health, phase
		}
		return seen
	}

	for name, want := range map[string]struct {
		seen    []telemetry.Snapshot
		seconds float64
		broken  string
	}{
		"at once":         {snapshotsOf(forGood), 0, ""},
		"later":           {snapshotsOf(lasting(4, failing), forGood), 4, ""},
		"after a relapse": {snapshotsOf(lasting(1, working), lasting(2, failing), forGood), 3, ""},
		"never":           {snapshotsOf(lasting(70, failing)), 20, "100 % of the requests fail"},
		"only for users":  {snapshotsOf(lasting(70, moment{10, 0, 0})), 20, "web no longer gets answers from db"},
		"after a slow start": {
			withDB(30, telemetry.HealthStarting, engine.PhaseRunning, lasting(31, failing), forGood), 31, "",
		},
		"before its healthcheck": {withDB(30, telemetry.HealthFailing, engine.PhaseRunning, forGood), 0, ""},
		"with a crashed node": {
			withDB(70, telemetry.HealthDown, engine.PhaseExited, forGood), 20, "node db is down",
		},
	} {
		w, known := newRecoveryWatch(healthyTrial(working), origin, minPatience), 1
		for !w.ends(want.seen[:known]) {
			known++
		}

		assert.InDelta(t, want.seconds, w.result.Seconds, 0.15, name)
		assert.Equal(t, want.broken, w.result.Broken, name)
	}
}

func TestTheTimeUntilAnErrorCountsAsAWait(t *testing.T) {
	span := period.Span{From: origin, To: origin.Add(2 * time.Second)}
	requests, _ := period.Of(snapshotsOf(lasting(3, moment{served: 1})), period.Workloads(""), span)

	slowest, _ := period.Percentile(requests.Waits(), slowestQuantile)
	require.InDelta(t, 0.3, slowest, 0.001)
}

func TestARoundOnAnOverloadedMachineProvesNothing(t *testing.T) {
	waiting := func(seconds, failed float64) Round {
		r := roundOf(figures{failed, 0.002, 0})
		seen := healthyTrial(working)
		r.Trial.From, r.Trial.To, r.Trial.Seen = seen.From, seen.To, seen.Seen
		for i := range r.Trial.Seen {
			r.Trial.Seen[i].Waited = seconds
		}
		return r
	}

	assert.Empty(t, waiting(0.01, 0).Problem())
	assert.Equal(t, hostload.Mark, waiting(0.05, 0).Problem())

	assert.True(t, Overloaded(waiting(0.01, 12), waiting(0.01, 15)))
	assert.False(t, Overloaded(waiting(0, 12), waiting(0, 15)), "the project fails them itself")
	assert.False(t, Overloaded(waiting(0.01, 0), waiting(0.01, 15)), "that is the change")
}
