package workspace

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
)

func TestAWireThatWasRemovedComesBackButOneThatWasLeftOutDoesNot(t *testing.T) {
	container := func(kind, asked string) engine.Container {
		labels := map[string]string{engine.LabelLab: "shop", engine.LabelHelper: kind, engine.LabelAsked: asked}
		return engine.Container{ID: "id-" + kind, Phase: engine.PhaseRunning, Labels: labels}
	}
	staysOut := func(volumes []engine.Volume, helpers ...engine.Container) bool {
		state := engine.State{Containers: append(helpers, container("", "")), Volumes: volumes}
		return new(Workspace).labFrom("shop", state).Again().NoWire
	}
	journal := []engine.Volume{{Key: helper.JournalVolume}}

	require.False(t, staysOut(journal, container(engine.HelperClient, "")))
	require.False(t, staysOut(journal), "both helpers were removed")
	require.True(t, staysOut(nil, container(engine.HelperClient, "1")), "lab up --no-wire")
	require.True(t, staysOut(journal, container(engine.HelperClient, "1")), "lab apply --no-wire")
}
