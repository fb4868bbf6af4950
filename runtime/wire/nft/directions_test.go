//go:build linux

package nft

import (
	"fmt"
	"net/netip"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/netlab"
)

// city is a lab with every kind of sender and receiver.
type city struct {
	*netlab.Lab
	found    Found
	table    *Table
	networks []wire.Network
	who      map[string]*netlab.Namespace
}

func newCity(t *testing.T, project string) city {
	t.Helper()
	return newCityOn(t, nil, project)
}

// newCityOn creates a city on a kernel without some features.
func newCityOn(t *testing.T, refused refusal, project string) city {
	t.Helper()
	t.Parallel() // each test has its own network, and mostly waits
	lab := netlab.New(t, "a", "b")
	c := city{Lab: lab, networks: lab.Topology(project).Networks,
		who: map[string]*netlab.Namespace{"a": lab.Nodes["a"], "b": lab.Nodes["b"], wire.Host: lab.Host, wire.Outside: lab.Outside(t)}}
	lab.Host.Do(t, func() (err error) {
		c.found = probe(refused)
		c.table, err = c.found.Open(project)
		return err
	})
	t.Cleanup(func() { require.NoError(t, c.table.Close()) })
	c.apply(t, nil)
	return c
}

// apply changes the kernel's rules to those for these effects.
func (c city) apply(t *testing.T, effects map[wire.Pair]wire.Effect) {
	t.Helper()
	require.NoError(t, c.table.Apply(c.found.Build(c.networks, effects, 4711)))
}

// kernels lists the features that the kernels of common container engines lack.
var kernels = map[string]refusal{
	"this one":          nil,
	"no numgen":         {"numgen"}, // Docker Desktop for Mac
	"no bridge family":  {"bridge"}, // WSL 2
	"no numgen, bridge": {"numgen", "bridge"},
}

func onEachKernel(t *testing.T, f func(t *testing.T, refused refusal)) {
	t.Helper()
	for name, refused := range kernels {
		t.Run(name, func(t *testing.T) { f(t, refused) })
	}
}

// pair returns the pair of addresses for traffic from one node to another.
func (c city) pair(from, to string, v6 bool) wire.Pair {
	address := func(name string) netip.Addr {
		if name == wire.Outside {
			return netip.Addr{}
		}
		return c.who[name].Addr(v6)
	}
	return wire.Pair{From: address(from), To: address(to)}
}

func (c city) send(t *testing.T, from, to string, v6 bool, n int) int {
	t.Helper()
	return len(netlab.Flow{From: c.who[from], To: c.who[to], V6: v6, Count: n}.Run(t))
}

var ways = [][2]string{{"a", "b"}, {"a", wire.Host}, {wire.Host, "a"}, {"a", wire.Outside}, {wire.Outside, "a"}}

func eachWay(t *testing.T, f func(t *testing.T, from, to string, v6 bool)) {
	t.Helper()
	for _, way := range ways {
		for _, v6 := range []bool{false, true} {
			t.Run(fmt.Sprintf("%s to %s, IPv6 %v", way[0], way[1], v6), func(t *testing.T) { f(t, way[0], way[1], v6) })
		}
	}
}

func TestACutWorksOneWayFromAndToEverybodyInBothFamilies(t *testing.T) {
	onEachKernel(t, func(t *testing.T, refused refusal) {
		c := newCityOn(t, refused, "ways")
		eachWay(t, func(t *testing.T, from, to string, v6 bool) {
			c.apply(t, map[wire.Pair]wire.Effect{c.pair(from, to, v6): {Cut: true}})
			require.Zero(t, c.send(t, from, to, v6, 10), "cut")
			require.Equal(t, 10, c.send(t, to, from, v6, 10), "the way back is not")
			require.Equal(t, 10, c.send(t, from, to, !v6, 10), "nor is the other family")
			c.apply(t, nil)
			require.Equal(t, 10, c.send(t, from, to, v6, 10), "healed")
		})
	})
}

func TestTheHelpersOwnProbesAreNeitherCountedNorHarmed(t *testing.T) {
	onEachKernel(t, testProbes)
}

