//go:build linux

package acceptance

import (
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// processes is what the kernel counted for the processes of a node.
type processes struct {
	ticks   map[string]int64 // of processor time, by process
	memory  int64            // resident bytes
	written int64            // bytes written to a disk
}

// share returns the share of a node's processor time that one process got since then.
func (p processes) share(before processes, pid string) float64 {
	var all int64
	for id, ticks := range p.ticks {
		all += ticks - before.ticks[id]
	}
	return float64(p.ticks[pid]-before.ticks[pid]) / float64(max(all, 1))
}

// Faults that run a program in a node have the effect that they name, as measured in the node. Healing leaves neither a process nor a
// file.
func TestFaultsInsideANode(t *testing.T) {
	name, ddsctl, _ := faultLab(t)
	run := func(command string) string {
		t.Helper()
		out, err := ddsctl("lab", "exec", name, "web-1", "sh", "-c", command).CombinedOutput()
		require.NoError(t, err, string(out))
		return strings.TrimSpace(string(out))
	}
	fault := func(t *testing.T, args ...string) string {
		t.Helper()
		lab := 1
		if args[0] == "inject" {
			lab = 2 // after the kind
		}
		out, err := ddsctl(append([]string{"fault"}, slices.Insert(args, lab, name)...)...).CombinedOutput()
		require.NoError(t, err, string(out))
		return string(out)
	}
	state := func() string {
		return run(`ls -A / /dev; cat /etc/resolv.conf; programs=$(cat /proc/[0-9]*/comm); echo "$programs" | sort`)
	}
	healthy := state()
	t.Run("stress", func(t *testing.T) { stressCompetes(t, run, fault) })
	fault(t, "heal", "--all")
	require.Equal(t, healthy, state())

	// Without any process of ddsctl on the host, the program in the node ends when its time is over.
	fault(t, "inject", "stress", "web-1", "--cpu", "1", "--for", "15s")
	killKeepers(t, name)
	require.NotEqual(t, healthy, state())
	require.Eventually(t, func() bool { return state() == healthy }, time.Minute, time.Second)
}

// stressCompetes checks with the kernel's counters that a stress takes processor time and memory from the node's own program, and writes to its disk.
func stressCompetes(t *testing.T, run func(string) string, fault func(*testing.T, ...string) string) {
	t.Helper()
	count := func() processes {
		p := processes{ticks: map[string]int64{}}
		number := func(text string) int64 { n, _ := strconv.ParseInt(text, 10, 64); return n }
		for line := range strings.Lines(run("cat /proc/[0-9]*/stat /proc/[0-9]*/io 2>/dev/null; true")) {
			if text, ok := strings.CutPrefix(line, "write_bytes: "); ok {
				p.written += number(strings.TrimSpace(text))
			}
			pid, _, isStat := strings.Cut(line, " (")
			if fields := strings.Fields(line[strings.LastIndexByte(line, ')')+1:]); isStat && len(fields) > 21 {
				p.ticks[pid] = number(fields[11]) + number(fields[12])
				p.memory += number(fields[21]) * int64(os.Getpagesize())
			}
		}
		return p
	}
	share := func(pid string) float64 {
		before := count()
		time.Sleep(2 * time.Second)
		return count().share(before, pid)
	}
	fault(t, "inject", "cpu", "web-1", "--cores", "0.3")
	program := run("sh -c 'while :; do :; done' >/dev/null 2>&1 & echo $!")
	alone, before := share(program), count()
	require.Greater(t, alone, 0.7, "its own program has the node for itself")

	require.Regexp(t, `cpu 4, memory 64m, io 1 .* yes`, fault(t, "inject", "stress", "web-1", "--cpu", "4", "--memory", "64m", "--io", "1"))
	require.Less(t, share(program), 0.5*alone)
	during := count()
	require.Greater(t, during.memory-before.memory, int64(64<<20))
	require.Greater(t, during.written-before.written, int64(1<<20))
	run("kill " + program)
}
