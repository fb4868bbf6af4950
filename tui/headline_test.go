package tui

import (
	"regexp"
	"slices"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/port"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
)

func TestTheFirstPageSaysWhatWasMeasured(t *testing.T) {
	absent := func(name string) []telemetry.Source {
		return []telemetry.Source{{Name: name, State: telemetry.SourceAbsent, Text: "it is not responding"}}
	}

	for want, change := range map[string]func(*Model, *telemetry.Snapshot){
		`\A sharded-redis  All \d+ requests/s succeed, p99 `: func(_ *Model, s *telemetry.Snapshot) {
			s.Nodes = append(s.Nodes, telemetry.Node{Name: "setup", Health: telemetry.HealthCompleted})
		},
		`redis-1 down, restore it: ddsctl lab apply`: func(_ *Model, s *telemetry.Snapshot) {
			s.Nodes[1].Phase = engine.PhaseExited
			s.Nodes[1].Health = telemetry.HealthDown
		},
		`(?s)\A[^\n]*not measured.*╰─ not measured \(it is not responding\)`: func(_ *Model, s *telemetry.Snapshot) {
			s.Traffic = nil
			s.Sources = absent("traffic")
		},
		`(?s)links not measured.*faults are not known yet.*requests .* not measured`: func(
			_ *Model, s *telemetry.Snapshot,
		) {
			s.Traffic = nil
			s.Sources = absent("cgroup")
		},
		`60 % of requests fail.* \(42 % unsent\)`: func(_ *Model, s *telemetry.Snapshot) {
			s.Traffic[0].Steady = &telemetry.Steady{Asked: 100, Achieved: 100, Succeeded: 40,
				Errors: map[string]float64{"no_connection": 42, "timeout": 18}}
		},
		`Requests are held up \(client at limit\)`: func(_ *Model, s *telemetry.Snapshot) {
			s.Traffic[0].Steady = &telemetry.Steady{Asked: 100, Achieved: 100, Succeeded: 100, Queued: 80}
		},
		`\A[^\n]*visitors get no response`: func(_ *Model, s *telemetry.Snapshot) {
			s.Traffic = append(s.Traffic, telemetry.Traffic{Workload: "visitors", Asked: 50, InFlight: 90})
		},
		`p99 up to 2s \(last \d+s\) `: func(_ *Model, s *telemetry.Snapshot) {
			rare := &telemetry.Steady{Period: s.Traffic[0].Steady.Period, Latency: telemetry.Latency{P99: 2}}
			s.Traffic = append(s.Traffic, telemetry.Traffic{Workload: "rare", Steady: rare})
		},
		`the wire is down, restore it`: func(_ *Model, s *telemetry.Snapshot) { s.Sources = absent("wire") },
		`╰─ links are not measured now ─+╯`: func(m *Model, s *telemetry.Snapshot) {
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

	assert.Regexp(t, `\A my-own-ten-percent-experiment  60 % of requests fail`, m.plain())
}

// twoWorkloads returns the Snapshot number n of a lab. For the first 20 seconds, half of the requests of app fail, and
// those of rare take 2.6 s. Only app has noticed the change since then.
func twoWorkloads(n int) telemetry.Snapshot {
	const before, interval = 40, synth.Interval
	age := time.Duration(n) * interval
	window := func(name string, failed uint64, latency float64) telemetry.Traffic {
		return telemetry.Traffic{Workload: name, Client: "client", Target: "http://web", Asked: 20, Achieved: 20,
			Succeeded: 20 - 2*float64(failed), Completed: 10, Failed: failed,
			Histogram: []telemetry.Bucket{{UpTo: latency, Count: 10}}}
	}
	steady := func(period time.Duration, succeeded, p99 float64) *telemetry.Steady {
		return &telemetry.Steady{Period: period, Asked: 20, Achieved: 20, Succeeded: succeeded,
			Latency: telemetry.Latency{P99: p99}}
	}

	app, rare := window("app", 5, 0.01), window("rare", 1, 2.6)
	app.Steady = steady(age, 10, 0.01)
	latest := telemetry.Counts{Period: interval, Sent: 30, Ended: 30, Failed: 3, Histogram: rare.Histogram}
	if n > before {
		app, rare = window("app", 0, 0.01), window("rare", 0, 0.6)
		app.Steady = steady(age-before*interval, 20, 0.01)
		latest = telemetry.Counts{Period: interval, Sent: 20, Ended: 20, Histogram: rare.Histogram}
	}
	rare.Steady = steady(age, 18, 2.6)
	calls := &telemetry.Requests{Protocol: "redis", Period: age, Rate: 60, ErrorRate: new(0.1), Latest: latest,
		Latency: telemetry.Latency{P99: 2.6}}

	s := telemetry.Snapshot{Time: start.Add(age), Window: interval, Traffic: []telemetry.Traffic{app, rare}}
	for _, name := range []string{"client", "web", "db"} {
		s.Nodes = append(s.Nodes, telemetry.Node{Name: name, Service: name, Phase: engine.PhaseRunning})
	}
	s.Links = []telemetry.Link{{From: "client", To: "web", Declared: true, Observed: true},
		{From: "web", To: "db", Port: 6379, Declared: true, Observed: true, Requests: calls}}
	return s
}

func TestAllFiguresOfAFrameCoverThePeriodThatItPrints(t *testing.T) {
	for _, width := range []int{80, 160} {
		session := &Session{Project: "version-skew", Source: port.Silent{}}
		now := func() time.Time { return start }
		m := shown(t, Options{Session: session, Still: true, Now: now}, width, 40, nil)
		for n := 1; n <= 48; n++ {
			m.take(twoWorkloads(n))
		}

		for _, keys := range []string{"", "2", "4", "1 ( )"} {
			press(m, keys)
			frame := m.plain()
			periods := regexp.MustCompile(`last \d+s`).FindAllString(frame, -1)
			assert.Equal(t, []string{"last 4s"}, slices.Compact(periods), frame)
			assert.Regexp(t, `\A.*All (40 requests/s|requests) succeed`, frame)
			if keys != "2" { // its chart has the past
				assert.Contains(t, frame, "600ms")
			}
			if keys == "4" {
				assert.Regexp(t, `db.* 40/s +0 %`, frame)
			}
		}
	}
}
