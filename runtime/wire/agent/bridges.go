//go:build linux

package agent

import (
	"maps"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"slices"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

// withBridges adds the addresses of the networks' bridges to their gateways. An engine may not report a gateway, for example if a
// Compose file only sets the subnet, but traffic from the host always comes from the bridge's own address.
func withBridges(t wire.Topology) wire.Topology {
	t.Networks = slices.Clone(t.Networks)
	bridges := machineBridges()
	for i, n := range t.Networks {
		n.Bridge = bridgeOf(n, bridges)
		t.Networks[i] = withBridge(n, interfaceAddresses(n.Bridge))
	}
	return t
}

// machineBridges returns the addresses of this machine's bridges, by their names.
func machineBridges() map[string][]netip.Addr {
	bridges := map[string][]netip.Addr{}
	folders, _ := filepath.Glob("/sys/class/net/*/bridge") // the pattern is valid
	for _, folder := range folders {
		name := filepath.Base(filepath.Dir(folder))
		bridges[name] = interfaceAddresses(name)
	}

	return bridges
}

// bridgeOf returns the name of a network's bridge. Podman does not report that name, so if no bridge has the one that
// Docker would choose, it is the bridge with the address of the network's gateway.
func bridgeOf(n wire.Network, bridges map[string][]netip.Addr) string {
	if _, exists := bridges[n.Bridge]; exists || n.Bridge == "" {
		return n.Bridge
	}

	isGateway := func(address netip.Addr) bool { return slices.Contains(n.Gateways, address) }
	for _, name := range slices.Sorted(maps.Keys(bridges)) {
		if slices.ContainsFunc(bridges[name], isGateway) {
			return name
		}
	}

	return n.Bridge
}

// withBridge adds those addresses to the gateways that belong to the network's subnets.
func withBridge(n wire.Network, addresses []netip.Addr) wire.Network {
	n.Gateways = slices.Clone(n.Gateways)
	for _, address := range addresses {
		inside := slices.ContainsFunc(n.Subnets, func(s netip.Prefix) bool { return s.Contains(address) })
		if inside && !slices.Contains(n.Gateways, address) {
			n.Gateways = append(n.Gateways, address)
		}
	}
	return n
}

// interfaceAddresses returns the addresses of a network interface, or none if it does not exist.
func interfaceAddresses(name string) []netip.Addr {
	if name == "" {
		return nil
	}
	i, err := net.InterfaceByName(name)
	if err != nil {
		return nil
	}
	found, err := i.Addrs()
	if err != nil {
		return nil
	}
	var all []netip.Addr
	for _, a := range found {
		if prefix, err := netip.ParsePrefix(a.String()); err == nil {
			all = append(all, prefix.Addr())
		}
	}
	return all
}

// bridgePorts returns the interfaces on the networks' bridges. A container gets a new one at each start.
func bridgePorts(t wire.Topology) []string {
	ports := []string{}
	for _, n := range t.Networks {
		entries, _ := os.ReadDir(filepath.Join("/sys/class/net", n.Bridge, "brif")) // none without a bridge
		for _, entry := range entries {
			ports = append(ports, entry.Name())
		}
	}

	return ports
}
