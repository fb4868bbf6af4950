package tui

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/port"
)

// storyLab shows a shop that gets one Snapshot per second.
type storyLab struct {
	*Model
	now telemetry.Snapshot
}

func newStoryLab(t *testing.T, width int) *storyLab {
	backlog := format.OutcomeFigure{Name: "backlog", Value: "stat:waiting", BadIf: "> 5", Bad: "{value} orders wait"}
	session := &Session{Project: "shop", Source: port.Silent{}}
	session.Outcome.Figures = []format.OutcomeFigure{backlog}

	l := &storyLab{now: telemetry.Snapshot{Time: start}}
	now := func() time.Time { return l.now.Time }
	l.Model = shown(t, Options{Session: session, Still: true, Now: now}, width, 30, nil)
	for _, name := range []string{"db", "web"} {
		l.now.Nodes = append(l.now.Nodes, telemetry.Node{Name: name, Service: name, Phase: engine.PhaseRunning})
	}
	l.serve(60, 60, 0)
	l.run(10)
	return l
}

func (l *storyLab) serve(rate, succeeded, waiting float64) {
	l.now.Traffic = []telemetry.Traffic{{Workload: "users", Asked: rate, Achieved: rate, Succeeded: succeeded,
		Latency: telemetry.Latency{P99: 0.012}, Setting: &telemetry.Setting{Rate: &rate}}}
	l.now.Nodes = slices.Clone(l.now.Nodes)
	l.now.Nodes[1].Stats = map[string]float64{"waiting": waiting}
}

func (l *storyLab) inject(f telemetry.Fault) {
	f.ID, f.Start = "f1", l.now.Time
	l.now.Faults = []telemetry.Fault{f}
}

// run lets some seconds pass, and returns the top line.
func (l *storyLab) run(seconds int) string {
	for range seconds {
		l.now.Time = l.now.Time.Add(time.Second)
		l.take(l.now)
	}
	line, _, _ := strings.Cut(l.plain(), "\n")
	return strings.Join(strings.Fields(line), " ")
}

func TestTheTopLineShortensAndKeepsTheFaultAndItsConsequence(t *testing.T) {
	for width, want := range map[int]string{
		200: `^ddsctl ▸ shop Packets from web to db have been delayed by 300ms for 8s \(22s left\)\. ` +
			`25 % of requests fail, up from 0 % \d\d:\d\d:\d\d ● live$`,
		110: `^shop 300ms delay from web to db, for 8s \(22s left\)\. 25 % of requests fail, up from 0 % ● live$`,
		80:  `^shop 300ms delay to db\. 25 % of requests fail, up from 0 % ● live$`,
		44:  `^300ms delay to db\. 25 % of requests fail$`,
		40:  `^shop 25 % of requests fail$`,
	} {
		l := newStoryLab(t, width)
		l.inject(telemetry.Fault{Kind: "delay", Target: "web->db", Delay: 300 * time.Millisecond,
			Expires: new(l.now.Time.Add(30 * time.Second))})
		l.serve(60, 45, 0)
		assert.Regexp(t, want, l.run(8), width)
	}
}

func TestTheTopLineTellsWhatWasDone(t *testing.T) {
	l := newStoryLab(t, 150)
	assert.Equal(t, "shop All 60 requests/s succeed, p99 12ms ● live", l.run(0))

	l.serve(90, 90, 63)
	assert.Equal(t, "shop The rate of users rose from 60 to 90/s 2s ago. 63 orders wait, up from 0 ● live", l.run(3))

	l.serve(90, 0, 0)
	l.inject(telemetry.Fault{Kind: "kill", Target: "db", Nodes: []string{"db"}})
	assert.Contains(t, l.run(8), "db has been dead for 8s. All requests fail")
	l.now.Faults = append(l.now.Faults, telemetry.Fault{ID: "f2", Kind: "kill", Target: "web", Start: l.now.Time})
	assert.Contains(t, l.run(1), "db and web have been dead for 1s")
	l.inject(telemetry.Fault{Kind: "partition", Target: "a,b|db"})
	assert.Contains(t, l.run(2), "db has been cut off from a and b for 2s")

	l.now.Faults = nil
	assert.Contains(t, l.run(10), "The partition ended 9s ago. All requests fail")
	press(l.Model, "space")
	l.lab.Feed.Jump(-1, 13*time.Second)
	assert.Contains(t, l.run(0), "db has been dead for 8s. All requests fail", "in the past")

	l = newStoryLab(t, 150)
	l.now.Nodes = append(l.now.Nodes, telemetry.Node{Name: "db-2", Service: "db", Phase: engine.PhaseRunning})
	assert.Contains(t, l.run(2), "db went from 1 to 2 nodes 1s ago")
}

