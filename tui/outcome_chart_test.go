package tui

import (
	"context"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/theme"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/tui/internal/panel"
)

// timelineOf returns the timeline of a dashboard, with all of the lab's views.
func timelineOf(m *Model) panel.Timeline {
	chart := panel.Timeline{Services: m.services, Lab: m.lab}
	for _, v := range m.lab.Views.All {
		if v.OverTime() {
			chart.Views = append(chart.Views, v)
		}
	}
	return chart
}

func drawnTimeline(m *Model, width, height int) (*cell.Canvas, []string) {
	canvas := cell.New(width, height)
	timelineOf(m).Draw(canvas.All())
	return canvas, strings.Split(canvas.Encode(&cell.Palette{Plain: true}), "\n")
}

// charted returns a dashboard that has seen a Snapshot in each second. In each, a shop has served 10 requests in 50ms
// and has an empty queue, unless change has made it otherwise.
func charted(t *testing.T, session Session, seconds int, change func(second int, s *telemetry.Snapshot)) *Model {
	var all []telemetry.Snapshot
	for i := range seconds {
		s := telemetry.Snapshot{Time: start.Add(time.Duration(i) * time.Second)}
		s.Nodes = []telemetry.Node{{Name: "shop", Service: "shop", Phase: "running", Health: telemetry.HealthReady,
			Stats: map[string]float64{"queued": 0}}}
		s.Traffic = []telemetry.Traffic{{Workload: "buyers", Asked: 10, Achieved: 10, Succeeded: 10,
			Latency: telemetry.Latency{P50: 0.02, P99: 0.05}}}
		change(i, &s)
		all = append(all, s)
	}
	return shown(t, Options{Now: func() time.Time { return start }, Still: true, Session: &session}, 100, 30, all)
}

// slowShop delays the shop from second 20 to 30. Its users wait for five seconds, and then time out all at once.
func slowShop(second int, s *telemetry.Snapshot) {
	if second < 20 || second >= 30 {
		return
	}
	s.Faults = []telemetry.Fault{{ID: "1", Kind: "delay", Target: "client->shop", Detail: "300ms",
		Start: start.Add(20 * time.Second)}}
	s.Nodes[0].Stats["queued"] = float64(10 * (second - 19))

	buyers := &s.Traffic[0]
	buyers.Succeeded, buyers.Latency = 0, telemetry.Latency{}
	switch {
	case second < 25:
		buyers.Achieved, buyers.InFlight = 0, 10*(second-19)
	case second == 25:
		buyers.Achieved = 60
	}
}

var queueViews = []format.View{
	{Name: "state", Title: "who is up", Widget: format.WidgetLanes, Tones: map[string]string{"ready": "good"},
		Series: []format.Series{{Value: "state", Row: "{node}", Part: "{state}"}}},
	{Name: "queue", Title: "the backlog", Widget: format.WidgetLevels, Draw: "history", Note: "a sample",
		Series: []format.Series{{Value: "stat:queued", Row: "queue", Limit: 80}}},
}

func TestWaitingRequestsLeaveNoGapAndMakeNoSpike(t *testing.T) {
	_, lines := drawnTimeline(charted(t, Session{}, 41, slowShop), 100, 7)
	assert.Regexp(t, `^ requests +10/s ▇+ `, lines[1], "the users have sent 10 requests in each second")
	assert.Regexp(t, `^ +0 ░+▒+[▁-▇▒]*█+[▁-▇]*░+ ▒ waited earlier$`, lines[3], "served, waiting, failed, served")

	_, lines = drawnTimeline(charted(t, Session{}, 24, slowShop), 100, 7)
	assert.Regexp(t, `▒ 40 waiting$`, lines[1])
}

func TestWithoutColoursTheTimelineHasPatterns(t *testing.T) {
	m := charted(t, Session{}, 41, slowShop)
	m.screen.Look.Theme = theme.New(theme.Options{NoColor: true, ASCII: true})
	canvas, _ := drawnTimeline(m, 100, 7)
	lines := strings.Split(canvas.Encode(&cell.Palette{Plain: true, ASCII: true}), "\n")
	assert.Regexp(t, `^ requests +10/s \.+\++#+\.+ \. 10/s served$`, lines[1])
	assert.Regexp(t, `^ +40 s ago[ \ds]+-{5,}[ \ds]+now$`, lines[6], "the axis has the time of the fault")
}

