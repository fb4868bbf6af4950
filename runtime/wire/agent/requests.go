//go:build linux

package agent

import (
	"context"
	"net"
	"net/netip"
	"slices"
	"sync"

	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/internal/capture"
	"github.com/ddsctl/ddsctl/runtime/wire/nft"
)

// requests implements linkreport.Method.
func (a *Agent) requests(ctx context.Context, ask linkreport.Ask, emit func(any) error) error {
	if err := a.refreshScope(); err != nil {
		return err
	}
	return a.reader.Stream(ctx, ask, emit)
}

// refreshScope tells the reader the ports that the counters have seen connections to.
func (a *Agent) refreshScope() error {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.table != nil && !a.closed {
		if err := a.count(); err != nil {
			return err
		}
		a.findListeners()
	}
	a.reader.SetScope(a.scope())
	return nil
}

// ephemeral is the lowest port that the counters do not take for that of a service, unless they saw it accept a connection.
const ephemeral = 32768

// scope returns what this wire reads. In a cluster, that is what the Pods on its machine ask and what they are asked
// from outside the lab.
func (a *Agent) scope() capture.Scope {
	var scope capture.Scope
	if a.topology == nil {
		return scope
	}
	d, machine := a.directory, a.options.Machine
	scope.Names = func(client, server netip.AddrPort) (from, to string, ok bool) {
		from, to = d.name(client.Addr()), d.name(server.Addr())
		return from, to, !unnamed(from) && (machine == "" || !unnamed(to))
	}
	for name, addresses := range a.topology.Nodes {
		if a.topology.Machines[name] == machine {
			scope.Nodes = append(scope.Nodes, addresses...)
		} else {
			scope.Elsewhere = append(scope.Elsewhere, addresses...)
		}
	}
	for _, network := range a.topology.Networks {
		scope.Gateways = append(scope.Gateways, network.Gateways...)
		if bridge, err := net.InterfaceByName(network.Bridge); err == nil {
			scope.Bridges = append(scope.Bridges, bridge.Index)
		}
	}
	for _, t := range a.tallied(nft.LinksSet) {
		t.all(func(key nft.Key, _ nft.Count) {
			if key.Class == nft.Request && key.Port >= ephemeral && !slices.Contains(scope.Services, key.Port) {
				scope.Services = append(scope.Services, key.Port)
			}
		})
	}
	for end, listens := range a.listeners {
		if listens && !slices.Contains(scope.Services, end.port) {
			scope.Services = append(scope.Services, end.port)
		}
	}
	return scope
}

// readingRequests reports whether the wire can read requests.
var readingRequests = sync.OnceValue(func() wire.Capability {
	if err := capture.Check(); err != nil {
		return wire.Capability{Why: err.Error()}
	}
	return wire.Capability{Mechanism: "a packet socket"}
})
