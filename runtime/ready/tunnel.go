package ready

import (
	"context"
	"fmt"
	"io"
	"net/netip"
)

// Tunneler is an engine that can connect to a container's port through its API.
type Tunneler interface {
	OpenPort(ctx context.Context, id string, port uint16) (io.ReadWriteCloser, error)
}

// tunnel sends an HTTP probe through the engine, which is much cheaper than a command in the container. It cannot check
// a plain TCP port, because the engine accepts the connection before the container does.
func (r *reach) tunnel(ctx context.Context) error {
	e, ok := r.waiter.engine.(Tunneler)
	if !ok || r.probe.Kind != HTTP {
		return errNoWay
	}
	conn, err := e.OpenPort(ctx, r.target.ID, r.probe.Port)
	if err != nil {
		return fmt.Errorf("%w: %w", errNoWay, err)
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	return r.http(ctx, conn, netip.AddrPortFrom(netip.AddrFrom4([4]byte{127, 0, 0, 1}), r.probe.Port))
}
