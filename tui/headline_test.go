package tui

import (
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/synth"
)

func TestTheFirstPageSaysWhatWasMeasured(t *testing.T) {
	absent := func(name string) []telemetry.Source {
		return []telemetry.Source{{Name: name, State: telemetry.SourceAbsent, Text: "it is not responding"}}
	}

	for want, change := range map[string]func(*Model, *telemetry.Snapshot){
		`● 5 up`: func(_ *Model, s *telemetry.Snapshot) {
			s.Nodes = append(s.Nodes, telemetry.Node{Name: "setup", Health: telemetry.HealthCompleted})
		},
		`redis-1 down, restore it: ddsctl lab apply`: func(_ *Model, s *telemetry.Snapshot) {
			s.Nodes[1].Phase = engine.PhaseExited
			s.Nodes[1].Health = telemetry.HealthDown
		},
		`not measured.*\n.*it is not responding`: func(_ *Model, s *telemetry.Snapshot) {
			s.Traffic = nil
			s.Sources = absent("traffic")
		},
		`(?s)links not measured.*faults are not known yet.*not measured yet`: func(_ *Model, s *telemetry.Snapshot) {
			s.Traffic = nil
			s.Sources = absent("cgroup")
		},
		`errors 60 % \(42 % unsent\)`: func(_ *Model, s *telemetry.Snapshot) {
			s.Traffic[0].Steady = &telemetry.Steady{Asked: 100, Achieved: 100, Succeeded: 40,
				Errors: map[string]float64{"no_connection": 42, "timeout": 18}}
		},
		`(?s)no answer for visitors.*traffic visitors.*page 2: `: func(_ *Model, s *telemetry.Snapshot) {
			s.Traffic = append(s.Traffic, telemetry.Traffic{Workload: "visitors", Asked: 50, InFlight: 90})
		},
		`p99 ≤2s  last 2s to 30s`: func(_ *Model, s *telemetry.Snapshot) {
			s.Traffic[0].Steady.Period = 2 * time.Second
			rare := &telemetry.Steady{Period: 30 * time.Second, Latency: telemetry.Latency{P99: 2}}
			s.Traffic = append(s.Traffic, telemetry.Traffic{Workload: "rare", Steady: rare})
		},
		`the wire is down, restore it`: func(_ *Model, s *telemetry.Snapshot) { s.Sources = absent("wire") },
		`│ links are not measured now +│`: func(m *Model, s *telemetry.Snapshot) {
			s.Sources = absent("wire")
			m.commands.Run("scenario run outage") // it runs until its result is read
		},
	} {
		m, _, lab := acting(t, synth.ShardedRedis())
		s := lab.Next()
		change(m, &s)
		m.take(s)
		assert.Regexp(t, want, m.plain())
	}
}

func TestANarrowHeaderKeepsTheErrorsOfALabWithALongName(t *testing.T) {
	m, _, lab := acting(t, synth.ShardedRedis())
	m.lab.Feed.Session.Project = "my-own-ten-percent-experiment"
	m.Update(tea.WindowSizeMsg{Width: 80, Height: 24})

	s := lab.Next()
	s.Traffic[0].Steady = &telemetry.Steady{Asked: 100, Achieved: 100, Succeeded: 40}
	m.take(s)

	assert.Regexp(t, `\A my-own-ten-percent-experiment .* errors 60 %`, m.plain())
}
