package outcome

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// lab feeds a Tracker with one Snapshot per second.
type lab struct {
	*Tracker
	now telemetry.Snapshot
}

func newLab(figures ...format.OutcomeFigure) *lab {
	l := &lab{Tracker: New(format.Outcome{Figures: figures, Ignore: []string{"crawler"}})}
	l.now = telemetry.Snapshot{Time: time.Unix(1000, 0), Traffic: []telemetry.Traffic{served("shop", 60, 0.003)}}
	return l
}

func (l *lab) run(seconds int) {
	for range seconds {
		l.now.Time = l.now.Time.Add(time.Second)
		l.Add(l.now)
	}
}

func (l *lab) words() (all []string) {
	for _, s := range l.Statements() {
		all = append(all, s.Usual)
	}
	return all
}

func served(name string, succeeded, latency float64) telemetry.Traffic {
	return telemetry.Traffic{Workload: name, Asked: 60, Achieved: 60, Succeeded: succeeded,
		Latency: telemetry.Latency{Count: 300, P50: latency, P90: latency, P99: latency}}
}

func reporting(name, stat string, value float64) telemetry.Node {
	return telemetry.Node{Name: name, Service: name, Phase: engine.PhaseRunning, Stats: map[string]float64{stat: value}}
}

func TestRequestsAreComparedWithBefore(t *testing.T) {
	type traffic = []telemetry.Traffic
	healthy := served("shop", 60, 0.003)
	waiting, oneSlow := healthy, healthy
	waiting.InFlight = 80
	oneSlow.Latency.Count, oneSlow.Latency.P99 = 20, 2

	for want, c := range map[string]struct {
		now   traffic
		state State
	}{
		"all 60 requests/s succeed, p99 3ms":          {traffic{served("shop", 60, 0.003)}, Good},
		"all 60 requests/s succeed, p99 2s":           {traffic{oneSlow}, Good},
		"all 60 requests/s of shop succeed, p99 3ms":  {traffic{healthy, served("crawler", 0, 1)}, Good},
		"25 % of requests fail, up from 0 %":          {traffic{served("shop", 45, 0.003)}, Bad},
		"all requests fail, up from 0 %":              {traffic{served("shop", 0, 0.003)}, Bad},
		"the median request takes 300ms, up from 3ms": {traffic{served("shop", 60, 0.3)}, Degraded},
		"80 requests wait for a response":             {traffic{waiting}, Degraded},
		"requests get no response; 90 are waiting":    {traffic{{Workload: "shop", Asked: 60, InFlight: 90}}, Bad},
		"users send no requests":                      {traffic{{Workload: "shop"}}, Unmeasured},
		"no workload is running":                      {nil, Unmeasured},
	} {
		l := newLab()
		l.run(10)
		l.now.Traffic = c.now
		l.run(2)
		assert.Equal(t, []string{want}, l.words())
		assert.Equal(t, c.state, l.State(), want)
	}
}

func TestAClientThatSendsWithoutReportingIsNotMeasured(t *testing.T) {
	l := newLab()
	l.now.Traffic, l.now.Nodes = nil, []telemetry.Node{{Name: "client", Kind: engine.HelperClient}}
	l.now.Links = []telemetry.Link{{From: "client", To: "web", Forward: telemetry.LinkFlow{PacketsPerSecond: 249}}}
	l.run(1)
	assert.Equal(t, []string{"requests are not measured"}, l.words())

	l.now.Links = nil
	l.run(1)
	assert.Equal(t, []string{"no workload is running"}, l.words())
}

var billedTwice = format.OutcomeFigure{Name: "billed twice", Value: "increase(stat:twice)", Unit: "orders",
	BadIf: "> 0", Bad: "{value} {order was|orders were} billed twice", Good: "no order is billed twice"}

func TestOnlyTheRecentRiseOfATotalCounts(t *testing.T) {
	l := newLab(billedTwice)
	total := func(value float64, seconds int) {
		l.now.Nodes = []telemetry.Node{reporting("billing", "twice", value)}
		l.run(seconds)
	}

	total(500, 3)
	assert.Equal(t, []string{"no order is billed twice", "all 60 requests/s succeed, p99 3ms"}, l.words())
	total(501, 1)
	assert.Equal(t, []string{"1 order was billed twice within 10s"}, l.words(), "no good news beside it")
	total(512, 1)
	assert.Equal(t, "12 orders", l.Figures()[0].Text())
	total(0, 10) // a restart
	assert.Equal(t, Good, l.State())

	l.now.Time = l.now.Time.Add(time.Minute)
	total(40, 1)
	assert.Equal(t, Good, l.State(), "nobody has seen when it rose")
}

