package tui

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/tui/synth"
)

// printFaults prints what `fault inject` does, with a row for each target. It cannot pause redis-3.
func printFaults(args []string, out io.Writer) error {
	if args[1] != "inject" {
		return nil
	}
	if args[2] == "pause" && args[3] == "redis-3" {
		return errors.New("cannot pause it")
	}
	_, _ = fmt.Fprintln(out, "ID   KIND")
	for _, target := range args[3:] {
		_, _ = fmt.Fprintf(out, "%s:%s   %[1]s\n", args[2], target)
	}
	return nil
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
	} {
		m, c, _ := acting(t, synth.ShardedRedis())
		c.do = printFaults
		press(m, "right right right")
		first, rest, _ := strings.Cut(keys, " ")
		running := m.update(stroke(first))
		press(m, rest)
		settle(m, running)
		short := strings.NewReplacer("fault inject ", "", "fault ", "", "lab scale ", "", "traffic set kv --rate ", "")
		require.Equal(t, want, short.Replace(strings.Join(c.ran, ", ")), keys)
	}
}

func TestUndoingAnActionThatThenFailsLeavesTheOneBefore(t *testing.T) {
	m, c, _ := acting(t, synth.ShardedRedis())
	c.do = printFaults
	press(m, "right right right x down")
	failing := m.update(stroke("p"))
	press(m, "u")
	settle(m, failing)
	require.Equal(t, "fault inject pause redis-3", c.last())
	press(m, "u")
	require.Equal(t, "fault heal kill:redis-2", c.last())
}

func TestUndoHealsAllFaultsOfOneCommand(t *testing.T) {
	m, c, _ := acting(t, synth.ShardedRedis())
	c.do = printFaults
	settle(m, m.commands.Run("fault inject kill redis-1 redis-2"))
	press(m, "u")
	require.Equal(t, "fault heal kill:redis-1 kill:redis-2", c.last())
}

func TestUndoHealsEachFaultFromElsewhereOnce(t *testing.T) {
	m, c, lab := acting(t, synth.ShardedRedis())
	older, newer := lab.Kill("redis-1"), lab.Kill("redis-2")
	m.take(lab.Next())
	press(m, "u u u")
	require.Equal(t, []string{"fault heal " + newer, "fault heal " + older}, c.ran)
}

func TestARestartDoesNotOfferToBeUndone(t *testing.T) {
	m, _, _ := acting(t, synth.ShardedRedis())
	settle(m, m.commands.Run("fault inject restart redis-2"))
	require.Contains(t, m.plain(), "✓ ddsctl fault inject restart")
	require.NotContains(t, m.plain(), "u undoes it")
}

func TestQuittingWaitsForTheKeysBeforeIt(t *testing.T) {
	m, c, _ := acting(t, synth.ShardedRedis())
	c.do = printFaults
	press(m, "right right right")
	kill := m.update(stroke("x"))
	press(m, "u q")
	require.False(t, m.quitting)
	require.Contains(t, m.plain(), "ctrl+c quits at once")
	settle(m, kill)
	require.Equal(t, "fault heal kill:redis-2", c.last())
	require.True(t, m.quitting)
}
