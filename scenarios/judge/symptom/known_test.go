package symptom_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/symptom"
)

// causes returns the nodes that are named as a cause at the end.
func causes(phases ...phase) (names []string) {
	var tracker symptom.Tracker
	snapshots := play(phases...)
	for _, s := range snapshots {
		tracker.Add(s)
	}
	for _, n := range snapshots[len(snapshots)-1].Nodes {
		if found := tracker.Of(n.Name); len(found) > 0 && found[0].Cause {
			names = append(names, n.Name)
		}
	}
	return names
}

func TestTroubleThatAKnownFaultExplainsIsBlamedOnNoOtherNode(t *testing.T) {
	slow := during(5, get("client>web", 20, 0, 0.3), back)
	delayed := slow.with(func(s *telemetry.Snapshot) {
		s.Faults = []telemetry.Fault{{ID: "1", Kind: "delay", Target: "client->web", Nodes: []string{"client", "web"}}}
		s.Links[0].Faults = []string{"1"}
	})
	limited := slow.with(func(s *telemetry.Snapshot) {
		s.Faults = []telemetry.Fault{{ID: "1", Kind: "cpu", Target: "web", Nodes: []string{"web"}}}
	})
	require.Equal(t, []string{"web"}, causes(healthy, slow))
	require.Equal(t, []string{"web"}, causes(healthy, limited), "the fault is its own")
	_, ever := marks(play(healthy, delayed, slow))
	require.Empty(t, ever, "the figures still cover the delay")
	require.Equal(t, []string{"web"}, causes(healthy, delayed, slow, slow, slow), "the trouble outlasts the delay")
	require.Empty(t, causes(healthy, slow.with(func(s *telemetry.Snapshot) { s.Waited = 0.03 })))
}

func TestErrorsThatMayBeTimeoutsOfAStarvedProxyNameNoCause(t *testing.T) {
	starved := func(s *telemetry.Snapshot) { s.Waited = 0.2 }
	slowErrors := during(10, get("client>web", 20, 0.5, 0.2), back)
	require.Equal(t, []string{"web"}, causes(slowErrors))
	require.Empty(t, causes(slowErrors.with(starved)))
	require.Equal(t, []string{"web"}, causes(during(10, get("client>web", 20, 0.5, 0.004), back).with(starved)))
}

func TestTheBacklogAfterAFaultNamesNoCause(t *testing.T) {
	delayed := healthy.with(func(s *telemetry.Snapshot) {
		s.Faults = []telemetry.Fault{{ID: "1", Kind: "delay", Target: "client->web"}}
		s.Links[0].Faults = []string{"1"}
	})
	slow := during(5, front, get("web>db", 20, 0, 0.3))
	require.Equal(t, []string{"db"}, causes(healthy, slow))
	require.Empty(t, causes(healthy, delayed, slow))
	require.Equal(t, []string{"db"}, causes(healthy, delayed, slow, slow, slow), "the trouble outlasts the backlog")
}

func TestAClientThatCannotSendItsRequestsNamesItsLimit(t *testing.T) {
	for late, want := range map[float64]string{0: "all its connections are in use", 2: "lacks the processor time"} {
		last, _ := marks(play(healthy, healthy.with(func(s *telemetry.Snapshot) {
			users := &s.Traffic[0]
			users.Asked, users.Achieved, users.Late = 200, 200, late
			users.Errors = map[string]float64{"no_connection": 180}
		})))
		require.Len(t, last, 1)
		require.Regexp(t, "^client .*"+want, last[0])
	}
}

func TestRequestsThatWereLostBeforeANodeRecoveredLeaveNoMark(t *testing.T) {
	offline := during(3, front, calls("web>db")).
		onNode("db", func(n *telemetry.Node) { n.Health = telemetry.HealthOffline })
	losing := during(3, front, timeouts("web>db", 20, 0.3))
	answering := losing.with(func(s *telemetry.Snapshot) {
		s.Links[1].Requests.Latest = telemetry.Counts{Period: interval, Sent: 10, Ended: 10}
	})
	marked := func(phases ...phase) []string {
		last, _ := marks(play(phases...))
		return last
	}
	require.Empty(t, marked(healthy, offline, losing))
	require.Empty(t, marked(healthy, offline, losing, answering))
	require.NotEmpty(t, marked(healthy, offline, losing, losing, losing, losing), "the failures go on")
	require.NotEmpty(t, marked(healthy, losing, answering), "nothing explains those failures")
}

// delay adds a delay to the link from web to db.
func delay(by string) func(*telemetry.Snapshot) {
	return func(s *telemetry.Snapshot) {
		s.Faults = []telemetry.Fault{{ID: "1", Kind: "delay", Target: "web->db", Detail: by}}
		s.Links[1].Faults = []string{"1"}
	}
}