func TestWhatIsNotMeasuredIsNeverZeroOrGood(t *testing.T) {
	l := newLab(format.OutcomeFigure{Name: "backlog", Value: "stat:waiting", BadIf: "> 5", Bad: "{value} wait"})
	l.now.Nodes = []telemetry.Node{reporting("queue", "waiting", 2)}
	l.run(8)
	l.now.Nodes = []telemetry.Node{reporting("queue", "waiting", 63)}
	l.run(1)
	assert.Equal(t, []string{"63 wait, up from 2"}, l.words())

	l.now.Nodes = []telemetry.Node{{Name: "queue", Phase: engine.PhaseExited}}
	l.run(3)
	figure := l.Figures()[0]
	assert.Equal(t, []string{"backlog: not measured"}, l.words())
	assert.Equal(t, Unmeasured, l.State())
	assert.Equal(t, NotMeasured, figure.Text())
	assert.True(t, math.IsNaN(figure.Last(1)[0]))
	assert.Equal(t, []State{Good, Bad, Unmeasured, Unmeasured, Unmeasured}, figure.States(5))
}

func TestOwnersAreCountedAsFarAsTheyAreKnown(t *testing.T) {
	owners := format.OutcomeFigure{Name: "owners", Value: "stat:holds > 0", BadIf: "!= 1", Bad: "{value} owners"}
	for phase, want := range map[engine.Phase]string{
		engine.PhasePaused: "2", engine.PhaseExited: "1", engine.PhaseRunning: NotMeasured,
	} {
		l := newLab(owners)
		l.now.Nodes = []telemetry.Node{reporting("a", "holds", 1), reporting("b", "holds", 0)}
		l.run(1)
		l.now.Nodes = []telemetry.Node{{Name: "a", Phase: phase}, reporting("b", "holds", 1)}
		l.run(2)
		assert.Equal(t, want, l.Figures()[0].Text(), phase)
	}
}

func TestALeaderIsOnlyMissingIfMembersReportTheirRoles(t *testing.T) {
	for reported, want := range map[bool]State{true: Bad, false: Unmeasured} {
		l := newLab(format.OutcomeFigure{Name: "leaders", Value: "role{role=leader}", BadIf: "== 0", Bad: "no leader"})
		l.now.Nodes = []telemetry.Node{{Name: "a", Phase: engine.PhaseRunning, Role: "member", RoleReported: reported}}
		l.run(1)
		assert.Equal(t, want, l.State())
	}
}

func TestAFigureCanTakeTheHighestValueAndWaitBeforeItIsBad(t *testing.T) {
	l := newLab(format.OutcomeFigure{Name: "lag", Value: "stat:lag", Highest: true, BadIf: "> 5",
		For: workload.Duration(3 * time.Second), Bad: "{value} behind for {time}", Good: "up to date"})
	l.now.Nodes = []telemetry.Node{reporting("a", "lag", 7), reporting("b", "lag", 7)}
	l.run(3)
	assert.Equal(t, Good, l.State())
	assert.NotContains(t, l.words(), "up to date")

	l.run(1)
	assert.Equal(t, []string{"7 behind for 3s"}, l.words())
}

func TestAShareNeedsItsTotal(t *testing.T) {
	l := newLab(format.OutcomeFigure{Name: "partial", Value: "answered{by=partial}", Total: "answered",
		BadIf: "> 1%", Bad: "{value} are partial"})
	l.run(1)
	assert.Equal(t, NotMeasured, l.Figures()[0].Text())

	l.now.Traffic[0].Targets = []telemetry.TargetTraffic{{Target: "partial", Rate: 15}, {Target: "whole", Rate: 45}}
	l.run(3)
	assert.Equal(t, []string{"25 % are partial"}, l.words())
}

func TestAllSeriesStayAlignedAndBounded(t *testing.T) {
	l := newLab()
	l.run(5)
	l.Declare(format.Outcome{Figures: []format.OutcomeFigure{billedTwice, {Name: "from a damaged recording"}}})
	l.Skip()
	l.run(1)
	for _, f := range l.Figures() {
		require.Len(t, f.Last(100), 7)
	}

	l.run(5 * keep)
	assert.LessOrEqual(t, len(l.Figures()[0].Last(math.MaxInt)), 2*keep)
	assert.Len(t, l.States(keep), keep)
}

func TestAChangeIsNewsForAWhileOrForAsLongAsItsTroubleLasts(t *testing.T) {
	for succeeded, want := range map[float64]ChangeKind{60: NoChange, 0: FaultEnded} {
		l := newLab()
		l.run(10)
		l.now.Faults = []telemetry.Fault{{ID: "f1", Kind: "delay", Start: l.now.Time}}
		l.now.Traffic = []telemetry.Traffic{served("shop", succeeded, 0.003)}
		l.run(40)
		l.now.Faults = nil
		l.run(1)
		assert.Equal(t, FaultEnded, l.Change().Kind)

		l.run(100)
		assert.Equal(t, want, l.Change().Kind)
	}
}
