package tui

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/draw/theme"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
)

func TestTextsFromALabNeverReachTheTerminalAsEscapeSequences(t *testing.T) {
	const hostile = "evil\x1b[2J\x1b]52;c;eA==\x07\u009b31m\r\n\u202e\x9b"
	lab := synth.New(synth.SignupFlow(), 1, start)
	s := lab.Next()
	for i := range s.Nodes {
		n := &s.Nodes[i]
		n.Role, n.NetworkOf, n.Stats = hostile, hostile, map[string]float64{hostile: 1}
	}
	for _, l := range s.Links {
		if r := l.Requests; r != nil {
			r.Protocol, r.Operations = hostile, []telemetry.Operation{{Name: hostile, Rate: 1}}
			for i := range r.Topics {
				r.Topics[i].Name += hostile
			}
		}
	}
	s.Traffic[0].Steady.Errors = map[string]float64{hostile: 1}
	snapshots := []telemetry.Snapshot{s}
	for _, keys := range []string{"1", "2", "3", "4", "right", "right enter"} {
		m := shown(t, replayed(snapshots, theme.Options{}), 200, 60, snapshots)
		m.Frame()
		press(m, keys)
		require.Contains(t, m.plain(), "evil", keys)
		require.NotRegexp(t, `[\x00-\x09\x0b-\x1f\x7f-\x{9f}\x{202e}]`, m.plain(), keys)
	}
}
