//go:build linux

package agent_test

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"sync/atomic"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	"github.com/gomodule/redigo/redis"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

// detach drains and ends the wire. It calls awaited for each connection that has to wait, and returns the others.
func (c *town) detach(t *testing.T, limit time.Duration, awaited func()) map[string]wire.DrainFate {
	t.Helper()
	resets := map[string]wire.DrainFate{}
	for item, err := range c.control.Stream(t.Context(), wire.MethodDrain, wire.DrainAsk{Limit: limit}) {
		require.NoError(t, err)
		var e wire.DrainEvent
		require.NoError(t, json.Unmarshal(item, &e))
		if e.Fate == wire.Awaited {
			awaited()
		} else {
			resets[e.Connection()] = e.Fate
		}
	}
	c.end(t)
	return resets
}

func connectionName(conn net.Conn) string {
	return fmt.Sprintf("a:%d → b:%d", conn.LocalAddr().(*net.TCPAddr).Port, conn.RemoteAddr().(*net.TCPAddr).Port)
}

const exportSize = 60 << 20

func exportData() io.Reader { return io.LimitReader(rand.NewChaCha8([32]byte{}), exportSize) }

// beginExport returns a connection in the proxy on which the server sends more than all buffers hold.
func (c *town) beginExport(t *testing.T) net.Conn {
	listener := c.listen(t, "b", false, 6379)
	go func() {
		if conn, err := listener.Accept(); err == nil {
			defer conn.Close()
			io.CopyN(io.Discard, conn, int64(len("*1\r\n$4\r\nDUMP\r\n")))
			fmt.Fprintf(conn, "$%d\r\n", exportSize)
			io.Copy(conn, exportData())
		}
	}()
	id := c.onRequests(t, wire.RequestFault{Action: wire.ActionError, Operation: "DEL"})
	conn, err := c.dialer("a")(t.Context(), "tcp", listener.Addr().String())
	require.NoError(t, err)
	t.Cleanup(func() { conn.Close() })
	conn.SetDeadline(time.Now().Add(5 * time.Minute))
	fmt.Fprint(conn, "*1\r\n$4\r\nDUMP\r\n")
	_, err = io.CopyN(io.Discard, conn, int64(len(fmt.Sprintf("$%d\r\n", exportSize))))
	require.NoError(t, err)
	require.Eventually(t, c.isQuiet(t), time.Minute, 100*time.Millisecond)
	require.Equal(t, 1, c.heal(t, id).Hits.Seen)
	return conn
}

func TestASlowExportGoesOnAfterTheWireHasLeft(t *testing.T) {
	c := newTown(t, "a", "b")
	conn := c.beginExport(t)
	var detached atomic.Bool
	var read atomic.Int64
	result := make(chan error, 1)
	go func() {
		defer close(result)
		got, want, data := make([]byte, 16<<10), make([]byte, 16<<10), exportData()
		for ; read.Load() < exportSize; read.Add(int64(len(got))) {
			data.Read(want)
			if _, err := io.ReadFull(conn, got); err != nil || string(got) != string(want) {
				result <- fmt.Errorf("wrong data after %d bytes: %w", read.Load(), err)
				return
			}
			if !detached.Load() {
				time.Sleep(30 * time.Millisecond)
			}
		}
	}()
	require.Empty(t, c.detach(t, time.Minute, func() {}))
	require.Less(t, read.Load(), int64(exportSize/2), "the wire has not waited for the end")
	detached.Store(true)
	require.NoError(t, <-result)
}

func TestAConnectionThatIsStillBusyAtTheLimitIsNamed(t *testing.T) {
	c := newTown(t, "a", "b")
	conn := c.beginExport(t)
	require.Equal(t, map[string]wire.DrainFate{connectionName(conn): wire.ResetBusy},
		c.detach(t, time.Second, func() {}))
	_, err := io.Copy(io.Discard, conn)
	require.ErrorContains(t, err, "reset")
}

func TestAnAlteredConnectionFinishesItsRequestAndIsNamed(t *testing.T) {
	c := newTown(t, "a", "b")
	server := miniredis.NewMiniRedis()
	c.Nodes["b"].Do(t, func() error { return server.StartAddr(c.Nodes["b"].Address.String() + ":6379") })
	t.Cleanup(server.Close)
	c.onRequests(t, wire.RequestFault{Action: wire.ActionError, Operation: "INCR"})
	connect := func(command ...any) (redis.Conn, string) {
		raw, err := c.dialer("a")(t.Context(), "tcp", server.Addr())
		require.NoError(t, err)
		t.Cleanup(func() { raw.Close() })
		conn := redis.NewConn(raw, time.Minute, time.Minute)
		_, err = conn.Do(command[0].(string), command[1:]...)
		require.Equal(t, command[0] == "INCR", err != nil, err)
		return conn, connectionName(raw)
	}
	bystander, _ := connect("GET", "n")
	_, idle := connect("INCR", "n")
	working, busy := connect("INCR", "n")

	server.Lock() // its next command takes long
	working.Send("GET", "n")
	require.NoError(t, working.Flush())
	resets := c.detach(t, time.Minute, server.Unlock)
	require.Equal(t, map[string]wire.DrainFate{idle: wire.ResetAltered, busy: wire.ResetAltered}, resets)
	_, err := working.Receive()
	require.NoError(t, err)
	_, err = bystander.Do("GET", "n")
	require.NoError(t, err)
}

func TestABodyThatLooksLikeARequestIsNotHit(t *testing.T) {
	c := newTown(t, "a", "b")
	s := c.openShop(t, false)
	conn := s.connect(t)
	const inner = "POST /charge HTTP/1.1\r\nHost: b\r\n\r\n"
	fmt.Fprintf(conn, "POST /other HTTP/1.1\r\nHost: b\r\nContent-Length: %d\r\n\r\n", 1+len(inner))
	id := c.onRequests(t, wire.RequestFault{Action: wire.ActionError, Operation: "POST /charge"})
	for _, part := range []string{"-", inner} {
		require.Eventually(t, c.isQuiet(t), time.Minute, 50*time.Millisecond)
		fmt.Fprint(conn, part)
	}
	status, err := bufio.NewReader(conn).ReadString('\n')
	require.NoError(t, err)
	require.Equal(t, "HTTP/1.1 200 OK\r\n", status)
	require.Regexp(t, "^503 .*injected by ddsctl", conn.post("/charge"))
	require.Equal(t, 1, c.heal(t, id).Hits.Count)
}
