package live

import (
	"net/netip"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

func TestASlowProcessLeavesNoOutdatedAddressInTheWire(t *testing.T) {
	at := func(address string) wire.Topology {
		return wire.Topology{Nodes: map[string][]netip.Addr{"db": {netip.MustParseAddr(address)}}}
	}
	old, moved := at("192.0.2.1"), at("192.0.2.2")
	var told []wire.Topology
	read := func() (wire.Topology, error) { return moved, nil }
	require.NoError(t, tellUntilCurrent(old, read, func(t wire.Topology) error {
		told = append(told, t)
		return nil
	}))
	require.Equal(t, []wire.Topology{old, moved}, told)
}
