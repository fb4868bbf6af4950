package watcher

import (
	"context"
	"errors"
	"math/rand/v2"
	"net"
	"sync/atomic"
	"syscall"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

// Dialer opens TCP connections from source ports that the wire ignores.
type Dialer struct{ next atomic.Uint32 }

// NewDialer starts at a random port of the range, so that a restarted helper does not collide with the connections of
// its predecessor.
func NewDialer() *Dialer {
	d := &Dialer{}
	d.next.Store(rand.Uint32N(ports))
	return d
}

const ports = wire.ProbePortLast - wire.ProbePortFirst + 1

// attempts is the maximum number of ports to try. Ports that are in use, or whose last connection to the address is
// still remembered by the kernel, are skipped.
const attempts = 64

// DialContext connects to address.
func (d *Dialer) DialContext(ctx context.Context, network, address string) (net.Conn, error) {
	var err error
	for range attempts {
		port := wire.ProbePortFirst + int(d.next.Add(1)%ports)
		dialer := net.Dialer{LocalAddr: &net.TCPAddr{Port: port}, KeepAlive: -1} // the connections are short
		var conn net.Conn
		conn, err = dialer.DialContext(ctx, network, address)
		if !errors.Is(err, syscall.EADDRINUSE) && !errors.Is(err, syscall.EADDRNOTAVAIL) {
			return conn, err
		}
		d.next.Store(rand.Uint32N(ports)) // another lab's dialer has probably used the following ports, too
	}
	return nil, err
}
