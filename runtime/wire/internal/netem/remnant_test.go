//go:build linux

package netem

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOnlyDevicesOfProjectsThatAreNoMoreAreRemnants(t *testing.T) {
	for device, want := range map[string]bool{
		prefix("gone") + "-12": true, probeDevice: true,
		prefix("here") + "-1": false, "ifb0": false, "dd0-1": false, "ddsctl": false, "eth0": false,
	} {
		require.Equal(t, want, remnant(device, []string{"here", "there"}), device)
	}
}