func TestAFaultIsOneBandThroughAllRows(t *testing.T) {
	canvas, lines := drawnTimeline(charted(t, Session{Views: queueViews}, 29, slowShop), 120, 14)
	name := strings.Index(lines[0], "delay client->shop 300ms")
	require.Positive(t, name, lines[0])
	lane := slices.IndexFunc(lines, func(line string) bool { return strings.HasPrefix(line, " shop ") })
	for _, y := range []int{0, lane} {
		assert.Equal(t, cell.Band, canvas.At(name, y).Style.BG)
		assert.Equal(t, cell.Plain, canvas.At(name-1, y).Style.BG)
	}
	assert.Contains(t, strings.Join(lines[1:], "\n"), "┊", "it has an edge without colours")
	assert.Contains(t, strings.Join(lines, "\n"), "╌ limit 80 ╌")

	canvas, lines = drawnTimeline(charted(t, Session{Views: queueViews}, 41, slowShop), 160, 14)
	assert.Regexp(t, `^ +delay client->shop 300ms ─+ delay ended$`, lines[0])
	for x := range 160 {
		assert.NotContains(t, []cell.Ink{cell.Good, cell.Warn, cell.Bad}, canvas.At(x, 0).Style.FG)
		assert.NotEqual(t, cell.Band, canvas.At(x, 0).Style.BG, "it does not look active")
	}
}

func TestAHealthyTimelineHasNoStrongColour(t *testing.T) {
	canvas, lines := drawnTimeline(charted(t, Session{Views: queueViews}, 20, slowShop), 100, 14)
	assert.Regexp(t, `(?s)10/s served.*p99 50ms.*shop +━ ready ━+ ready.*a sample`, strings.Join(lines, "\n"))
	for y := range 14 {
		for x := range 100 {
			require.NotContains(t, []cell.Ink{cell.Good, cell.Warn, cell.Bad}, canvas.At(x, y).Style.FG, lines[y])
		}
	}
}

func TestNoRowOfTheTimelineMovesWithAFault(t *testing.T) {
	names := func(seconds, height int) (all []string) {
		m := charted(t, Session{Views: queueViews}, seconds, slowShop)
		least, wanted := timelineOf(m).Rows()
		require.Equal(t, [2]int{4, 12}, [2]int{least, wanted})
		_, lines := drawnTimeline(m, 80, height)
		for _, line := range lines[1 : height-1] {
			all = append(all, strings.TrimSpace(string([]rune(line + strings.Repeat(" ", 9))[:9])))
		}
		return all
	}

	assert.Equal(t, []string{"requests", ""}, names(15, 4))
	assert.Equal(t, []string{"requests", "", "shop"}, names(15, 5))
	assert.Equal(t, []string{"requests", "", "latency", "shop"}, names(15, 6))
	for height := 4; height < 20; height++ {
		assert.Equal(t, names(15, height), names(27, height))
		assert.Equal(t, names(15, height), names(40, height))
	}
}

func TestOneSpikeDoesNotSetTheScaleOfTheLatency(t *testing.T) {
	latency := func(slowSeconds int) string {
		_, lines := drawnTimeline(charted(t, Session{}, 30, func(second int, s *telemetry.Snapshot) {
			if second >= 10 && second < 10+slowSeconds {
				s.Traffic[0].Latency.P99 = 2
			}
		}), 100, 7)
		return lines[4]
	}
	assert.Regexp(t, `^ latency +150ms +▇*↑▇* +p99 50ms$`, latency(1))
	assert.Regexp(t, `^ latency +2s +▇+ +p99 50ms$`, latency(5))
}

func TestTheTimelineShowsTheDeclaredOutcomeAndNoEmptyRows(t *testing.T) {
	declared := format.Outcome{Figures: []format.OutcomeFigure{
		{Name: "backlog", Value: "stat:queued", Unit: "jobs", BadIf: "> 30", Bad: "{value} wait"}}}
	session := Session{Outcome: declared, Views: queueViews[1:]}
	timeline := func(seconds int) string {
		_, lines := drawnTimeline(charted(t, session, seconds, func(i int, s *telemetry.Snapshot) {
			slowShop(i, s)
			s.Traffic = nil
			if i >= 30 {
				s.Nodes[0].Stats = nil
			}
		}), 100, 8)
		return strings.Join(lines, "\n")
	}

	assert.Regexp(t, `(?s)backlog .* 90 jobs\n.*limit 30`, timeline(29))
	assert.NotRegexp(t, `requests|latency|queue`, timeline(29), "there is no traffic, and the view has the same row")
	assert.Regexp(t, `(?s)backlog .* not measured\n.*█·+\n`, timeline(38))
}

func TestTheTimelineOfAnIncidentPointsAtNoSuspect(t *testing.T) {
	_, lines := drawnTimeline(charted(t, Session{Views: queueViews}, 29, func(i int, s *telemetry.Snapshot) {
		slowShop(i, s)
		s.Faults, s.Concealed, s.FiguresOnly = nil, true, true
	}), 100, 14)
	assert.Contains(t, lines[1], "100 % fail")
	assert.NotRegexp(t, `shop|queue|delay|┊`, strings.Join(lines, "\n"))
}

