//go:build linux

package acceptance

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// life has a node that eats all memory on demand, one in the network namespace of another, and one with its own limits.
const life = `
services:
  asks: {image: ddsctl/node, command: [node, web]}
  front: {image: ddsctl/node, command: [node, web]}
  side: {image: ddsctl/node, command: [node, web, --listen, ":8081"], network_mode: "service:front"}
  hungry:
    image: debian:trixie-slim
    init: true
    command: [sh, -c, "while [ ! -e /eat ]; do sleep 0.1; done; rm /eat; exec tail /dev/zero"]
  limited: {image: ddsctl/node, command: [node, web], cpus: 0.5, mem_limit: 64m}
`

// After healing, every node runs that ran before, with its network and its limits.
func TestHealingGivesEverythingBack(t *testing.T) {
	client := dockerEngine(t)
	binary, err := built()
	require.NoError(t, err)
	m := &meshed{t: t, engine: client, binary: binary, name: projectName("life"), folder: filepath.Join(t.TempDir(), "lab")}
	require.NoError(t, os.MkdirAll(m.folder, 0o700))
	require.NoError(t, writeFile(filepath.Join(m.folder, "compose.yaml"), life))
	t.Cleanup(func() {
		m.ddsctl("lab", "down", m.name)
		leftNothing(t, client, m.name)
	})
	m.ddsctl("lab", "up", m.folder, "--name", m.name)
	limits := m.limits()
	require.EqualValues(t, [2]int64{5e8, 64 << 20}, limits["limited"])
	phase := func(node string) engine.Phase { return m.nodes()[node].Phase }
	heal := func() { m.ddsctl("fault", "heal", m.name, "--all") }

	m.ddsctl("fault", "inject", "memory", m.name, "hungry", "--limit", "32m")
	m.ddsctl("lab", "exec", m.name, "hungry", "touch", "/eat")
	require.Eventually(t, func() bool { return phase("hungry") == engine.PhaseExited }, time.Minute, 200*time.Millisecond)
	heal()
	require.Equal(t, engine.PhaseRunning, phase("hungry"), "the fault ended it, so healing starts it")

	reaches := func() bool {
		_, err := m.try(binary, "lab", "exec", m.name, "asks", "/ddsctl", "node", "fetch", "--timeout", "2s", "http://front:8081/")
		return err == nil
	}
	require.Eventually(t, reaches, time.Minute, 200*time.Millisecond)
	m.ddsctl("fault", "inject", "kill", m.name, "front")
	require.False(t, reaches())
	heal()
	require.Eventually(t, reaches, time.Minute, 200*time.Millisecond, "side is in the network namespace of the new process")

	for _, looser := range [][]string{{"cpu", "--cores", "2"}, {"memory", "--limit", "128m"}} {
		out, err := m.try(binary, append([]string{"fault", "inject", looser[0], m.name, "limited"}, looser[1:]...)...)
		require.Error(t, err)
		require.Contains(t, out, "already limited")
	}
	m.ddsctl("fault", "inject", "cpu", m.name, "limited", "--cores", "0.1")
	require.EqualValues(t, 1e8, m.limits()["limited"][0])
	heal()
	require.Equal(t, limits["limited"], m.limits()["limited"])

	// The limit of a node that had none is really gone, and remains so after a restart.
	cpus := func() string {
		return m.docker("inspect", "--format", "{{.HostConfig.NanoCpus}}", m.nodes()["hungry"].ID) + " " +
			strings.TrimSpace(m.ddsctl("lab", "exec", m.name, "hungry", "sh", "-c", "cat /sys/fs/cgroup/cpu.max /sys/fs/cgroup/cpu/cpu.cfs_quota_us 2>/dev/null; true"))
	}
	none := cpus()
	require.Regexp(t, `^0 (-1|max .*)$`, none)
	m.ddsctl("fault", "inject", "cpu", m.name, "hungry", "--cores", "0.5")
	require.Regexp(t, `50000\b`, cpus())
	heal()
	require.Equal(t, none, cpus())
	m.docker("restart", "-t", "0", m.nodes()["hungry"].ID)
	require.Equal(t, none, cpus())
	require.Empty(t, m.faults())
}
