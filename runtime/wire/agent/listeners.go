//go:build linux

package agent

import (
	"context"
	"net/netip"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry/probe/watcher"
	"github.com/ddsctl/ddsctl/runtime/wire/nft"
)

// If a connection is older than the wire and both its ports are high, as with gRPC's 50051, no packet shows which end
// is the server. The wire then connects to each end, once, and sends nothing: only the server's port accepts.

// endpoint is a port of a node.
type endpoint struct {
	node string
	port uint16
}

// listeners contains the ports that were tried, and whether they accept connections.
type listeners map[endpoint]bool

// listenTimeout limits the attempts of one reading of the counters. A node that runs responds at once.
const listenTimeout = 500 * time.Millisecond

// findListeners tries the ports of undirected connections that are new, and reports whether one of them listens.
func (a *Agent) findListeners() (found bool) {
	ctx, cancel := context.WithTimeout(context.Background(), listenTimeout)
	defer cancel()
	for _, t := range a.tallied(nft.LinksSet) {
		for key := range t.named {
			end := endpoint{key.To, key.Port}
			if _, tried := a.listeners[end]; tried || key.Class != nft.Undirected || ctx.Err() != nil {
				continue
			}
			if addresses := a.topology.Nodes[end.node]; len(addresses) > 0 {
				a.listeners[end] = accepts(ctx, netip.AddrPortFrom(addresses[0], end.port))
				found = found || a.listeners[end]
			}
		}
	}
	return found
}

func accepts(ctx context.Context, address netip.AddrPort) bool {
	conn, err := watcher.NewDialer().DialContext(ctx, "tcp", address.String())
	if err != nil {
		return false
	}
	_ = conn.Close() // nothing was written
	return true
}

// director returns a function that gives undirected packets the direction that the listening port shows, or no port if
// neither end is known to listen. If a node has several such ports for a caller, its replies count for the lowest.
func (l listeners) director(counted []*tally) func(namedKey) namedKey {
	served := map[[2]string]uint16{} // by client and server
	for _, t := range counted {
		for key := range t.named {
			pair := [2]string{key.From, key.To}
			listens := key.Class == nft.Undirected && l[endpoint{key.To, key.Port}]
			if listens && (served[pair] == 0 || key.Port < served[pair]) {
				served[pair] = key.Port
			}
		}
	}
	return func(key namedKey) namedKey {
		switch port := served[[2]string{key.To, key.From}]; {
		case key.Class != nft.Undirected:
		case l[endpoint{key.To, key.Port}]:
			key.Class = nft.Request
		case port != 0:
			key.Class = nft.Reply
			key.Port = port
		default:
			key.Class = nft.Portless
			key.Port = 0
		}
		return key
	}
}