func TestAFaultExplainsOnlyNewSymptomsThatItCanCause(t *testing.T) {
	dbFails := during(20, get("client>web", 20, 0.5, 0.004), get("web>db", 20, 0.5, 0.002))
	webFails := during(20, get("client>web", 20, 0.2, 0.004), back)
	slow := func(errors float64) phase {
		return during(20, get("client>web", 20, errors, 0.5), get("web>db", 20, 0, 0.5))
	}

	for name, c := range map[string]struct {
		phases []phase
		want   []string
	}{
		"old errors behind a delay":   {[]phase{healthy, dbFails, dbFails.with(delay(""))}, []string{"db"}},
		"old errors ahead of a delay": {[]phase{healthy, webFails, slow(0.2).with(delay("500ms"))}, []string{"web"}},
		"new errors ahead of 1ms":     {[]phase{healthy, webFails.with(delay("1ms"))}, []string{"web"}},
		"far slower than the delay":   {[]phase{healthy, slow(0).with(delay("1ms"))}, []string{"db"}},
		"slow before the delay":       {[]phase{healthy, slow(0), slow(0).with(delay("20ms"))}, []string{"db"}},
		"as slow as the delay":        {[]phase{healthy, slow(0).with(delay("500ms"))}, nil},
		"new errors ahead of 500ms":   {[]phase{healthy, slow(0.2).with(delay("500ms"))}, nil},
		"far more errors than before": {[]phase{healthy, webFails, slow(1).with(delay("500ms"))}, nil},
		"errors that had ended":       {[]phase{healthy, webFails, healthy, slow(0.2).with(delay("500ms"))}, nil},
	} {
		assert.Equal(t, c.want, causes(c.phases...), name)
	}

	last, _ := marks(play(healthy, dbFails.with(delay("500ms"))))
	assert.Regexp(t, "^db fails 50 %", strings.Join(last, "\n"), "no delay makes a server answer with errors")
}

func TestAReadinessProbeIsExcusedLikeAnyOtherCaller(t *testing.T) {
	const ready, failing, down = telemetry.HealthReady, telemetry.HealthFailing, telemetry.HealthDown
	probed := func(seconds float64, web, db telemetry.Health) phase {
		return during(seconds, front, back).with(func(s *telemetry.Snapshot) {
			s.Nodes[1].Health = db
			s.Nodes[2].Health = web
		})
	}

	for name, c := range map[string]struct {
		phases []phase
		want   string
	}{
		"its dependency is down":    {[]phase{probed(5, failing, down)}, "^web needs db"},
		"its dependency is failing": {[]phase{probed(5, failing, failing)}, "^web needs db"},
		"it has just come back":     {[]phase{probed(5, down, ready), probed(5, failing, ready)}, "^web recovering"},
		"it does not recover":       {[]phase{probed(5, down, ready), probed(15, failing, ready)}, "^$"},
		"nothing else is broken":    {[]phase{probed(5, failing, ready)}, "^$"},
		"it has failed before":      {[]phase{probed(5, failing, ready), probed(5, failing, down)}, "^$"},
	} {
		last, _ := marks(play(c.phases...))
		assert.Regexp(t, c.want, strings.Join(last, "\n"), name)
	}
}

func TestABrokerThatHandsAPartitionBackIsNoCause(t *testing.T) {
	answering := func(status string) phase {
		return during(5, front, get("web>db", 20, 0.4, 0.002)).with(func(s *telemetry.Snapshot) {
			s.Links[1].Requests.Statuses = map[string]float64{status: 8}
		})
	}

	require.Equal(t, []string{"db"}, causes(healthy, answering("KAFKA_STORAGE_ERROR")))
	require.Empty(t, causes(healthy, answering("NOT_LEADER_FOR_PARTITION")))
}

func TestAProbeThatFailsOnABusyMachineNamesNoCause(t *testing.T) {
	last, _ := marks(play(healthy.with(func(s *telemetry.Snapshot) {
		s.Waited = 0.5
		s.Nodes[1].Health = telemetry.HealthFailing
	})))
	require.Regexp(t, "^db not ready .*the machine is busy", strings.Join(last, "\n"))
}

func TestAnApplicationThatIsProbedThroughItsDeadSidecarHasNotFailed(t *testing.T) {
	last, _ := marks(play(healthy.with(func(s *telemetry.Snapshot) {
		s.Nodes[1].Health = telemetry.HealthFailing
		s.Nodes = append(s.Nodes, telemetry.Node{Name: "nginx", NetworkOf: "db", Health: telemetry.HealthDown})
	})))
	require.Regexp(t, "^db needs nginx", strings.Join(last, "\n"))
}
