package engine_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

func TestTheContainersDecideWhoseAProjectIs(t *testing.T) {
	composed := map[string]string{engine.LabelProject: "shop"}
	started := map[string]string{engine.LabelLab: "shop"}
	attached := map[string]string{engine.LabelLab: "shop", engine.LabelAttached: "true"}

	for _, c := range []struct {
		name           string
		container      map[string]string
		volume         map[string]string
		ours, attached bool
	}{
		{"only the volume of a lab", nil, started, true, false},
		{"Compose with the volume of a lab", composed, started, false, false},
		{"a lab with the volume of Compose", started, composed, true, false},
		{"a lab with the journal of an attachment", started, attached, true, false},
		{"an attachment with the volume of a lab", attached, started, true, true},
		{"an attachment that has lost its helpers", composed, attached, false, true},
	} {
		state := engine.State{Volumes: []engine.Volume{{Labels: c.volume}}}
		if c.container != nil {
			state.Containers = []engine.Container{{Labels: c.container}}
		}

		require.Equal(t, c.ours, state.Ours(), c.name)
		require.Equal(t, c.attached, state.Attached(), c.name)
	}
}
