package forward

import (
	"context"
	"fmt"
	"io"
	"net"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// cluster has containers that answer each connection with their ID and port.
type cluster struct {
	state  atomic.Pointer[engine.State]
	events chan engine.Event
}

func (c *cluster) State(context.Context, string) (engine.State, error) { return *c.state.Load(), nil }

func (c *cluster) Events(context.Context, string) (<-chan engine.Event, <-chan error) {
	return c.events, nil
}

func (c *cluster) OpenPort(_ context.Context, id string, port uint16) (io.ReadWriteCloser, error) {
	near, far := net.Pipe()
	go func() {
		_, _ = fmt.Fprint(far, id, ":", port)
		_ = far.Close()
	}()
	return near, nil
}

func TestAPortIsForwardedWhenItIsFreeUntilTheLabIsRemoved(t *testing.T) {
	other, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	address := other.Addr().(*net.TCPAddr).AddrPort()
	c := &cluster{events: make(chan engine.Event)}
	run := func(id string) {
		port := engine.Port{HostIP: address.Addr().Unmap(), Host: address.Port(), Container: 80, Forwarded: true}
		c.state.Store(&engine.State{Containers: []engine.Container{{ID: id, Ports: []engine.Port{port}}}})
	}
	run("old")
	ready, ended := make(chan error), make(chan error)
	go func() { ended <- Serve(t.Context(), c, "shop", func(err error) { ready <- err }) }()
	require.ErrorContains(t, <-ready, "is not forwarded until it is free")
	require.NoError(t, other.Close())

	for _, id := range []string{"old", "new"} {
		run(id)
		c.events <- engine.Event{}
		c.events <- engine.Event{} // it is received after the first one was handled
		conn, err := net.Dial("tcp", other.Addr().String())
		require.NoError(t, err)
		answer, err := io.ReadAll(conn)
		require.NoError(t, err)
		require.NoError(t, conn.Close())
		require.Equal(t, id+":80", string(answer))
	}

	c.state.Store(&engine.State{})
	select {
	case c.events <- engine.Event{}:
		err = <-ended
	case err = <-ended:
	}
	require.NoError(t, err)
	_, err = net.Dial("tcp", other.Addr().String())
	require.Error(t, err)
}
