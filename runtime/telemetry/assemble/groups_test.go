package assemble

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/runtime/telemetry/component"
)

func TestARebalanceShowsInTheOwnersAndInTheEvents(t *testing.T) {
	member := func(id, address string, partitions ...int32) component.Member {
		return component.Member{ID: id, Address: address, Partitions: map[string][]int32{"orders": partitions}}
	}
	a, lab := New(About{Series: true}, time.Second), state()
	next := func(state string, members ...component.Member) (shown []string) {
		broker := Reading{
			Topics: map[string]string{"o": "orders"},
			Offsets: []component.Offset{
				{Topic: "o", At: 9}, {Topic: "o", Group: "mail", At: 7},
				{Topic: "o", Partition: 1, At: 5}, {Topic: "o", Partition: 1, Group: "mail", At: 5},
			},
			Groups: []component.Group{{Name: "mail", State: state, Members: members}, {Name: "\x1b[2J", State: state}}}
		s := a.Next(Inputs{State: lab, Readings: map[string]Reading{"r1": broker}})

		for _, series := range node(t, s, "redis-1").Series {
			switch labels := series.Labels; series.Name {
			case "partition_status":
				shown = append(shown, fmt.Sprintf("%s at %s +%g", labels["owner"], labels["committed"], series.Value))
			case "group_state":
				shown = append(shown, labels["state"])
			}
		}
		for _, event := range s.Events {
			shown = append(shown, event.Text)
		}
		return shown
	}
	first, second := member("a", "10.0.0.3", 0), member("b", "10.0.0.4", 1)
	shared := []string{"redis-2 at 7 +2", "twemproxy at 5 +0", "stable"}

	assert.Equal(t, shared, next(component.GroupStable, first, second))
	lab.Containers[1].Addresses = nil
	assert.Equal(t, shared, next(component.GroupStable, second, first), "a dead member keeps its partitions")
	assert.Equal(t, []string{"nobody at 7 +2", "nobody at 5 +0", "rebalancing"}, next(component.GroupRebalancing))
	assert.Equal(t, []string{"other at 7 +2", "twemproxy at 5 +0", "stable",
		"group mail has rebalanced its partitions: other has 1, twemproxy has 1",
	}, next(component.GroupStable, second, member("c", "10.0.0.1", 0)))
}
