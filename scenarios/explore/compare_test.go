package explore

import (
	"encoding/json"
	"fmt"
	"testing"

	"github.com/ddsctl/ddsctl/scenarios/explore/gate"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/stretchr/testify/require"
)

// killedDB returns a result in which the lab recovers from a killed database in 3 s, after a change of it.
func killedDB(change func(*Result, *Outcome)) Result {
	recovered := true
	figures := Figures{Workload: "browse", P50: 0.01, P99: 0.02}
	r := Result{Baseline: []Figures{figures}, Targets: []string{"api", "db", "worker"}, Invariants: []string{"no order is lost"},
		Outcomes: []Outcome{{Kind: "kill", Target: "db", Fault: []string{"kill", "db"}, Recovered: &recovered,
			Recovery: 3,
			Effects:  []Effect{{Figures: figures, Level: None}}}}}
	change(&r, &r.Outcomes[0])
	return r
}

func unchanged(*Result, *Outcome) {}

func slowBy(seconds float64) func(*Result, *Outcome) {
	return func(_ *Result, o *Outcome) {
		o.Effects[0].Level, o.Effects[0].P50, o.Effects[0].P99 = Slow, seconds, seconds
	}
}

func damaged(kind DamageKind) func(*Result, *Outcome) {
	return func(_ *Result, o *Outcome) { o.Damage = []Damage{{Node: "worker", Kind: kind, Peer: "db"}} }
}

func TestAComparisonSeesEachChangeInBothDirections(t *testing.T) {
	for want, pair := range map[string][2]func(*Result, *Outcome){
		"recovery: 3s, not within 20s": {unchanged, func(_ *Result, o *Outcome) { *o.Recovered, o.Recovery = false, 20 }},
		"recovery: 3s, 15s":            {unchanged, func(_ *Result, o *Outcome) { o.Recovery = 15 }},
		"browse: -, 40 %":              {unchanged, func(_ *Result, o *Outcome) { o.Effects[0].Level, o.Effects[0].Failed = Errors, 0.4 }},
		"browse: -, p99 300ms":         {func(_ *Result, o *Outcome) { o.Effects[0].Failed = 0.01 }, slowBy(0.3)},
		"browse: p50 300ms, p50 900ms": {slowBy(0.3), slowBy(0.9)},
		"browse: 0 %, 15 %":            {unchanged, func(r *Result, _ *Outcome) { r.Baseline[0].Failed = 0.15 }},
		"browse: p50 10ms, p50 200ms":  {unchanged, func(r *Result, _ *Outcome) { r.Baseline[0].P50 = 0.2 }},

		"worker: keeps working, exits and is restarted":        {unchanged, damaged(Restarted)},
		"worker: keeps working, does not connect to db again":  {unchanged, damaged(Silent)},
		"worker: exits and is restarted, exits and stays down": {damaged(Restarted), damaged(Exited)},
		"no order is lost: holds, does not hold":               {unchanged, func(_ *Result, o *Outcome) { o.Violations = []Violation{{Invariant: "no order is lost"}} }},
	} {
		t.Run(want, func(t *testing.T) {
			var good Result // as it is read from a file
			text, err := json.Marshal(killedDB(pair[0]))
			require.NoError(t, err)
			require.NoError(t, json.Unmarshal(text, &good))
			bad := killedDB(pair[1])

			changes := bad.Since(good).Changes
			require.Len(t, changes, 1)
			require.Equal(t, want, fmt.Sprintf("%s: %s, %s", changes[0].About, changes[0].Was, changes[0].Now))
			require.True(t, changes[0].Worse)
			changes = good.Since(bad).Changes
			require.Len(t, changes, 1)
			require.False(t, changes[0].Worse)
			require.Empty(t, bad.Since(bad).Changes)
		})
	}
}

func TestAComparisonIgnoresChance(t *testing.T) {
	later := killedDB(func(_ *Result, o *Outcome) { o.Recovery, o.Effects[0].Failed, o.Effects[0].P50 = 7, 0.02, 0.025 })
	require.Empty(t, later.Since(killedDB(unchanged)).Changes)

	busy := killedDB(func(r *Result, _ *Outcome) { r.Strain, r.Baseline[0].P50 = "the machine was busy", 0.2 })
	require.Empty(t, busy.Since(killedDB(unchanged)).Changes, "an older result does not say how busy")
	busy.AtRest = &hostload.Disturbance{Typical: 0.06, Longest: 0.1}
	require.Empty(t, busy.Since(killedDB(unchanged)).Changes)
	require.Empty(t, killedDB(unchanged).Since(busy).Changes)
	busy.AtRest = &hostload.Disturbance{Typical: 0.01, Longest: 0.1}
	require.Len(t, busy.Since(killedDB(unchanged)).Changes, 1, "such short waits do not explain 200 ms")

	failing := func(share, rate float64) Result {
		return killedDB(func(_ *Result, o *Outcome) {
			o.Effects[0].Level, o.Effects[0].Failed, o.Effects[0].Requests = Errors, share, rate
		})
	}
	require.Empty(t, failing(0.2, 10).Since(failing(0.1, 10)).Changes, "16 instead of 8 requests")
	require.Len(t, failing(0.2, 200).Since(failing(0.1, 200)).Changes, 1)
}

func TestAnInvariantThatWasNotCheckedIsNotFixed(t *testing.T) {
	before := killedDB(func(_ *Result, o *Outcome) { o.Violations = []Violation{{Invariant: "no order is lost"}} })
	for _, change := range []func(*Result, *Outcome){
		func(_ *Result, o *Outcome) { o.Unchecked = []string{"no order is lost"} },
		func(r *Result, _ *Outcome) { r.Invariants = nil },
	} {
		changes := killedDB(change).Since(before).Changes
		require.Len(t, changes, 1)
		require.True(t, changes[0].Unjudged)
	}
}

func TestAViolationIsWorseEvenIfTheEarlierEffectOnUsersIsUnknown(t *testing.T) {
	before := killedDB(func(_ *Result, o *Outcome) { o.Effects[0].Level = Unknown })
	lost := killedDB(func(_ *Result, o *Outcome) { o.Violations = []Violation{{Invariant: "no order is lost"}} })
	changes := lost.Since(before).Changes
	require.Len(t, changes, 1)
	require.True(t, changes[0].Worse)
	require.False(t, changes[0].Unjudged)
	require.Empty(t, killedDB(unchanged).Since(before).Gate.Changes)
}

func TestAFaultThatOnlyOneResultHasIsNamed(t *testing.T) {
	outage := func(target string, like ...string) Result {
		return killedDB(func(_ *Result, o *Outcome) {
			o.Target, o.Like, o.Effects[0].Level, o.Effects[0].Failed = target, like, Outage, 1
		})
	}
	before := killedDB(unchanged)
	kinds := func(later Result) (all []gate.Kind) {
		for _, change := range later.Since(before).Gate.Changes {
			all = append(all, change.Kind)
		}
		return all
	}
	require.Equal(t, []gate.Kind{gate.NewlyCovered, gate.Unjudged}, kinds(outage("api")))
	require.Equal(t, []gate.Kind{gate.AtNewTarget, gate.Unjudged}, kinds(outage("new")))
	require.Equal(t, []gate.Kind{gate.Worse}, kinds(outage("api", "db")))
}
