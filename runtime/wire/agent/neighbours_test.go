//go:build linux

package agent_test

import (
	"net/netip"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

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
