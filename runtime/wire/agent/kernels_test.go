//go:build linux

package agent_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/runtime/wire/netlab"
)

// TestEveryCapability measures each capability. It prints one line for each, "figure NAME: VALUE", from which `make kernels-test`
// makes the table in .ci/platforms/kernels.txt. The kernel of Docker Desktop for Mac lacks numgen.
func TestEveryCapability(t *testing.T) {
	t.Setenv(wire.RefuseVariable, "numgen")
	measureCapabilities(t)
}

// The kernel of WSL 2 lacks the bridge family.
func TestEveryCapabilityWithoutTheBridgeFamily(t *testing.T) {
	t.Setenv(wire.RefuseVariable, "bridge,numgen")
	measureCapabilities(t)
}

func measureCapabilities(t *testing.T) {
	t.Helper()
	c := newTown(t, "a", "b", "x")
	offers, err := c.Capabilities(t.Context())
	require.NoError(t, err)
	figure := func(name, format string, values ...any) {
		t.Logf("figure %s: %s", name, fmt.Sprintf(format, values...))
	}
	figure("kernel", "%s", offers.Kernel)
	figure("rules", "%s", offers.Cut.Mechanism)
	figure("queue", "%s", offers.Delay.Mechanism)
	require.True(t, offers.Counters.Available(), offers.Counters.Why)
	require.True(t, offers.Delay.Available(), offers.Delay.Why)

	require.Equal(t, 500, c.arrive(t, "a", "b", 500))
	counters, err := c.Read(t.Context())
	require.NoError(t, err)
	require.EqualValues(t, 500, packets(counters, "a", "b"))
	figure("count", "500 of 500 packets")

	c.measureCuts(t, figure)

	for _, v6 := range []bool{false, true} {
		c.measureLoss(t, v6, figure)
		c.measureDelay(t, v6, figure)
		c.measureProxy(t, v6, figure)
	}
	c.measureRequests(t, offers, figure)
	c.measureRate(t, figure)
	c.measureOrder(t, offers, figure)
	require.Equal(t, c.healthy, c.Rules(t))
}

type figures func(name, format string, values ...any)

func (c *town) measureCuts(t *testing.T, figure figures) {
	t.Helper()
	for _, cut := range []struct {
		name, target string
		cut, open    [][2]string
	}{
		{"cut", "a<->b", [][2]string{{"a", "b"}, {"b", "a"}}, [][2]string{{"a", "x"}, {"x", "b"}}},
		{"one-way cut", "a->b", [][2]string{{"a", "b"}}, [][2]string{{"b", "a"}}},
		{"isolate", "b", [][2]string{{"a", "b"}, {"b", "x"}, {wire.Host, "b"}, {"b", wire.Host}}, [][2]string{{"a", "x"}}},
		{"partition", "a|b,x", [][2]string{{"a", "b"}, {"x", "a"}}, [][2]string{{"b", "x"}}},
	} {
		state := c.inject(t, wire.Cut, cut.target)
		const n = 20
		for _, way := range cut.cut {
			require.Zero(t, c.arrive(t, way[0], way[1], n), "%s: %v", cut.name, way)
		}
		for _, way := range cut.open {
			require.Equal(t, n, c.arrive(t, way[0], way[1], n), "%s: %v", cut.name, way)
		}
		require.Equal(t, wire.Yes, c.heal(t, state.ID).Verified)
		figure(cut.name, "0 of %d packets pass", n*len(cut.cut))
	}
}

func (c *town) measureLoss(t *testing.T, v6 bool, figure figures) {
	t.Helper()
	const sent = 10000
	state := c.inject(t, wire.Loss, "a->b", func(f *wire.Fault) { f.Probability = 0.2 })
	flow := c.flow("a", "b")
	flow.Count, flow.V6 = sent, v6
	lost := 1 - float64(len(flow.Run(t)))/sent
	require.InDelta(t, 0.2, lost, 0.02)
	require.Equal(t, wire.Yes, c.heal(t, state.ID).Verified)
	figure("loss 20 %"+suffix(v6), "%.1f %%", 100*lost)
}

