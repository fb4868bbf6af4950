package tui

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
	"github.com/ddsctl/ddsctl/tui/internal/action"
)

func TestSwitchesAreRightInANewDashboardAndAfterAChangeFromElsewhere(t *testing.T) {
	w := newWorld(t)
	defer w.close()
	press(w.m, "i")
	for range worldEntries {
		press(w.m, "enter down")
		w.pass(3 * time.Second)
	}

	w.open()
	for _, e := range worldEntries {
		require.Contains(t, w.m.plain(), "● "+e.Label)
	}

	for _, line := range []string{"fault heal --all", "traffic set kv --rate 901", "lab scale redis=3",
		"traffic set --resume", "lab apply --variant="} {
		require.NoError(t, w.elsewhere(line))
	}
	w.pass(time.Second)
	for _, e := range worldEntries {
		require.Contains(t, w.m.plain(), "○ "+e.Label)
	}

	press(w.m, "( ( (")
	for _, e := range worldEntries {
		require.Contains(t, w.m.plain(), "● "+e.Label, "the past has its own state")
	}
}

func TestAFaultOnlyTurnsOnTheEntryThatDescribesIt(t *testing.T) {
	for line, on := range map[string]string{
		"kill redis-2":                       "kill a shard",
		"kill 'redis-*'":                     "kill a shard",
		"kill redis-1":                       "",
		"pause redis-2":                      "",
		"delay proxy->redis-1 --delay 0.3s":  "slow a shard",
		"delay proxy->redis-1 --delay 1ms":   "",
		"delay redis-1->proxy --delay 300ms": "",
	} {
		w := atShard(t)
		require.NoError(t, w.elsewhere("fault inject "+line))
		w.pass(time.Second)
		for _, e := range worldEntries {
			require.Equal(t, e.Label == on, strings.Contains(w.m.plain(), "● "+e.Label), "%s: %s", line, e.Label)
		}
	}
}

// A new entry that is only a command should be one on purpose.
func TestTheCataloguesFaultsRatesAndReplicasAreSwitches(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	settings := regexp.MustCompile(`^ddsctl (fault inject|lab scale|traffic set)`)
	unobservable := regexp.MustCompile(`\$\(|inject restart|--keys`)

	for _, entry := range catalogue {
		lab, err := labs.Open(t.Context(), entry.Slug, labs.Options{})
		require.NoError(t, err)
		for _, e := range trylist.Of(lab.Format) {
			change, ok := action.OfEntry(e, entry.Slug).(action.Change)
			want := settings.MatchString(e.Run) && !unobservable.MatchString(e.Run)
			assert.Equal(t, want, ok && change.Observable(), "%s: %s", entry.Slug, e.Run)
		}
	}
}

func TestTheTopLineReportsASwitchBeforeTheNextSnapshot(t *testing.T) {
	w := newWorld(t)
	defer w.close()
	w.pass(3 * time.Second)
	w.now = w.now.Add(100 * time.Millisecond)
	require.NotContains(t, w.m.plain(), "The design changed")

	press(w.m, "i down down down down down enter")

	require.Contains(t, w.m.plain(), "[eject]")
	require.Contains(t, w.m.plain(), "The design changed 0s ago")
}
