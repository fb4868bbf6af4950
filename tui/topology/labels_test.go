package topology_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// call is a link to the node edge.
type call struct {
	from      string
	rate, p99 float64
}

func callingEdge(calls ...call) *topology.View {
	s := telemetry.Snapshot{Nodes: []telemetry.Node{{Name: "edge", Service: "edge"}}}
	for _, c := range calls {
		service, _, _ := strings.Cut(c.from, "-")
		s.Nodes = append(s.Nodes, telemetry.Node{Name: c.from, Service: service})
		s.Links = append(s.Links, telemetry.Link{
			From: c.from, To: "edge", Declared: true, Observed: true,
			Requests: &telemetry.Requests{Protocol: "http", Rate: c.rate, Latency: telemetry.Latency{P99: c.p99}},
		})
	}
	m := topology.NewMemory()
	m.Update(s)
	return topology.NewView(m)
}

// One caller has a long poll, which must never look like the latency of the other.
func TestASharedLineNeverShowsTheLatencyOfOneOfItsLinks(t *testing.T) {
	v := callingEdge(call{"client", 14, 0.2}, call{"kiosk", 1, 12})
	v.Select("edge") // its lines show all their figures
	for w := 30; w <= 120; w += 3 {
		for h := 2; h <= 14; h++ {
			frame := draw(v, w, h, still)
			for row := range strings.Lines(frame) {
				require.NotRegexp(t, `1[45]/s.*12s`, row, "\n%s", frame)
			}
			if strings.Contains(frame, "15/s") {
				require.NotRegexp(t, `12s|200ms`, frame)
			}
		}
	}
	require.Regexp(t, `14/s  p99 200ms.*\n.* 1/s  p99 12s`, draw(v, wide, high, still), "each has its own line")
	require.Contains(t, draw(v, wide, 2, still), "15/s total")
	v.Select("client")
	require.Contains(t, draw(v, wide, 2, still), "15/s total", "selecting a node hides no traffic")
}

func TestTheLineOfReplicasSaysWhoseFiguresItHas(t *testing.T) {
	both := callingEdge(call{"web-1", 10, 0.002}, call{"web-2", 20, 0.3})
	require.NotContains(t, draw(both, wide, high, still), "p99", "a healthy line has only its rate")
	both.Select("edge")
	require.Contains(t, draw(both, wide, high, still), "30/s  p99 ≤300ms")
	one := callingEdge(call{"web-1", 0, 0}, call{"web-2", 20, 0.3})
	one.Select("edge")
	require.Regexp(t, `(?s)from web-2.*p99 300ms|p99 300ms.*from web-2`, draw(one, wide, high, still))
}

func TestTheRateOfALinkLeavesOutHealthChecks(t *testing.T) {
	r := &telemetry.Requests{Protocol: "http", Rate: 30, Operations: []telemetry.Operation{
		{Name: "GET /orders", Rate: 20}, {Name: "GET /healthz", Rate: 10},
	}}
	m := topology.NewMemory()
	m.Update(telemetry.Snapshot{
		Nodes: []telemetry.Node{{Name: "a", Service: "a"}, {Name: "b", Service: "b"}},
		Links: []telemetry.Link{{From: "a", To: "b", Declared: true, Observed: true, Requests: r}},
	})
	require.Contains(t, draw(topology.NewView(m), wide, high, still), " 20/s ")
}

func TestLinesThatCrossDoNotLookConnected(t *testing.T) {
	var s telemetry.Snapshot
	for _, name := range []string{"a", "b", "x", "y", "z"} {
		s.Nodes = append(s.Nodes, telemetry.Node{Name: name, Service: name})
	}
	for _, ends := range []string{"ax", "ay", "az", "bx", "by", "bz"} {
		s.Links = append(s.Links, telemetry.Link{From: ends[:1], To: ends[1:], Observed: true})
	}
	m := topology.NewMemory()
	m.Update(s)
	frame := draw(topology.NewView(m), wide, high, still)
	require.LessOrEqual(t, strings.Count(frame, "┼"), 2, "each caller has at most one:\n%s", frame)
}
