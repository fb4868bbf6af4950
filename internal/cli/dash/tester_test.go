package dash

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func TestTheRequestsOfTheTesterAreTheTraffic(t *testing.T) {
	link := func(from, to string, rate, errors, p99 float64) telemetry.Link {
		r := &telemetry.Requests{Rate: rate, ErrorRate: &errors, Latency: telemetry.Latency{P99: p99}}
		return telemetry.Link{From: from, To: to, Requests: r}
	}
	s := telemetry.Snapshot{Nodes: []telemetry.Node{{Name: "tester"}}, Links: []telemetry.Link{
		link("front-1", "shop", 500, 0, 1), link("tester", "front-1", 80, 0.25, 0.02), link("tester", "front-2", 20, 0,
			1)}}
	assert.Empty(t, withTester(s).Traffic, "any project can have a service of that name")

	s.Nodes[0].Kind = testerKind
	traffic := withTester(s).Traffic
	require.Len(t, traffic, 1)
	assert.InDelta(t, 100, traffic[0].Achieved, 0.01)
	assert.InDelta(t, 0.2, traffic[0].ErrorRate(), 0.001)
	assert.InDelta(t, 0.02, traffic[0].Latency.P99, 0.001)

	s.Links[2].Declared = true
	assert.InDelta(t, 20, withTester(s).Traffic[0].Achieved, 0.01)
}
