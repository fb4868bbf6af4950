package doctor

import (
	"errors"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/diagnosis"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

func TestEachWayToBreakALinkIsNamed(t *testing.T) {
	nft := wire.Capability{Mechanism: "nftables, bridge family"}
	queue := wire.Capability{Mechanism: "user space, by iptables", Why: "nft has no queue"}
	results := Wire(wire.Capabilities{Counters: nft, Cut: nft, Loss: nft, Delay: queue, Reset: queue, Duplicate: wire.Capability{Why: "no br_netfilter"},
		Requests: wire.Capability{Why: "no packet sockets"}}, nil)
	require.Len(t, results, 8)
	require.Contains(t, results[7].Text, "single requests cannot be broken")
	require.Equal(t, "links show bytes, but no requests: no packet sockets", results[6].Text)
	require.Equal(t, Result{"link figures", OK, "nftables, bridge family", ""}, results[0])
	require.Equal(t, Result{"delay and rate", OK, "user space, by iptables; nft has no queue", ""}, results[3])
	require.Equal(t, Warning, results[5].State)
	require.Contains(t, results[5].Text, "cannot duplicate packets: no br_netfilter")
	require.Contains(t, results[5].Next, "modprobe br_netfilter")
	require.True(t, Healthy(results), "a lab runs all the same")
}

func TestAWireThatCannotBeAskedIsAWarning(t *testing.T) {
	results := Wire(wire.Capabilities{}, hint.Wrap(errors.New("rootless"), "use a rootful engine"))
	require.Len(t, results, 1)
	require.Equal(t, Warning, results[0].State)
	require.Contains(t, results[0].Text, "rootless")
	require.Equal(t, "use a rootful engine", results[0].Next)
}

func TestARootlessEngineGetsOneMessageThatDoesNotBlameTheKernel(t *testing.T) {
	results := Wire(wire.Capabilities{Counters: wire.Capability{Why: diagnosis.Rootless}}, nil)
	require.Len(t, results, 1)
	require.Equal(t, Warning, results[0].State)
	require.Contains(t, results[0].Text, "without link faults and link figures: the engine is rootless")
	require.Contains(t, results[0].Next, "DETACH_NETNS=false")
}

func TestUnderSELinuxTheModulesAreNamedOnceAndNoMissingFaultIsPromised(t *testing.T) {
	for selinux, times := range map[bool]int{false: 0, true: 1} {
		advice := ""
		for _, r := range Wire(wire.Capabilities{SELinux: selinux}, nil) {
			advice += r.Next + "\n"
		}
		require.Equal(t, times, strings.Count(advice, "sudo modprobe -a nf_tables"), advice)
		require.NotContains(t, advice, "faults work")
	}
}
