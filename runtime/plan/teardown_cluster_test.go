package plan

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

func TestAWireInAClusterStopsAfterTheNodesThatItKills(t *testing.T) {
	awaitedBy := func(machine string) (awaited []string) {
		running := func(name string, labels map[string]string) engine.Container {
			labels[engine.LabelLab] = "shop"
			return engine.Container{ID: name, Name: name, Service: name, Phase: engine.PhaseRunning, Labels: labels}
		}
		wire := map[string]string{engine.LabelHelper: engine.HelperWire, engine.LabelMachine: machine}
		state := engine.State{Containers: []engine.Container{
			running("db", map[string]string{}), running("ddsctl-wire", wire), running("web", map[string]string{}),
		}}

		steps := Teardown(state, DeleteAll).Steps
		stop := slices.IndexFunc(steps, func(s Step) bool { return s.Kind == StopContainer && s.ID == "ddsctl-wire" })
		for _, i := range steps[stop].After {
			require.Equal(t, StopContainer, steps[i].Kind)
			awaited = append(awaited, steps[i].ID)
		}
		return awaited
	}

	require.Equal(t, []string{"db", "web"}, awaitedBy("pool-0"))
	require.Empty(t, awaitedBy(""), "a container engine kills nodes itself")
}
