package launch

import (
	"maps"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
)

func TestTheHelpersAreRemovedWithTheNetworkOfAKilledTest(t *testing.T) {
	session := map[string]string{"org.testcontainers": "true", "org.testcontainers.sessionId": "7"}
	network := engine.Network{Name: "orders", Bridge: "br-1", Labels: map[string]string{"owner": "ada"}}
	maps.Copy(network.Labels, session)
	state := engine.State{Outer: []engine.Network{network}}
	spec, err := beside(Attachment{Project: "orders", Network: "orders"}, state)
	require.NoError(t, err)
	for _, labels := range []map[string]string{
		spec.Project.Services[helper.WireService].Labels,
		spec.Project.Services[helper.ClientService].Labels,
		spec.Project.Volumes[helper.JournalVolume].Labels,
	} {
		require.Subset(t, labels, session)
		require.NotContains(t, labels, "owner")
	}
}