// measureDelay compares the times that the fastest datagrams take with and without a delay: a busy machine makes packets late, but
// never early.
func (c *town) measureDelay(t *testing.T, v6 bool, figure figures) {
	t.Helper()
	const asked, jitter = 100 * time.Millisecond, 10 * time.Millisecond
	took := func(n int) []float64 {
		flow := c.flow("a", "b")
		flow.Count, flow.V6, flow.Every = n, v6, 10*jitter // packets closer than this share a jitter
		var all []float64
		for _, a := range flow.Run(t) {
			all = append(all, float64(a.Took)/float64(time.Millisecond))
		}
		require.Len(t, all, n)
		slices.Sort(all)
		return all
	}
	delay := func(with time.Duration) wire.State {
		return c.inject(t, wire.Delay, "a->b", func(f *wire.Fault) { f.Delay, f.Jitter = asked, with })
	}
	const n = 20
	var more float64
	netlab.Within(t, 102.5, 0.073, func() float64 { // 95 to 110 ms
		without := took(n)
		state := delay(0)
		with := took(n)
		c.heal(t, state.ID)
		more = with[0] - without[0]
		return more
	})
	figure("delay 100 ms"+suffix(v6), "%.1f ms", more)
	if v6 {
		return
	}
	// Only jitter makes packets early.
	state := delay(jitter)
	all := took(60)
	c.heal(t, state.ID)
	require.Less(t, all[0], 95.)
	figure("delay 100 ms with a jitter of 10 ms", "%.0f to %.0f ms", all[len(all)/10], all[9*len(all)/10])
}

func suffix(v6 bool) string {
	if v6 {
		return " (IPv6)"
	}
	return ""
}

func (c *town) measureRate(t *testing.T, figure figures) {
	t.Helper()
	const rate, size = 10_000_000, 2_000_000
	state := c.inject(t, wire.Rate, "a->b", func(f *wire.Fault) { f.Rate = rate })
	var got float64
	netlab.Within(t, rate, 0.1, func() float64 {
		got = size * 8 / transfer(t, c.Nodes["a"], c.Nodes["b"], size).Seconds()
		return got
	})
	c.heal(t, state.ID)
	figure("rate 10 Mbit/s", "%.1f Mbit/s", got/1e6)
}

// measureOrder measures what changes the order and number of packets.
func (c *town) measureOrder(t *testing.T, offers wire.Capabilities, figure figures) {
	t.Helper()
	flow := c.flow("a", "b")
	flow.Count, flow.Every = 1000, time.Millisecond
	state := c.inject(t, wire.Reorder, "a->b", func(f *wire.Fault) { f.Probability = 0.2 })
	arrived := flow.Run(t)
	c.heal(t, state.ID)
	require.Len(t, arrived, flow.Count)
	overtaken, newest := 0, 0
	for _, a := range arrived {
		if a.Index < newest {
			overtaken++
		}
		newest = max(newest, a.Index)
	}
	require.InDelta(t, 200, overtaken, 80)
	figure("reorder 20 %", "%.1f %%", float64(overtaken)/10)
	if !offers.Duplicate.Available() {
		figure("duplicate 20 %", "not available: %s", offers.Duplicate.Why)
		return
	}
	state = c.inject(t, wire.Duplicate, "a->b", func(f *wire.Fault) { f.Probability = 0.2 })
	arrived = flow.Run(t)
	require.Equal(t, wire.Yes, c.heal(t, state.ID).Verified)
	require.InDelta(t, 1200, len(arrived), 80)
	figure("duplicate 20 %", "%.1f %%", float64(len(arrived)-1000)/10)
}

func TestAKernelThatCannotHoldPacketsBackSaysWhyAndDoesTheRest(t *testing.T) {
	t.Setenv(wire.RefuseVariable, "queue,NFQUEUE,netdev")
	c := newTown(t, "a", "b")
	offers, err := c.Capabilities(t.Context())
	require.NoError(t, err)
	require.True(t, offers.Cut.Available())
	require.True(t, offers.Loss.Available())
	require.False(t, offers.Delay.Available())
	require.Contains(t, offers.Delay.Why, "nft queue")
	_, err = c.Inject(t.Context(), wire.Fault{Kind: wire.Delay, Delay: time.Second, From: []string{"a"}, To: []string{"b"}})
	require.ErrorContains(t, err, "cannot delay packets")
	require.NotEmpty(t, hint.Of(err))
	c.inject(t, wire.Cut, "a->b")
	require.Zero(t, c.arrive(t, "a", "b", 10))
}

func TestAKernelWithoutAnyRulesSaysWhy(t *testing.T) {
	t.Setenv(wire.RefuseVariable, "bridge,ip")
	lab := netlab.New(t, "a")
	h := start(t, lab, t.TempDir())
	offers, err := h.Capabilities(t.Context())
	require.NoError(t, err)
	for _, capability := range []wire.Capability{offers.Counters, offers.Cut, offers.Loss, offers.Delay, offers.Duplicate} {
		require.False(t, capability.Available())
		require.Contains(t, capability.Why, "bridge family")
	}
	require.NoError(t, h.Configure(t.Context(), lab.Topology("none")), "the helper does more than links")
	_, err = h.Inject(t.Context(), wire.Fault{Kind: wire.Cut, From: []string{"a"}, To: []string{wire.Host}})
	require.ErrorContains(t, err, "nftables")
	require.NotEmpty(t, hint.Of(err))
	faults, err := h.List(t.Context())
	require.NoError(t, err)
	require.Empty(t, faults)
}
