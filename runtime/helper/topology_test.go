package helper_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
)

func TestAContainerThatIsBeingReplacedIsOneNode(t *testing.T) {
	for _, running := range []string{"a", "b"} {
		var state engine.State
		for _, id := range []string{"a", "b"} {
			c := engine.Container{ID: id, Service: "api", Number: 1, Phase: engine.PhaseCreated}
			if id == running {
				c.Phase = engine.PhaseRunning
			}
			state.Containers = append(state.Containers, c)
		}
		require.Equal(t, map[string]string{running: "api"}, engine.NodeNames(helper.Nodes(state)))
	}
}