func TestEachKindOfFaultHasWordsInTheTopLine(t *testing.T) {
	for _, kind := range fault.Kinds() {
		l := newStoryLab(t, 150)
		f := telemetry.Fault{Kind: kind.Help().Name, Target: "web->db", Nodes: []string{"db"}}
		switch kind.Traits().Scope {
		case fault.ScopeNodes, fault.ScopeAllLinks:
			f.Target = "db"
		case fault.ScopeGroups:
			f.Target = "web|db"
		}

		l.inject(f)
		assert.Regexp(t, `^shop .*db.* 4s.*\. All 60 `, l.run(4), f.Kind)
		l.now.Faults = nil
		assert.Regexp(t, `(ended 2s|restarted 7s) ago\. All 60 `, l.run(3), f.Kind)
	}
}

func TestTheTopLineOfAnIncidentNamesNoSuspect(t *testing.T) {
	l := newStoryLab(t, 150)
	l.now.Concealed, l.now.FiguresOnly = true, true
	l.serve(90, 45, 63)
	assert.Equal(t, "shop 50 % of requests fail, up from 0 % ● live", l.run(2))

	l.serve(90, 45, 63)
	l.now.Nodes[0].Phase = engine.PhaseExited
	assert.Contains(t, l.run(1), "shop 1 node is out of action. 50 %")
}

func TestOldDataIsNoGoodNews(t *testing.T) {
	l := newStoryLab(t, 100)
	l.now.Time = l.now.Time.Add(9 * time.Second)
	assert.Equal(t, "shop Not measured ◐ data is 9s old", l.run(0))
}

func TestEventsMentionHelpersOnlyIfTheyFail(t *testing.T) {
	l := newStoryLab(t, 100)
	l.now.Events = []telemetry.Event{
		{Severity: "info", Kind: "ddsctl", Text: "the wire helper removed"},
		{Severity: "info", Kind: "container", Node: "client", Text: "client started"},
		{Severity: "warning", Kind: "ddsctl", Text: "the wire helper exited with code 1"},
		{Severity: "info", Kind: "container", Node: "db", Text: "db started"},
	}
	l.run(1)

	var texts []string
	for _, e := range l.lab.Feed.Events {
		texts = append(texts, e.Text)
	}
	assert.Equal(t, []string{"the wire helper exited with code 1", "db started"}, texts)
}

func TestTheTopLineNamesBothOfTwoFaults(t *testing.T) {
	l := newStoryLab(t, 170)
	l.inject(telemetry.Fault{Kind: "kill", Target: "queue"})
	l.now.Faults = append(l.now.Faults,
		telemetry.Fault{ID: "f2", Kind: "delay", Target: "web->db", Delay: time.Second, Start: l.now.Time})
	assert.Regexp(t, `queue has been dead for 2s\. 1s delay from web to db`, l.run(2))

	l.now.Faults = l.now.Faults[:1]
	assert.Contains(t, l.run(2), "queue has been dead for 4s. The 1s delay ended 1s ago")
	assert.NotContains(t, l.run(10), "delay")
}

func TestAnEntryOfTheTryListIsNamedOnlyIfTroubleFollowsIt(t *testing.T) {
	l := newStoryLab(t, 150)
	l.lab.Feed.Ran("empty the cache", l.now.Time)
	assert.NotContains(t, l.run(1), "You ran")
	assert.Contains(t, l.plain(), "↓ empty the cache")

	l.serve(60, 30, 0)
	l.run(2)
	l.lab.Feed.Ran("look up a number", l.now.Time)
	assert.Contains(t, l.run(1), `You ran "empty the cache" 4s ago. 50 % of requests fail`)

	l.now.Concealed = true
	l.run(1)
	assert.NotContains(t, l.plain(), "empty the cache")
}

func TestTheTimelineMarksANewRateExceptInAnIncident(t *testing.T) {
	for _, concealed := range []bool{false, true} {
		l := newStoryLab(t, 150)
		l.now.Concealed = concealed
		l.serve(90, 90, 0)
		l.run(3)
		assert.Equal(t, !concealed, strings.Contains(l.plain(), "↓ users set to 90/s"), l.plain())
	}
}

func TestAFewFailuresAreNotBlamedOnTheStartOfANode(t *testing.T) {
	l := newStoryLab(t, 150)
	l.now.Nodes[0].ID = "new"
	l.serve(60, 30, 0)
	assert.Contains(t, l.run(2), "db started")
	l.serve(60, 60, 0)
	l.run(5)
	l.serve(60, 59, 0)
	assert.Equal(t, "shop 1.7 % of requests fail ● live", l.run(1), "five calm seconds prove no rise")
}

func TestALaterFaultIsNotComparedWithTheTimeBeforeEarlierTrouble(t *testing.T) {
	l := newStoryLab(t, 150)
	l.serve(60, 60, 26)
	assert.Contains(t, l.run(8), "26 orders wait, up from 0")
	l.inject(telemetry.Fault{Kind: "kill", Target: "queue"})
	assert.Contains(t, l.run(2), "26 orders wait ●")
}
