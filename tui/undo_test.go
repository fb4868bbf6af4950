package tui

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/tui/internal/synth"
)

// atShard returns a world in which redis-2 is selected.
func atShard(t *testing.T) *world {
	w := newWorld(t)
	t.Cleanup(w.close)
	w.m.lab.Graph.Select("redis-2")
	w.m.Frame()
	return w
}

func TestKeysKeepTheirMeaningWhileACommandRuns(t *testing.T) {
	for keys, want := range map[string]string{
		"p u up x":     "pause redis-2, heal pause:redis-2, kill redis-1",
		"p u up x u":   "pause redis-2, heal pause:redis-2",
		"p up x u u":   "pause redis-2, heal pause:redis-2",
		"p u u up x":   "pause redis-2, heal pause:redis-2, kill redis-1",
		"p U u":        "pause redis-2, heal --all",
		"a a":          "redis=4, redis=5",
		"a u a":        "redis=4, redis=3, redis=4",
		"> u >":        "625, 500, 625",
		"> u > u":      "625, 500",
		"x u > up p u": "kill redis-2, heal kill:redis-2, 625",

		"x i enter":          "kill redis-2, heal kill:redis-2",
		"x i enter enter":    "kill redis-2, heal kill:redis-2, kill redis-2",
		"x i down enter u":   "kill redis-2, delay proxy->redis-1 --delay 300ms, heal delay:proxy->redis-1",
		"a i up up up enter": "redis=4, redis=3",
	} {
		w := atShard(t)
		first, rest, _ := strings.Cut(keys, " ")
		running := w.m.update(stroke(first))
		press(w.m, rest)
		settle(w.m, running)
		w.pass(6 * time.Second)

		short := strings.NewReplacer("fault inject ", "", "fault ", "", "lab scale ", "", "traffic set kv --rate ", "")
		require.Equal(t, want, short.Replace(strings.Join(w.ran, ", ")), keys)
	}
}

func TestUndoingAnActionThatThenFailsLeavesTheOneBefore(t *testing.T) {
	w := atShard(t)
	press(w.m, "x")
	w.pass(time.Second)
	failing := w.m.commands.Run("fault inject pause redis-9")
	press(w.m, "u")
	settle(w.m, failing)
	w.pass(3 * time.Second)
	require.Equal(t, "fault inject pause redis-9", w.last())

	press(w.m, "u")
	require.Equal(t, "fault heal kill:redis-2", w.last())
}

func TestUndoHealsAllFaultsOfOneCommandAndNoOthers(t *testing.T) {
	w := atShard(t)
	require.NoError(t, w.elsewhere("fault inject cut proxy->redis-1"))
	w.pass(time.Second)
	settle(w.m, w.m.commands.Run("fault inject cut proxy->redis-1 proxy->redis-2"))
	require.NoError(t, w.elsewhere("fault inject cut proxy->redis-3"))

	press(w.m, "u")
	w.pass(time.Second)
	require.Equal(t, "fault heal cut:proxy->redis-1' cut:proxy->redis-2", w.last())
}

func TestUndoHealsAFaultWhoseTargetWasChosenAtRandom(t *testing.T) {
	w := atShard(t)
	settle(w.m, w.m.commands.Run("fault inject pause redis --random"))
	w.pass(time.Second)
	require.Len(t, w.wire.records, 1)
	press(w.m, "u")
	require.Empty(t, w.wire.records)
}

func TestUndoRevertsWhatOthersHaveLeftOnce(t *testing.T) {
	w := atShard(t)
	for _, line := range []string{"traffic set kv --rate 900", "fault inject kill redis-1",
		"fault inject kill redis-2"} {
		require.NoError(t, w.elsewhere(line))
	}
	w.pass(time.Second)

	press(w.m, "u u u u")
	require.Equal(t, []string{"fault heal kill:redis-2", "fault heal kill:redis-1", "traffic set kv --rate 500"}, w.ran)
}

func TestUndoSkipsWhatOthersHaveReverted(t *testing.T) {
	w := atShard(t)
	press(w.m, "> a p")
	w.pass(time.Second)
	require.NoError(t, errors.Join(w.elsewhere("fault heal --all"), w.elsewhere("lab scale redis=3")))
	w.pass(3 * time.Second)

	press(w.m, "u")
	require.Equal(t, "traffic set kv --rate 500", w.last())
}

func TestARestartDoesNotOfferToBeUndone(t *testing.T) {
	m, _, _ := acting(t, synth.ShardedRedis())
	settle(m, m.commands.Run("fault inject restart redis-2"))
	require.Contains(t, m.plain(), "✓ ddsctl fault inject restart")
	require.NotContains(t, m.plain(), "u undoes it")
}

func TestQuittingWaitsForTheKeysBeforeIt(t *testing.T) {
	w := atShard(t)
	kill := w.m.update(stroke("x"))
	press(w.m, "u q")
	require.False(t, w.m.quitting)
	require.Contains(t, w.m.plain(), "ctrl+c quits at once")

	settle(w.m, kill)
	w.pass(time.Second)
	require.Equal(t, "fault heal kill:redis-2", w.last())
	require.True(t, w.m.quitting)
}

func TestQuittingDoesNotWaitForASnapshotThatNeverComes(t *testing.T) {
	w := atShard(t)
	press(w.m, "x u q")
	require.False(t, w.m.quitting)

	w.now = w.now.Add(5 * time.Second)
	w.m.update(secondMsg{})
	require.True(t, w.m.quitting)
}
