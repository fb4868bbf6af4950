// Package capture reads the packets of a lab from a packet socket while a stream of reports is open.
//
// A filter in the kernel passes each packet of the lab once, at the interface of the end that opened the connection.
// Faults apply between the two ends, so the figures are those that the caller sees.
package capture

import (
	"net/netip"

	"github.com/ddsctl/ddsctl/runtime/wire/internal/track"
)

// Scope describes which packets a Reader reads, and what they are called.
type Scope struct {
	// Names names the ends of each new connection.
	Names track.Names
	// Services are high ports that are known to accept connections.
	Services []uint16

	// Loopback selects all packets on the loopback interface, and no others. The fields below are then not used.
	Loopback bool

	// Nodes are the addresses of the nodes whose interfaces end in this network namespace. Their connections are read
	// there. Connections to them from other addresses are read at the Bridges, or at the node if there are none.
	Nodes   []netip.Addr
	Bridges []int // indexes of interfaces
	// Elsewhere are the callers that another Reader reads.
	Elsewhere []netip.Addr
	// Gateways are the addresses from which the wire's own probes come.
	Gateways []netip.Addr
}
