package topology_test

import (
	"regexp"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
	"github.com/ddsctl/ddsctl/tui/topology"
)

func places(m *topology.Memory, v *topology.View) map[string]cell.Rect {
	out := map[string]cell.Rect{}
	for _, n := range m.Names() {
		out[n], _ = v.Place(n)
	}
	return out
}

// The probes of ddsctl, a request from the host and new connections between brokers do not change the picture. A new
// session of the dashboard shows the same one.
func TestABoxKeepsItsPlace(t *testing.T) {
	for _, shape := range []synth.Shape{synth.SignupFlow(), synth.ThreeTier(), synth.Leaves(50)} {
		lab, m, v := watched(shape, 2)
		draw(v, 120, 30, topology.Picture{})
		before := places(m, v)
		for range 30 {
			m.Update(lab.Next())
		}
		s := lab.Next()
		for _, n := range s.Nodes {
			s.Links = append(s.Links, telemetry.Link{From: "host", To: n.Name, Port: 8080, Protocol: "tcp", Observed: true, Forward: telemetry.LinkFlow{BytesPerSecond: 500}})
		}
		m.Update(s)
		frame := draw(v, 120, 30, topology.Picture{Still: true})
		require.Equal(t, before, places(m, v), shape.Lab)
		require.NotContains(t, frame, "host")

		later := topology.NewMemory()
		later.Update(s)
		again := topology.NewView(later)
		draw(again, 120, 30, topology.Picture{})
		require.Equal(t, before, places(later, again), shape.Lab)
	}
}

var figureOnLink = regexp.MustCompile(`([━─] ?|  )[\d.]+k?(/s|ms|B| msg/s)`) // on its line or above it

func TestALargerWindowKeepsTheFiguresOnLinks(t *testing.T) {
	for _, shape := range []synth.Shape{synth.ShardedRedis(), synth.ThreeTier(), synth.Kafka(), synth.SignupFlow(), synth.Leaves(50), synth.LongNames(), synth.Thirty()} {
		_, _, v := watched(shape, 3)
		sizes := [][2]int{{78, 12}, {98, 16}, {118, 20}, {128, 24}, {158, 40}, {198, 56}, {298, 76}}
		had := false
		for _, size := range sizes {
			has := figureOnLink.MatchString(draw(v, size[0], size[1], topology.Picture{Still: true}))
			require.True(t, has || !had, "%s at %v", shape.Lab, size)
			had = has
		}
		require.True(t, had, shape.Lab)
	}
}

func TestOneDeadOfFiftyIsNamed(t *testing.T) {
	lab, m, v := watched(synth.Leaves(50), 3)
	lab.Kill("leaf-17")
	m.Update(lab.Next())
	for _, size := range [][2]int{{78, 12}, {98, 16}, {198, 50}} {
		frame := draw(v, size[0], size[1], topology.Picture{Still: true})
		require.Regexp(t, `(?s)1 down.*✗ leaf-17.*killed`, frame)
		require.Contains(t, frame, "×50")
	}
	require.Equal(t, "leaf-17", m.ByNeed()[0].Name)
	v.Select("leaf-30")
	require.Equal(t, "leaf-30", v.Selected(), "also if it is in a folded box")
}

// The node at its limit stands out in the box, on the link and in lists, and stays there if its load varies a little.
func TestANodeAtItsLimitStandsOut(t *testing.T) {
	lab, m, v := watched(synth.ThreeTier(), 3)
	lab.Throttle("web-3", 0.01)
	for range 10 {
		m.Update(lab.Next())
	}
	require.Contains(t, draw(v, 150, 40, topology.Picture{Still: true}), "at its CPU limit")
	require.Equal(t, "web-3", m.ByNeed()[0].Name)
	lab.Throttle("web-3", 0.05) // it uses 75 to 100 % of this
	for range 20 {
		m.Update(lab.Next())
		require.Equal(t, "CPU limit", m.Strains()["web-3"].Word)
	}
	lab.Throttle("web-3", 2)
	for range 10 {
		m.Update(lab.Next())
	}
	require.Empty(t, m.Strains())
}

func TestTheSlowestReplicaIsNamed(t *testing.T) {
	m := topology.NewMemory()
	cpu := 0.01
	s := telemetry.Snapshot{Time: time.Unix(1, 0)}
	for i, seconds := range []float64{0.003, 0.004, 0.9, 0.003} {
		s.Nodes = append(s.Nodes, telemetry.Node{Name: "replica-" + string(rune('1'+i)), Service: "replica", Number: i + 1, Phase: "running", Health: telemetry.HealthReady, CPU: &cpu,
			Stats: map[string]float64{"lookup_seconds_count_per_second": 50, "lookup_seconds_sum_per_second": 50 * seconds}})
	}
	for range 4 {
		m.Update(s)
	}
	require.Equal(t, map[string]topology.Strain{"replica-3": {Word: "slow", Text: "slow: 900ms",
		Reason: "replica-3 reports 900ms for a request, but its peers 3ms."}}, m.Strains())
	require.Equal(t, "900ms", topology.Stats(s.Nodes[2])[0].Text())
}
