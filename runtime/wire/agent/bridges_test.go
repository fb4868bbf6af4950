//go:build linux

package agent

import (
	"net/netip"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

func TestPodmansBridgeIsFoundByItsGateway(t *testing.T) {
	first, second := []netip.Addr{netip.MustParseAddr("10.89.0.1")}, []netip.Addr{netip.MustParseAddr("10.89.1.1")}
	bridges := map[string][]netip.Addr{"podman1": first, "podman2": second, "br-docker": nil}

	assert.Equal(t, "podman2", bridgeOf(wire.Network{Bridge: "br-1f800d027346", Gateways: second}, bridges))
	assert.Equal(t, "br-docker", bridgeOf(wire.Network{Bridge: "br-docker", Gateways: second}, bridges))
	assert.Equal(t, "br-elsewhere", bridgeOf(wire.Network{Bridge: "br-elsewhere"}, bridges))
	assert.Empty(t, bridgeOf(wire.Network{Gateways: first}, bridges), "a network with another driver has none")
}
