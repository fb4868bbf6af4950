package fault

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// inject injects the fault of a command line, and returns its ID.
func (w *world) inject(t *testing.T, line string) string {
	t.Helper()
	spec, err := Parse(strings.Fields(line))
	require.NoError(t, err)
	faults, err := w.injector().Inject(t.Context(), spec)
	require.NoError(t, err)
	return faults[0].ID
}

// verified returns what `fault list` shows for the oldest fault.
func (w *world) verified(t *testing.T) string {
	t.Helper()
	faults, err := w.injector().List(t.Context())
	require.NoError(t, err)
	return faults[0].Verified
}

func TestAMemoryLimitAllowsNoSwapUntilTheLastOneIsHealed(t *testing.T) {
	for _, swap := range []int64{-1, 0, 96 << 20} {
		w := newWorld()
		node := w.nodes["r1"]
		node.MemoryBytes, node.SwapBytes = 96<<20, swap
		first := w.inject(t, "memory redis-1 --limit 24m")
		require.Zero(t, node.SwapBytes)
		second := w.inject(t, "memory redis-1 --limit 32m")

		_, err := w.injector().Heal(t.Context(), first)
		require.NoError(t, err)
		require.Equal(t, []int64{32 << 20, 0}, []int64{node.MemoryBytes, node.SwapBytes})
		_, err = w.injector().Heal(t.Context(), second)
		require.NoError(t, err)
		require.Equal(t, []int64{96 << 20, swap}, []int64{node.MemoryBytes, node.SwapBytes})
	}
}

func TestAMemoryLimitIsVerifiedByAKillOfItsOwn(t *testing.T) {
	w := newWorld()
	node := w.nodes["r1"]
	node.OOMKilled = true
	w.inject(t, "memory redis-1 --limit 24m")
	require.Equal(t, "unknown", w.verified(t), "a process was killed before the fault")
	node.Started, node.OOMKilled = node.Started.Add(time.Second), false
	node.Phase, node.ExitCode = engine.PhaseExited, 137
	require.Equal(t, "unknown", w.verified(t), "something else has killed it")
	node.OOMKilled = true
	require.Equal(t, "yes", w.verified(t))
	node.MemoryBytes = 0
	require.Equal(t, "no", w.verified(t), "the limit was removed by hand")
}

func TestAProcessorLimitIsVerifiedOnceItHasStoppedTheNode(t *testing.T) {
	w := newWorld()
	w.throttled = 40
	w.inject(t, "cpu redis-1 --cores 0.1")
	require.Equal(t, "unknown", w.verified(t), "an earlier limit has stopped it")
	w.throttled++
	require.Equal(t, "yes", w.verified(t))
	w.nodes["r1"].Started, w.throttled = w.now.Add(time.Second), 0
	require.Equal(t, "unknown", w.verified(t))
	w.throttled++
	require.Equal(t, "yes", w.verified(t), "a restart begins a new count")
	w.nodes["r1"].NanoCPUs = 0
	require.Equal(t, "no", w.verified(t), "the limit was removed by hand")
}

func TestADiskThatHasRoomAgainIsNotVerified(t *testing.T) {
	w := newWorld()
	w.inject(t, "disk proxy")
	require.Equal(t, "yes", w.verified(t))
	require.Len(t, w.files, 1, "the check leaves no file")
	w.fillCode = exitNotFull
	require.Equal(t, "no", w.verified(t))
}

func TestAFaultOnFilesIsVerifiedOnceItHasAffectedAnAccess(t *testing.T) {
	w := newWorld()
	w.checkCode = exitNoHit
	w.inject(t, "io redis-1 --fail eio")
	require.Equal(t, "unknown", w.verified(t))
	w.checkCode = 0
	require.Equal(t, "yes", w.verified(t))
}
