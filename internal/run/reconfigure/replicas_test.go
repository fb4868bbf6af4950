package reconfigure

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

func TestAScaledServiceKeepsItsReplicasUnlessTheDesignChangesThem(t *testing.T) {
	before, after := open(t, "replicated-service", "").Definition, open(t, "replicated-service", "probe").Definition
	running := func(replicas int) engine.State {
		nodes := slices.Repeat([]engine.Container{{Service: "dictionary"}}, replicas)
		return engine.State{Containers: append(nodes, engine.Container{Service: "undeclared"})}
	}
	require.Empty(t, keptReplicas(before, after, running(3)))
	require.Empty(t, keptReplicas(before, after, running(0)), "a service that is missing comes back")
	require.Equal(t, map[string]int{"dictionary": 4}, keptReplicas(before, after, running(4)))

	service := after.Project.Services["dictionary"]
	service.SetScale(5)
	after.Project.Services["dictionary"] = service
	require.Empty(t, keptReplicas(before, after, running(4)))
}
