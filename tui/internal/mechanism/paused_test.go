package mechanism

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func TestOnlyAPausedOwnerStaysAnOwner(t *testing.T) {
	holds := func(name string, value float64) telemetry.Node {
		return telemetry.Node{Name: name, Phase: engine.PhaseRunning, Stats: map[string]float64{"holds": value}}
	}
	paused := telemetry.Node{Name: "a", Phase: engine.PhasePaused}
	down := telemetry.Node{Name: "a", Health: telemetry.HealthDown}
	for name, c := range map[string]struct {
		past []telemetry.Node
		two  bool
	}{
		"the owner is paused":          {[]telemetry.Node{holds("a", 1), paused, paused}, true},
		"another node is paused":       {[]telemetry.Node{holds("a", 1), holds("a", 0), paused}, false},
		"the owner is killed":          {[]telemetry.Node{holds("a", 1), down, down}, false},
		"it is paused after its death": {[]telemetry.Node{holds("a", 1), down, paused}, false},
	} {
		var seen []telemetry.Snapshot
		for i, a := range c.past {
			b := holds("b", float64(i/2)) // takes over in the last Snapshot
			seen = append(seen, telemetry.Snapshot{Time: time.Unix(int64(i+1), 0), Nodes: []telemetry.Node{a, b}})
		}
		lines := drawn(format.View{Widget: format.WidgetLanes, Exclusive: "owner",
			Series: []format.Series{{Value: "stat:holds > 0", Row: "{node}", Part: "owner"}}}, seen)
		require.Equal(t, c.two, strings.Contains(lines[len(lines)-1], "more than one owner"), name)
	}
}
