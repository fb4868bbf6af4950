//go:build linux

package agent_test

import (
	"fmt"
	"io"
	"net"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/netlab"
)

func (c *town) dial(t *testing.T, from, at string, timeout time.Duration) (conn net.Conn, err error) {
	t.Helper()
	c.Nodes[from].Do(t, func() error {
		conn, err = net.DialTimeout("tcp", at, timeout)
		return nil
	})
	if err == nil {
		t.Cleanup(func() { conn.Close() })
	}
	return conn, err
}

func TestAFaultOnOnePortLeavesTheOthersAlone(t *testing.T) {
	c := newTown(t, "a", "b")
	arrive := func(port int) int {
		flow := c.flow("a", "b")
		flow.Count, flow.ToPort = 20, port
		return len(flow.Run(t))
	}
	cut := c.inject(t, wire.Cut, "a<->b", func(f *wire.Fault) { f.Ports = []uint16{7001, 7002} })
	require.Equal(t, []int{0, 0, 20}, []int{arrive(7001), arrive(7002), arrive(7003)})
	require.Equal(t, wire.Yes, c.state(t, cut.ID).Verified)
	c.heal(t, cut.ID)
	require.Equal(t, 20, arrive(7001))

	// The packets to the other port overtake the delayed ones.
	c.inject(t, wire.Delay, "a->b", func(f *wire.Fault) { f.Ports, f.Delay = []uint16{7001}, 300*time.Millisecond })
	fastest := func(port int) time.Duration {
		flow := c.flow("a", "b")
		flow.Count, flow.ToPort, flow.Every, flow.Patience = 20, port, 20*time.Millisecond, time.Second
		arrivals := flow.Run(t)
		require.Len(t, arrivals, 20)
		return slices.MinFunc(arrivals, func(a, b netlab.Arrival) int { return int(a.Took - b.Took) }).Took
	}
	require.GreaterOrEqual(t, fastest(7001), 299*time.Millisecond)
	require.Less(t, fastest(7002), 300*time.Millisecond)
}

func TestAFaultOnOneNetworkLeavesTheOthersAlone(t *testing.T) {
	c := newTown(t, "a", "b")
	_, err := c.Inject(t.Context(), wire.Fault{Kind: wire.Cut, From: []string{"a"}, To: []string{"b"}, Network: "back"})
	require.ErrorContains(t, err, `no network "back"`)
	name := c.topology.Networks[0].Name
	c.inject(t, wire.Cut, "a->b", func(f *wire.Fault) { f.Network = name })
	require.Zero(t, c.arrive(t, "a", "b", 10))
}

func TestTheFirstConnectionsFailAndTheNextSucceed(t *testing.T) {
	c := newTown(t, "a", "b")
	at := echo(t, c.Nodes["b"])
	old, err := c.dial(t, "a", at, 30*time.Second)
	require.NoError(t, err)
	fault := c.inject(t, wire.Reset, "a->b", func(f *wire.Fault) { f.First = 2 })
	require.NoError(t, ask(old), "an older connection is none of the first")
	for range 2 {
		_, err := c.dial(t, "a", at, 30*time.Second)
		require.ErrorIs(t, err, syscall.ECONNREFUSED)
	}
	for range 3 {
		conn, err := c.dial(t, "a", at, 30*time.Second)
		require.NoError(t, err)
		require.NoError(t, ask(conn))
	}
	require.Equal(t, wire.Yes, c.state(t, fault.ID).Verified)
}

func TestAConnectionBreaksAfterSoManyBytes(t *testing.T) {
	c := newTown(t, "a", "b")
	at := echo(t, c.Nodes["b"])
	c.inject(t, wire.Reset, "a->b", func(f *wire.Fault) { f.After = 1000 })
	conn, err := c.dial(t, "a", at, 30*time.Second)
	require.NoError(t, err)
	require.NoError(t, conn.SetDeadline(time.Now().Add(time.Minute)))
	got := 0
	line, answer := make([]byte, 100), make([]byte, 100)
	for {
		if _, err = conn.Write(line); err != nil {
			break
		}
		var n int
		n, err = io.ReadFull(conn, answer)
		got += n
		if err != nil {
			break
		}
	}
	require.ErrorIs(t, err, syscall.ECONNRESET)
	require.Equal(t, 1000, got)
}