func testProbes(t *testing.T, refused refusal) {
	c := newCityOn(t, refused, "probes")
	effects := map[wire.Pair]wire.Effect{}
	for _, v6 := range []bool{false, true} {
		for _, pair := range []wire.Pair{c.pair(wire.Host, "a", v6), c.pair("a", wire.Host, v6)} {
			effects[pair] = wire.Effect{Cut: true, Duplicate: 1, Delays: []wire.Hold{{Delay: 1, Probability: 1}}}
		}
	}
	c.apply(t, effects)
	host, a := c.who[wire.Host], c.who["a"]
	for _, v6 := range []bool{false, true} {
		require.Len(t, netlab.Flow{From: host, To: a, V6: v6, Count: 20, FromPort: wire.ProbePortFirst + 7}.Run(t), 20, "asked")
		require.Len(t, netlab.Flow{From: a, To: host, V6: v6, Count: 20, ToPort: wire.ProbePortLast - 7}.Run(t), 20, "answered")
		for _, set := range []string{LinksSet(v6), DroppedSet(v6), PassedSet(v6)} {
			counts, err := c.table.Read(set)
			require.NoError(t, err)
			require.Empty(t, counts, set)
		}
		require.Zero(t, c.send(t, wire.Host, "a", v6, 5), "from any other port the link is cut")
	}
}

func TestPacketsThatShouldWaitPassWhileNobodyListens(t *testing.T) {
	onEachKernel(t, func(t *testing.T, refused refusal) {
		c := newCityOn(t, refused, "bypass")
		require.NotEqual(t, NoMeans, c.found.Means, c.found.WhyMeans)
		eachWay(t, func(t *testing.T, from, to string, v6 bool) {
			c.apply(t, map[wire.Pair]wire.Effect{c.pair(from, to, v6): {Rate: 1000}})
			require.Equal(t, 10, c.send(t, from, to, v6, 10))
		})
	})
}

func TestADuplicateArrivesTwiceAndIsCountedOnce(t *testing.T) {
	onEachKernel(t, testDuplicates)
}

func testDuplicates(t *testing.T, refused refusal) {
	c := newCityOn(t, refused, "twice")
	if !c.found.Twice {
		t.Skip(c.found.WhyTwice)
	}
	eachWay(t, func(t *testing.T, from, to string, v6 bool) {
		pair := c.pair(from, to, v6)
		c.apply(t, map[wire.Pair]wire.Effect{pair: {Duplicate: 1}})
		want := 40
		if to == wire.Host || to == wire.Outside { // not supported
			want = 20
		}
		require.Equal(t, want, c.send(t, from, to, v6, 20))
		require.Equal(t, 20, c.send(t, to, from, v6, 20), "the way back is as it was")
		if from != wire.Outside && to != wire.Outside {
			require.EqualValues(t, 20, sum(t, c.table, LinksSet(v6), pair).Packets)
			require.EqualValues(t, want-20, sum(t, c.table, TwiceSet(v6), pair).Packets)
			require.EqualValues(t, want, sum(t, c.table, PassedSet(v6), pair).Packets, "counted after duplication")
		}
		require.NoError(t, c.table.Apply(Ruleset{}))
		c.apply(t, nil)
	})
}

func TestLossIsOfTheShareAskedFor(t *testing.T) {
	onEachKernel(t, func(t *testing.T, refused refusal) {
		c := newCityOn(t, refused, "loss")
		const sent = 10000
		for _, v6 := range []bool{false, true} {
			pair := c.pair("a", "b", v6)
			c.apply(t, map[wire.Pair]wire.Effect{pair: {Loss: 0.2}})
			arrived := c.send(t, "a", "b", v6, sent)
			require.InDelta(t, 0.2, 1-float64(arrived)/sent, 0.02)
			require.EqualValues(t, sent, sum(t, c.table, LinksSet(v6), pair).Packets)
			require.EqualValues(t, arrived, sum(t, c.table, PassedSet(v6), pair).Packets)
			require.EqualValues(t, sent-arrived, sum(t, c.table, DroppedSet(v6), pair).Packets)
		}
	})
}
