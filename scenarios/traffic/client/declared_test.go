package client_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
	"github.com/ddsctl/ddsctl/scenarios/traffic/client"
)

func manual(spec workload.Spec) workload.Spec {
	spec.Manual = true
	return spec
}

// rates returns the rates of the workloads that send requests.
func rates(all []client.Status) map[string]float64 {
	by := map[string]float64{}
	for _, s := range all {
		if s.State == traffic.Running || s.State == traffic.Preparing {
			by[s.Workload.Name] = s.Workload.Arrival.Rate
		}
	}
	return by
}

func TestTheTrafficFollowsTheFile(t *testing.T) {
	address := web(t)
	c := joined(t, asks("same", address, 1), asks("edited", address, 2), asks("removed", address, 3))
	running(t, c, "same")
	_, err := c.Start(t.Context(), asks("mine", address, 4))
	require.NoError(t, err)

	file := []workload.Spec{
		asks("same", address, 1), asks("edited", address, 20), asks("added", address, 5),
		manual(asks("burst", address, 6)),
	}
	changed, err := c.StartDeclared(t.Context(), file)
	require.NoError(t, err)
	require.Equal(t, map[string]float64{"edited": 20, "added": 5}, rates(changed))
	require.Equal(t, traffic.Ended, states(changed)["removed"])
	require.Equal(t, map[string]float64{"same": 1, "edited": 20, "added": 5, "mine": 4}, rates(show(t, c)))

	changed, err = c.StartDeclared(t.Context(), file)
	require.NoError(t, err)
	require.Empty(t, changed)

	require.NoError(t, c.Restore(t.Context()))
	require.Equal(t, map[string]float64{"same": 1, "edited": 20, "added": 5}, rates(show(t, c)))
}

// A plain `attach` marks all workloads as manual, so that none starts by itself.
func TestWorkloadsThatWereHeldBackStartByNameOrTogether(t *testing.T) {
	address := web(t)
	c := joined(t, manual(asks("track", address, 1)), manual(asks("book", address, 2)))
	file := []workload.Spec{asks("track", address, 10), asks("book", address, 20)}

	_, err := c.StartDeclared(t.Context(), file, "trak")
	require.ErrorContains(t, err, `no workload "trak"`)
	_, err = c.StartDeclared(t.Context(), file, "track")
	require.NoError(t, err)
	require.Equal(t, map[string]float64{"track": 10}, rates(show(t, c)))
	require.NoError(t, c.Restore(t.Context()))
	require.Empty(t, rates(show(t, c)), "they still do not start by themselves")

	_, err = c.StartDeclared(t.Context(), file)
	require.NoError(t, err)
	require.Equal(t, map[string]float64{"track": 10, "book": 20}, rates(show(t, c)))
}

func TestAVariableIsKeptOnlyForTheSameTarget(t *testing.T) {
	address := web(t)
	login := func(address string, rate float64) workload.Spec {
		return asks("login", address+"/?password=${PASSWORD}", rate)
	}
	first := login(address, 1)
	first.Inputs.Variables = map[string]string{"PASSWORD": "secret"}
	c := joined(t, first)
	running(t, c, "login")

	_, err := c.StartDeclared(t.Context(), []workload.Spec{login(address, 2)})
	require.NoError(t, err)
	_, err = c.StartDeclared(t.Context(), []workload.Spec{login(web(t), 3)})
	require.ErrorContains(t, err, "PASSWORD")
	require.Equal(t, map[string]float64{"login": 2}, rates(show(t, c)), "an error changes nothing")
}
