//go:build linux

package agent_test

import (
	"io"
	"net"
	"net/netip"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/sys/unix"

	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/nft"
)

// neighbour starts the wire of another lab on the same host.
func (c *town) neighbour(t *testing.T, project string) *town {
	t.Helper()
	topology := wire.Topology{
		Project:  project,
		Networks: []wire.Network{{Name: project, Subnets: []netip.Prefix{netip.MustParsePrefix("10.77.0.0/24")}}},
		Nodes: map[string][]netip.Addr{
			"x": {netip.MustParseAddr("10.77.0.2")},
			"y": {netip.MustParseAddr("10.77.0.3")},
		},
	}
	other := &town{Lab: c.Lab, process: start(t, c.Lab, t.TempDir()), topology: topology}
	require.NoError(t, other.Configure(t.Context(), topology))
	return other
}

// arrivalsAround returns how many of 20 datagrams from a to b arrive if something happens while they are delayed.
func (c *town) arrivalsAround(t *testing.T, event func()) int {
	t.Helper()
	const count = 20
	delay := c.inject(t, wire.Delay, "a->b", func(f *wire.Fault) { f.Delay = time.Minute })
	flow := c.flow("a", "b")
	flow.Count = count
	flow.Sent = func() {
		event()
		c.heal(t, delay.ID) // releases the datagrams
	}
	return len(flow.Run(t))
}

func slightly(f *wire.Fault) { f.Delay = time.Millisecond }

func TestOtherLabsComeAndGoWithoutDisturbingADelay(t *testing.T) {
	c := newTown(t, "a", "b")
	other := c.neighbour(t, "other")
	healed := other.inject(t, wire.Delay, "x->y", slightly)
	require.Equal(t, 20, c.arrivalsAround(t, func() {
		other.heal(t, healed.ID)
		other.end(t)
		again := c.neighbour(t, "other")
		c.Host.Do(t, func() error {
			_, err := nft.Probe().Open("other")
			require.Error(t, err, "a project has only one wire")
			return nil
		})
		again.inject(t, wire.Delay, "x->y", slightly)
		again.end(t)
	}))
	require.Eventually(t, func() bool { return c.Rules(t) == c.healthy }, time.Minute, 10*time.Millisecond,
		"nothing is left of the other lab")
}

func TestTheChainsOfARemovedLabStayUntilTheLastDelayEnds(t *testing.T) {
	c := newTown(t, "a", "b")
	keeper := c.neighbour(t, "keeper")
	keeper.inject(t, wire.Delay, "x->y", slightly)
	c.neighbour(t, "first").end(t)
	require.Equal(t, 20, c.arrivalsAround(t, func() { keeper.end(t) }))
	require.Eventually(t, func() bool { return c.Rules(t) == c.healthy }, time.Minute, 10*time.Millisecond)
}

// A lost SYN costs its caller a second, which breaks the time limits of `ddsctl implement`.
func TestNoPacketIsLostWhenFaultsOnRequestsEnd(t *testing.T) {
	c := newTown(t, "a", "b")
	s := c.openShop(t, false)
	var done atomic.Bool
	var opened, repeated atomic.Uint32
	var load sync.WaitGroup
	for range 8 {
		load.Go(func() {
			for ; !done.Load(); opened.Add(1) {
				repeated.Add(s.repeatedSYNs(t))
			}
		})
	}
	defer load.Wait()
	defer done.Store(true)
	for range 8 {
		id := c.onRequests(t, wire.RequestFault{Action: wire.ActionError})
		c.neighbour(t, "other").end(t)
		c.heal(t, id)
	}
	done.Store(true)
	load.Wait()
	require.NotZero(t, opened.Load())
	require.Zero(t, repeated.Load(), "of %d connections", opened.Load())
}

// repeatedSYNs opens a connection, and waits until the server has closed it, so that its backlog never overflows.
func (s *shop) repeatedSYNs(t *testing.T) (count uint32) {
	conn, err := s.town.dialer("a")(t.Context(), "tcp", s.address)
	if !assert.NoError(t, err) {
		return 0
	}
	defer conn.Close()
	tcp := conn.(*net.TCPConn)
	raw, _ := tcp.SyscallConn()
	assert.NoError(t, raw.Control(func(fd uintptr) {
		info, err := unix.GetsockoptTCPInfo(int(fd), unix.IPPROTO_TCP, unix.TCP_INFO)
		assert.NoError(t, err)
		count = info.Total_retrans
	}))
	assert.NoError(t, tcp.CloseWrite())
	_, err = io.Copy(io.Discard, conn)
	assert.NoError(t, err)
	time.Sleep(2 * time.Millisecond) // or the caller would run out of ports
	return count
}
