package simulate_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/simulate"
	"github.com/ddsctl/ddsctl/scenarios/simulate/model"
)

func TestRunsAreComparedPhaseByPhase(t *testing.T) {
	lab := open(t, "sharded-redis", "")
	s := decode(t, loss)
	m := model.Of(lab)
	quick := run(t, lab, m, s)
	same, err := simulate.Compare(quick, quick, 0.01)
	require.NoError(t, err)
	require.Len(t, same, 9, "three figures of three phases")
	for _, c := range same {
		require.True(t, c.Agrees)
		require.Zero(t, c.Off)
	}

	proxy := m.Services["twemproxy"]
	proxy.Work = model.Work{Source: model.Assumed, Mean: workload.Duration(20 * time.Millisecond)}
	m.Services["twemproxy"] = proxy
	slow, err := simulate.Compare(run(t, lab, m, s), quick, 0.1)
	require.NoError(t, err)
	for _, c := range slow {
		require.Equal(t, c.Figure == "succeeded", c.Agrees, "%+v", c)
	}

	quick.Phases[0].Name = "elsewhere"
	_, err = simulate.Compare(run(t, lab, m, s), quick, 0.1)
	require.ErrorContains(t, err, "compare succeeded during elsewhere")
}

// TestOneStallSpoilsNoComparison compares a phase in which the machine was busy with other work for half a second.
func TestOneStallSpoilsNoComparison(t *testing.T) {
	lab := open(t, "sharded-redis", "")
	s := decode(t, loss)
	simulated, measured := run(t, lab, model.Of(lab), s), run(t, lab, model.Of(lab), s)
	measured.Snapshots[8].Traffic[0].Latency.P99 = 3
	all, err := simulate.Compare(simulated, measured, 0.15)
	require.NoError(t, err)
	for _, c := range all {
		require.True(t, c.Agrees, "%+v", c)
	}
}
