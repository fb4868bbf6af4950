package explore

import (
	"context"
	"encoding/json"
	"iter"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/impact"
	"github.com/ddsctl/ddsctl/scenarios/trial/trialtest"
)

type (
	disturbed struct {
		*trialtest.Lab
		inner
	}
	inner struct{ *shop }
)

var killRecommender = []Trial{{Kind: "kill", Target: "recommender", Fault: []string{"kill", "recommender"}}}

func TestAnExplorationKeepsTheContractOfTrials(t *testing.T) {
	trialtest.Contract(t, func(t *testing.T, lab *trialtest.Lab) (expect.Verdict, string) {
		fake := newShop()
		r, err := Run(t.Context(), disturbed{lab.Around(fake, fake.Snapshots), inner{fake}}, killRecommender, Options{})
		if err != nil {
			return expect.Unknown, err.Error()
		}

		told, err := json.Marshal(r)
		require.NoError(t, err)
		verdicts := map[Level]expect.Verdict{None: expect.Holds, Unknown: expect.Unknown}
		return verdicts[r.Outcomes[0].Worst()], string(told)
	})
}

// altered is a shop whose Snapshots are changed.
type altered struct {
	*shop
	alter func(*telemetry.Snapshot)
}

func (a altered) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		for s, err := range a.shop.Snapshots(ctx) {
			a.alter(&s)
			if !yield(s, err) {
				return
			}
		}
	}
}

func TestLateReportsAreNotMistakenForALabWithoutTraffic(t *testing.T) {
	silent := []telemetry.Source{{Name: telemetry.SourceEngine}, {Name: "traffic", State: telemetry.SourceAbsent}}
	for want, alter := range map[string]func(*telemetry.Snapshot){
		"it has no traffic":        func(s *telemetry.Snapshot) { s.Traffic = nil },
		hostload.Mark:              func(s *telemetry.Snapshot) { s.Traffic, s.Waited = nil, 2 },
		"has not reported in time": func(s *telemetry.Snapshot) { s.Traffic, s.Sources = nil, silent },
	} {
		synctest.Test(t, func(t *testing.T) {
			_, err := Run(t.Context(), altered{newShop(), alter}, killRecommender, Options{})
			require.ErrorContains(t, err, want)
		})
	}

	synctest.Test(t, func(t *testing.T) {
		begin := time.Now()
		lateAtTheEnd := func(s *telemetry.Snapshot) {
			if s.Time.Sub(begin) > DefaultRest-time.Second {
				s.Traffic = nil
			}
		}
		r, err := Run(t.Context(), altered{newShop(), lateAtTheEnd}, nil, Options{})
		require.NoError(t, err)
		require.Len(t, r.Baseline, 1)
	})
}

func TestABusyMachineExplainsOnlyAnEffectOfItsOwnSize(t *testing.T) {
	usual, waits := impact.Figures{P50: 0.001, P99: 0.002}, hostload.Disturbance{Typical: 0.03, Longest: 0.1}
	slow := func(seconds float64) Effect { return Effect{Level: Slow, P50: seconds, P99: seconds} }

	require.True(t, slow(0.05).isMachines(usual, waits))
	require.False(t, slow(0.3).isMachines(usual, waits))
	require.False(t, slow(0.05).isMachines(usual, hostload.Disturbance{}))
}
