//go:build linux

package agent

import (
	"context"
	"fmt"
	"net"
	"net/netip"
	"os"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/egress"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/nft"
)

// Fence closes, reads or removes the fence of a private copy. It needs no Agent.
func Fence(ctx context.Context, ask wire.FenceAsk) (reply wire.FenceReply, err error) {
	switch ask.Action {
	case wire.FenceClose:
		var allowed []egress.Host
		allowed, reply.Unresolved = resolve(ctx, ask.Allowed)
		err = nft.CloseFence(ask.Project, append(allowed, nameServers()...))
	case wire.FenceRead:
		reply.Refused, err = nft.ReadFence(ask.Project)
	case wire.FenceRemove:
		err = nft.RemoveFence(ask.Project)
	default:
		err = fmt.Errorf("unknown action %q", ask.Action)
	}
	return reply, err
}

// resolve replaces names with their addresses.
func resolve(ctx context.Context, hosts []egress.Host) (subnets []egress.Host, unresolved []string) {
	for _, host := range hosts {
		if host.Name == "" {
			subnets = append(subnets, host)
			continue
		}

		addresses, err := net.DefaultResolver.LookupNetIP(ctx, "ip", host.Name)
		if err != nil {
			unresolved = append(unresolved, host.Name)
		}
		for _, address := range addresses {
			subnets = append(subnets, egress.Host{Subnet: egress.Only(address), Port: host.Port})
		}
	}
	return subnets, unresolved
}

// nameServers returns the servers to which the engine passes on the lookups of containers. Some engines do that from
// inside the container's network.
func nameServers() (servers []egress.Host) {
	config, _ := os.ReadFile("/etc/resolv.conf") // without the file, there are none
	for line := range strings.Lines(string(config)) {
		words := strings.Fields(line)
		if len(words) < 2 || words[0] != "nameserver" {
			continue
		}
		if address, err := netip.ParseAddr(words[1]); err == nil {
			servers = append(servers, egress.NameServer(address))
		}
	}
	return servers
}