func TestTheTimelineFitsAnySize(t *testing.T) {
	for _, seconds := range []int{0, 1, 27} {
		m := charted(t, Session{Views: queueViews}, seconds, slowShop)
		for _, width := range []int{0, 3, 4, 9, 25, 40, 300} {
			for height := range 30 {
				_, lines := drawnTimeline(m, width, height)
				if seconds > 0 && width >= 40 && height >= 4 {
					require.Regexp(t, `(?s)req.* now`, strings.Join(lines, "\n"))
				}
			}
		}
	}
}

// pastTrial reports a time that has passed as that of its trial.
type pastTrial struct {
	fakeControls

	began, ended time.Time
}

func (c pastTrial) Controls() Controls { return c }

func (c pastTrial) Try(
	ctx context.Context, o experiment.Order, report func(experiment.Trial),
) (experiment.Trial, error) {
	return c.fakeControls.Try(ctx, o, func(trial experiment.Trial) {
		if c.fixture.variant == "" {
			trial.Began, trial.Ended = c.began, c.ended
		}
		report(trial)
	})
}

// comparing runs the control, in which a shard is dead for 8 seconds. After a long pause, it switches to a design, and
// plays 8 seconds of its trial, in which a fraction of the requests fail.
func comparing(t *testing.T, watched bool, failing float64) *Model {
	f := experimenting(t, deadShard())
	control := pastTrial{fixture: f, began: f.latest.Time}
	id := f.lab.Kill("redis-2")
	f.pass(8*time.Second, nil)
	f.lab.Heal(id)
	control.ended = f.latest.Time
	if !watched {
		control.began, control.ended = start.Add(-time.Hour), start.Add(time.Minute-time.Hour)
	}

	f.m.lab.Design.Use(control)
	press(f.m, "enter enter")
	f.pass(time.Second, nil)
	_, legend := timelineOf(f.m).Title()
	require.Empty(t, legend, "the control is not compared with itself")

	f.pass(6*time.Minute, nil)
	press(f.m, "down down enter")
	require.Equal(t, "trial of retry at once", f.last())
	f.pass(8*time.Second, func(s *telemetry.Snapshot) {
		kv := &s.Traffic[0]
		kv.Succeeded, kv.TotalSucceeded, kv.TotalFailed, kv.Steady = kv.Achieved*(1-failing), 0, 0, nil
	})
	return f.m
}

func TestTheControlStandsBehindADesignOnTrial(t *testing.T) {
	for failing, area := range map[float64]string{0: "░", 1: "█"} {
		m := comparing(t, true, failing)
		_, legend := timelineOf(m).Title()
		assert.Equal(t, "⠒⠒⠒ control: a fixed ring", legend)

		// A third of the control's requests have failed. The axis has about 10 columns for each second, and begins
		// three seconds before the trial.
		_, lines := drawnTimeline(m, 160, 16)
		requests := strings.Join(lines[1:9], "\n")
		assert.Regexp(t, area+`[⣀⠤⠒⠉]{60,85}`, requests)
		assert.NotRegexp(t, `(?m)^[ 0]+[░█]{1,24}[⣀⠤⠒⠉]`, requests, "it begins with the trial")
		assert.Contains(t, requests, "control's failures")
	}
}

func TestAControlThatWasNotSeenIsNotDrawn(t *testing.T) {
	m := comparing(t, false, 0)
	_, legend := timelineOf(m).Title()
	_, lines := drawnTimeline(m, 160, 16)
	assert.NotRegexp(t, `[⣀⠤⠒⠉]|control`, legend+strings.Join(lines, "\n"))
}

func TestPastWaitingAndFailuresHaveAKey(t *testing.T) {
	_, lines := drawnTimeline(charted(t, Session{}, 41, slowShop), 100, 12)
	assert.Regexp(t, `(?s)█ failed earlier.*▒ waited earlier`, strings.Join(lines, "\n"))

	_, lines = drawnTimeline(charted(t, Session{}, 19, slowShop), 100, 12)
	assert.NotContains(t, strings.Join(lines, "\n"), "earlier")
}

func TestAFaultKeepsItsTargetInPlaceOfItsEnding(t *testing.T) {
	m := charted(t, Session{}, 41, func(second int, s *telemetry.Snapshot) {
		for from, target := range map[int]string{10: "config-manager", 22: "shop"} {
			if second >= from && second < from+2 {
				began := start.Add(time.Duration(from) * time.Second)
				s.Faults = []telemetry.Fault{{ID: target, Kind: "kill", Target: target, Start: began}}
			}
		}
	})
	_, lines := drawnTimeline(m, 100, 7)
	assert.Regexp(t, `kill con.*ger .*kill shop`, lines[0])
}
