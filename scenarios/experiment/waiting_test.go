package experiment

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

func TestAWaitSaysWhatItIsForAndHowLongItCanTake(t *testing.T) {
	until := []format.Step{{Until: "faults > 5", Within: seconds(30)}}
	for _, c := range []struct {
		needs  []format.Step
		health telemetry.Health
		want   string
	}{
		{nil, telemetry.HealthDown, "waiting up to 50s: node web is down"},
		{until, telemetry.HealthReady, "waiting up to 20s: until faults > 5"},
		{until, telemetry.HealthDown, "waiting up to 20s: node web is down"},
	} {
		synctest.Test(t, func(t *testing.T) {
			e, lab := deadShard(), newShop()
			e.Needs, lab.node.Health = c.needs, c.health
			seen := observe.Watch(t.Context(), lab, observe.Options{})
			defer seen.Close()

			var shown string
			at := time.Now().Add(10 * time.Second)
			order := Order{Experiment: e, Trial: Trial{Design: "after"}}
			trial, err := Run(t.Context(), lab, seen, order, func(so Trial) {
				if !time.Now().After(at) {
					shown = Table{Experiment: e}.With(so).Drawn("", at)[1].Remark
				}
			})
			require.NoError(t, err)
			require.Equal(t, c.want, shown)
			require.Nil(t, trial.Wait)
		})
	}
}

// readShop notes the shop's rate and whether its node is ready when responses are read for the first time.
type readShop struct {
	*shop

	first string
}

func (s *readShop) RunningWorkloads(context.Context) ([]workload.Spec, error) {

	s.change(func() { s.first = cmp.Or(s.first, fmt.Sprint(s.node.Health, " at ", s.rate)) })
	return nil, errors.ErrUnsupported
}

func TestTheControlsHealthyResponsesAreReadWhenTheLabIsReadyAndUntouched(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		e, lab := deadShard(), &readShop{shop: newShop()}
		e.Needs = []format.Step{{Until: "last(nodes_ready) >= 1"}, {Traffic: &format.TrafficStep{Rate: 60}}}
		lab.node.Phase, lab.node.Health = engine.PhaseRunning, telemetry.HealthDown
		seen := observe.Watch(t.Context(), lab, observe.Options{})
		defer seen.Close()
		recovered := func() { lab.node.Health = telemetry.HealthReady }
		defer time.AfterFunc(5*time.Second, func() { lab.change(recovered) }).Stop()

		_, err := Run(t.Context(), lab, seen, Order{Experiment: e, Trial: Trial{Design: "before"}}, func(Trial) {})
		require.NoError(t, err)
		require.Equal(t, fmt.Sprint(telemetry.HealthReady, " at ", usualRate), lab.first)
	})
}
