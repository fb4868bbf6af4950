package wire_test

import (
	"net/netip"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

func TestOneMachineServesBothDirectionsOfALink(t *testing.T) {
	topology := wire.Topology{Machines: map[string]string{"db": "one", "web": "two"}}
	for ends, want := range map[[2]string]string{{"db", "web"}: "one", {wire.Host, "web"}: "two", {"db", wire.Outside}: "one"} {
		for _, machine := range []string{"one", "two", "three"} {
			require.Equal(t, machine == want, topology.Serves(machine, ends[0], ends[1]), ends)
			require.Equal(t, machine == want, topology.Serves(machine, ends[1], ends[0]), ends)
		}
	}
	require.True(t, wire.Topology{}.Serves("", "db", "web"), "on a container engine")
}

func TestThePodNetworkContainsThePodsOfAllMachines(t *testing.T) {
	networks := wire.PodNetwork([]netip.Addr{netip.MustParseAddr("10.244.5.9"), netip.MustParseAddr("10.244.1.2")})
	require.Equal(t, []netip.Prefix{netip.MustParsePrefix("10.244.0.0/21")}, networks[0].Subnets)
	require.Empty(t, wire.PodNetwork(nil))
}
