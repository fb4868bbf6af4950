package topology_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
	"github.com/ddsctl/ddsctl/tui/topology"
)

// project feeds a Memory with the Snapshots of a client and the replicas of a service api.
type project struct {
	*topology.Memory
	now time.Time
}

func newProject() *project { return &project{Memory: topology.NewMemory(), now: start} }

func apiSnapshot(replicas int) telemetry.Snapshot {
	s := telemetry.Snapshot{Nodes: []telemetry.Node{{Name: "client", Service: "client", Number: 1, Role: "client"}}}
	for number := 1; number <= replicas; number++ {
		name := "api"
		if replicas > 1 {
			name = fmt.Sprintf("api-%d", number)
		}
		s.Nodes = append(s.Nodes, telemetry.Node{Name: name, Service: "api", Number: number})
		s.Links = append(s.Links, telemetry.Link{
			From: "client", To: name, Observed: true, Forward: telemetry.LinkFlow{BytesPerSecond: 900},
			Requests: &telemetry.Requests{Protocol: "http", Rate: 14},
		})
	}
	return s
}

// stays shows a Snapshot for some time, and returns the picture.
func (p *project) stays(s telemetry.Snapshot, length time.Duration) string {
	for end := p.now.Add(length); p.now.Before(end); p.now = p.now.Add(synth.Interval) {
		s.Time = p.now
		p.Update(s)
	}
	return draw(topology.NewView(p.Memory), wide, high, still)
}

func (p *project) links() int {
	_, _, _, links := p.Summary()
	return links
}

func TestAfterScalingOrDownAndUpThePictureIsThatOfANewDashboard(t *testing.T) {
	p := newProject()
	for _, replicas := range []int{1, 2, 3, 1, 0, 2, 1} {
		s := apiSnapshot(replicas)
		require.Equal(t, newProject().stays(s, time.Second), p.stays(s, 10*time.Second), "%d replicas", replicas)
		require.Equal(t, replicas, p.links())
	}
}

func TestAReplicaThatGetsANumberLeavesNoGhost(t *testing.T) {
	p := newProject()
	p.stays(apiSnapshot(1), time.Second)
	require.NotContains(t, p.stays(apiSnapshot(2), synth.Interval), "◌")
	frame := p.stays(apiSnapshot(1), synth.Interval)
	require.Contains(t, frame, "◌ api-2")
	require.NotContains(t, frame, "api-1")
}

func TestALinkThatWasUsedOnceLeavesThePicture(t *testing.T) {
	used, idle, declared := apiSnapshot(1), apiSnapshot(1), apiSnapshot(1)
	idle.Links[0] = telemetry.Link{From: "client", To: "api", Observed: true}
	declared.Links[0] = telemetry.Link{From: "client", To: "api", Observed: true, Declared: true}
	p := newProject()
	p.stays(used, 2*time.Minute)
	require.Contains(t, p.stays(idle, 30*time.Second), "idle")
	require.NotContains(t, p.stays(idle, time.Minute), "▶")
	require.Contains(t, p.stays(used, synth.Interval), "14/s")
	require.Contains(t, p.stays(idle, 5*time.Minute), "idle", "it is used from time to time")
	require.Contains(t, newProject().stays(declared, 5*time.Minute), "idle")
}

func TestLinksStayWhileTheWireIsAway(t *testing.T) {
	p := newProject()
	p.stays(apiSnapshot(2), time.Second)
	blind := apiSnapshot(2)
	blind.Links = nil
	blind.Sources = []telemetry.Source{{Name: "wire", State: telemetry.SourceAbsent}}
	p.stays(blind, 2*time.Minute)
	require.Equal(t, 2, p.links())
	blind.Sources = nil // a new wire, which has not seen them
	p.stays(blind, 10*time.Second)
	require.Zero(t, p.links())
}

func TestTheLinkToAServerOfAVariantIsDrawnAtOnce(t *testing.T) {
	s := apiSnapshot(2)
	s.Nodes[1].Role = "database"
	s.Nodes[2] = telemetry.Node{Name: "spare", Service: "spare", Number: 1, Role: "database"}
	s.Links[1].To = "spare"
	s.Links[0] = telemetry.Link{From: "client", To: "api-1", Observed: true, Declared: true}

	require.Contains(t, newProject().stays(s, time.Second), "14/s")
}

func TestTheLinksOfAnUndeclaredSecondCallerAreDrawnAtOnce(t *testing.T) {
	s := apiSnapshot(1)
	s.Nodes[1].Role = "database"
	s.Nodes = append(s.Nodes, telemetry.Node{Name: "client-2", Service: "client-2", Number: 1, Role: "client"})
	s.Links = append(s.Links, s.Links[0])
	s.Links[0].Declared = true
	s.Links[0].Requests = nil
	s.Links[1].From = "client-2"

	require.Contains(t, newProject().stays(s, time.Second), "14/s")
}
