//go:build linux

package acceptance

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// swapping has nodes that can swap as much again as their memory limit, which is the engine's default.
const swapping = `
x-node: &node {image: "debian:trixie-slim", init: true, command: sleep infinity}
services:
  box: {<<: *node, mem_limit: 256m, tmpfs: ["/data:size=8m"]}
  small: {<<: *node, mem_limit: 64m}
`

// nodeTrial is a fault, and a shell command that succeeds in its node only without the fault.
type nodeTrial struct{ node, flags, command string }

func nodeTrials() map[string]nodeTrial {
	const (
		write     = "dd if=/dev/zero of=/data/file bs=1M count=2 && rm /data/file"
		throttled = `"$(grep nr_throttled /sys/fs/cgroup/cpu.stat)"`
	)
	tomorrow := time.Now().Add(24 * time.Hour).Unix()
	return map[string]nodeTrial{
		"kill":    {"box", "", "true"},
		"stop":    {"box", "", "true"},
		"pause":   {"box", "", "true"},
		"restart": {"box", "", "test -e /data/started || ! touch /data/started"},
		"cpu": {"box", "--cores 0.2",
			"before=" + throttled + `; timeout 2 sh -c 'while :; do :; done'; test "$before" = ` + throttled},
		// This needs more than the node's own limit, so it also shows that the node can swap, and can again later.
		"memory": {"small", "--limit 48m", "dd if=/dev/zero of=/dev/null bs=80M count=1"},
		"disk":   {"box", "--path /data", write},
		"io":     {"box", "--fail eio --path /data", write},
		"stress": {"box", "--memory 64m", "test $(sed -n 's/^anon //p' /sys/fs/cgroup/memory.stat) -lt 64000000"},
		"dns":    {"box", "--fail nxdomain", "getent hosts small"},
		"clock":  {"box", "--offset 48h", fmt.Sprintf("test $(date +%%s) -lt %d", tomorrow)},
	}
}

func TestFaultsOnNodesBiteDespiteSwap(t *testing.T) {
	onLaptop(t)
	u := newShopkeeper(t, "swap")
	folder := t.TempDir()
	require.NoError(t, writeFile(filepath.Join(folder, "compose.yaml"), swapping))
	u.up(folder)
	kernel, _ := u.run("lab", "exec", u.name, "box", "grep", "-H", ".", "/sys/fs/cgroup/memory.swap.max", "/proc/swaps")
	require.Regexp(t, `(?s)swap\.max:268435456.*swaps:/`, kernel, "control groups version 2, and swap")

	for _, kind := range fault.Kinds() {
		if _, onNodes := kind.(fault.NodeKind); onNodes {
			name := kind.Help().Name
			t.Run(name, func(t *testing.T) { u.on(t).tryFault(name) })
		}
	}
	t.Run("the dashboard's figures", func(t *testing.T) { u.on(t).compareFiguresWithLoad() })
}

// tryFault expects the command of a fault's trial to succeed before the fault and after it, and to fail meanwhile.
func (u *user) tryFault(kind string) {
	t := u.t
	trial, found := nodeTrials()[kind]
	require.True(t, found, "each fault on nodes needs a trial")
	succeeds := func() bool {
		_, _, code := u.try("lab", "exec", u.name, trial.node, "sh", "-c", trial.command)
		return code == 0
	}
	require.Eventually(t, succeeds, time.Minute, time.Second, "before the fault")
	u.run(append([]string{"fault", "inject", kind, u.name, trial.node}, strings.Fields(trial.flags)...)...)
	assert.False(t, succeeds(), "during the fault")
	verified := func() bool {
		var faults []telemetry.Fault
		out, _ := u.run("fault", "list", u.name, "-o", "json")
		return json.Unmarshal([]byte(out), &faults) == nil && len(faults) == 1 && faults[0].Verified == "yes"
	}
	if kind != "restart" { // it is over at once
		assert.Eventually(t, verified, 2*time.Minute, time.Second, "`fault list` has seen the effect")
	}
	u.run("fault", "heal", u.name, "--all")
	require.Eventually(t, succeeds, time.Minute, time.Second, "after healing")
}

// compareFiguresWithLoad gives one node a known load, and the other one none.
func (u *user) compareFiguresWithLoad() {
	const cores, memory = 0.25, 100 << 20
	t := u.t
	u.run("fault", "inject", "stress", u.name, "box", "--cpu", "1", "--memory", "100m")
	u.run("fault", "inject", "cpu", u.name, "box", "--cores", fmt.Sprint(cores))
	all := u.watchFor(40 * time.Second)
	last := func(name string) telemetry.Node {
		nodes := all[len(all)-1].Nodes
		n := nodes[slices.IndexFunc(nodes, func(n telemetry.Node) bool { return n.Name == name })]
		require.True(t, n.Memory != nil && n.MemoryLimit != nil, "%s lacks figures: %+v", name, n)
		return n
	}
	busy, idle := last("box"), last("small")
	assert.InEpsilon(t, cores, meanCPU(all, "box"), 0.2)
	assert.Equal(t, new(cores), busy.CPULimit)
	assert.InDelta(t, 1.25*memory, *busy.Memory, 0.25*memory, "the load, and the program that holds it")
	assert.EqualValues(t, 256<<20, *busy.MemoryLimit)
	assert.Less(t, meanCPU(all, "small"), cores/5)
	assert.Less(t, *idle.Memory, int64(memory/5))

	file := filepath.Join(t.TempDir(), "frame.txt")
	const narrow = "79x24" // the overview then has a table of the nodes, with their CPU and memory
	u.run("dash", u.name, "--after", "30s", "--size", narrow, "--snapshot", file)
	frame, err := os.ReadFile(file)
	require.NoError(t, err)
	t.Logf("\n%s", frame)
	assert.Regexp(t, `box +running +[123]\d %.* 1[0-4]\d MB`, string(frame))
}

// meanCPU returns the mean of the cores that Snapshots show for a node, or NaN. A single figure depends on how many of
// the limit's periods its window contains.
func meanCPU(all []telemetry.Snapshot, node string) float64 {
	var sum, count float64
	for _, s := range all {
		for _, n := range s.Nodes {
			if n.Name == node && n.CPU != nil {
				sum, count = sum+*n.CPU, count+1
			}
		}
	}
	return sum / count
}
