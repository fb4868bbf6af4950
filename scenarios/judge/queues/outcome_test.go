package queues

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func TestTheOutcomeIsMeasuredOrUnknown(t *testing.T) {
	type nodes = []telemetry.Node
	has := func(name, stat string, value float64) telemetry.Node {
		return telemetry.Node{Name: name, Phase: engine.PhaseRunning, Stats: map[string]float64{stat: value}}
	}
	silent := func(phase engine.Phase) telemetry.Node { return telemetry.Node{Name: "a", Phase: phase} }
	dead := silent(engine.PhaseExited)
	queue, broker, owner := has("a", QueueBacklog, 3), has("a", "lag:orders", 7), has("a", "contender_holds", 1)
	other, next := has("b", "lag:orders", 7), has("b", "contender_holds", 1)
	losing := telemetry.Node{Series: []telemetry.Series{
		{Name: "tally_replaced_total_per_second", Labels: map[string]string{"version": "newer"}, Value: 12},
	}}

	for name, c := range map[string]struct {
		before, now nodes
		want        []Figure
	}{
		"only requests":  {nil, nodes{has("a", "keys", 1)}, nil},
		"a queue":        {nil, nodes{queue}, []Figure{{"backlog", "3", false}}},
		"a dead queue":   {nodes{queue}, nodes{dead}, unknown("backlog")},
		"two brokers":    {nil, nodes{broker, other}, []Figure{{"lag", "7", false}}},
		"one is dead":    {nodes{broker}, nodes{dead, other}, []Figure{{"lag", "7", false}}},
		"all are dead":   {nodes{broker}, nodes{dead}, unknown("lag")},
		"a dead owner":   {nodes{owner}, nodes{dead}, []Figure{{"owners", "0", true}}},
		"a paused owner": {nodes{owner}, nodes{silent(engine.PhasePaused), next}, []Figure{{"owners", "2", true}}},
		"a silent owner": {nodes{owner}, nodes{silent(engine.PhaseRunning), next}, unknown("owners")},
		"lost updates":   {nil, nodes{losing}, []Figure{{"lost updates", "12/s", true}}},
	} {
		var tracker Tracker
		tracker.Add(telemetry.Snapshot{Nodes: c.before})
		tracker.Add(telemetry.Snapshot{Nodes: c.now})
		assert.Equal(t, c.want, tracker.Figures(), name)
	}
}
