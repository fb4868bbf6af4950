package watcher

import (
	"fmt"
	"net"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

func TestADialerLeavesALongRunOfPortsInUse(t *testing.T) {
	server, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	t.Cleanup(func() { _ = server.Close() })
	for i := range 2 * attempts {
		if held, err := net.Listen("tcp", fmt.Sprint("127.0.0.1:", wire.ProbePortFirst+i)); err == nil {
			t.Cleanup(func() { _ = held.Close() })
		}
	}
	conn, err := new(Dialer).DialContext(t.Context(), "tcp", server.Addr().String())
	require.NoError(t, err)
	require.NoError(t, conn.Close())
}