func TestAFaultAffectsAShareOfTheConnections(t *testing.T) {
	c := newTown(t, "a", "b")
	at := echo(t, c.Nodes["b"])
	c.inject(t, wire.Reset, "a->b", func(f *wire.Fault) { f.Connections = 0.3 })
	const all = 400
	refused := 0
	for range all {
		conn, err := c.dial(t, "a", at, 30*time.Second)
		if err != nil {
			require.ErrorIs(t, err, syscall.ECONNREFUSED)
			refused++
			continue
		}
		require.NoError(t, conn.Close())
	}
	require.InDelta(t, 0.3, float64(refused)/all, 0.12, "five standard deviations")
}

func TestLostPacketsComeInBursts(t *testing.T) {
	c := newTown(t, "a", "b")
	fault := c.inject(t, wire.Loss, "a->b", func(f *wire.Fault) { f.Probability, f.Burst = 0.2, 8 })
	const sent = 20000
	flow := c.flow("a", "b")
	flow.Count = sent
	got := make([]bool, sent)
	for _, a := range flow.Run(t) {
		got[a.Index] = true
	}
	lost, bursts := 0, 0
	for i := range got {
		if !got[i] {
			lost++
			if i == 0 || got[i-1] {
				bursts++
			}
		}
	}
	require.InDelta(t, 0.2, float64(lost)/sent, 0.06)
	require.InDelta(t, 8, float64(lost)/float64(bursts), 2)
	require.Equal(t, wire.Yes, c.heal(t, fault.ID).Verified)
	require.Equal(t, c.healthy, c.Rules(t))
}

func TestCorruptedPacketsAreDroppedUnlessTheirChecksumsMatch(t *testing.T) {
	c := newTown(t, "a", "b")
	const sent = 2000
	for _, v6 := range []bool{false, true} {
		fault := c.inject(t, wire.Corrupt, "a->b", func(f *wire.Fault) { f.Probability = 0.25 })
		flow := c.flow("a", "b")
		flow.Count, flow.V6 = sent, v6
		require.InDelta(t, 0.25, 1-float64(len(flow.Run(t)))/sent, 0.05)
		require.Equal(t, wire.Yes, c.heal(t, fault.ID).Verified)
	}

	// The program gets every byte, but some are wrong.
	at := echo(t, c.Nodes["b"])
	conn, err := c.dial(t, "a", at, 30*time.Second)
	require.NoError(t, err)
	require.NoError(t, conn.SetDeadline(time.Now().Add(time.Minute)))
	fault := c.inject(t, wire.Corrupt, "a->b", func(f *wire.Fault) { f.Probability, f.Unnoticed = 1, true })
	different := 0
	for i := range 50 {
		line := fmt.Appendf(nil, "message number %4d", i)
		_, err := conn.Write(line)
		require.NoError(t, err)
		answer := make([]byte, len(line))
		_, err = io.ReadFull(conn, answer)
		require.NoError(t, err)
		if string(answer) != string(line) {
			different++
		}
	}
	require.Equal(t, 50, different)
	c.heal(t, fault.ID)
	require.NoError(t, ask(conn))
}

func TestAConnectionClosesLate(t *testing.T) {
	c := newTown(t, "a", "b")
	at := echo(t, c.Nodes["b"])
	const delay = 700 * time.Millisecond
	c.inject(t, wire.SlowClose, "b->a", func(f *wire.Fault) { f.Delay = delay })
	conn, err := c.dial(t, "a", at, 30*time.Second)
	require.NoError(t, err)
	start := time.Now()
	require.NoError(t, ask(conn))
	asked := time.Since(start)
	start = time.Now()
	require.NoError(t, conn.(*net.TCPConn).CloseWrite())
	_, err = io.ReadAll(conn)
	require.NoError(t, err)
	closed := time.Since(start)
	require.GreaterOrEqual(t, closed, delay-time.Millisecond)
	require.Less(t, asked, closed, "only the end is late")
}
