package tui

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/lesson"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
	"github.com/ddsctl/ddsctl/tui/lessonport"
	"github.com/ddsctl/ddsctl/tui/record"
)

var shardViews = []format.View{
	{Name: "work", Title: "who works", Widget: format.WidgetShares,
		Series: []format.Series{{Value: "cpu{node=redis-*}", Part: "{node}"}}},
	{Name: "up", Title: "who is up", Widget: format.WidgetLanes,
		Series: []format.Series{{Value: "state", Row: "{node}", Part: "{state}"}}},
}

func viewing(t testing.TB, views []format.View, width, height int) (*Model, *synth.Lab) {
	lab := synth.New(synth.ShardedRedis(), 1, start)
	o := Options{Now: func() time.Time { return start }, Still: true,
		Session: &Session{Project: "shards", Views: views}}
	return shown(t, o, width, height, []telemetry.Snapshot{lab.Next(), lab.Next()}), lab
}

func TestTheFirstPageShowsTheViewsInTurn(t *testing.T) {
	m, _ := viewing(t, shardViews, 80, 24)
	assert.Regexp(t, `(?s)twemproxy.*who works.*v: next view.*redis-1 \d+ %`, m.plain())
	press(m, "v")
	assert.Regexp(t, `(?s)twemproxy.*the last .*requests.*redis-3 +━+ ready`, m.plain())
	press(m, "v")
	assert.Regexp(t, `(?s)twemproxy.*the last .*requests.*latency`, m.plain(), "the timeline has the room of the view")
	assert.NotContains(t, m.plain(), "━ ready")
	assert.NotContains(t, m.plain(), "who ")

	wide, _ := viewing(t, shardViews, 180, 50)
	assert.Regexp(t, `(?s)who works.*the last .*requests.*latency.*who is up`, wide.plain())
}

func TestViewsGiveNothingAway(t *testing.T) {
	m, lab := viewing(t, shardViews, 120, 36)
	l := lesson.New()
	l.Subject = lessonport.Subject{View: "up", Open: true}
	m.services.Lessons.Put(m.lab.Project(), l)
	assert.NotContains(t, m.plain(), "who ", "not on the first page either")
	m.tabs.Open(page.Learn)
	assert.NotContains(t, m.plain(), "who ")
	assert.Contains(t, m.plain(), "500/s")
	l.Subject.Measurable = true
	assert.NotRegexp(t, `\d/s|%|\dms`, m.plain())
	assert.Contains(t, m.plain(), "twemproxy")
	l.Subject.Open, l.Subject.Measurable = false, false
	assert.Contains(t, m.plain(), "who is up")

	onCall := lab.Next()
	onCall.Concealed, onCall.FiguresOnly = true, true
	m.take(onCall)
	assert.NotContains(t, m.plain(), "who ")
}

func TestInASmallLessonTheStepChoosesBetweenViewAndTopology(t *testing.T) {
	m, _ := viewing(t, shardViews[1:], 80, 18)
	l := lesson.New()
	m.services.Lessons.Put(m.lab.Project(), l)
	m.tabs.Open(page.Learn)
	assert.Regexp(t, `(?s)twemproxy.*▶`, m.plain())
	assert.NotContains(t, m.plain(), "who is up")
	l.Subject.View = "up"
	assert.Regexp(t, `(?s)who is up.*redis-3 +━+ ready`, m.plain())
	assert.NotContains(t, m.plain(), "▶")
}

func TestTheTopologyStaysInPlaceThroughALesson(t *testing.T) {
	three := format.View{Name: "three", Title: "who is up", Widget: format.WidgetLanes,
		Series: []format.Series{{Value: "state{node=redis-*}", Row: "{node}", Part: "{state}"}}}
	for _, size := range [][2]int{{80, 24}, {120, 36}, {200, 50}} {
		m, _ := viewing(t, []format.View{shardViews[0], three}, size[0], size[1])
		l := lesson.New()
		m.services.Lessons.Put(m.lab.Project(), l)
		m.tabs.Open(page.Learn)
		places := map[[2]cell.Rect]bool{}
		for _, l.Subject = range []lessonport.Subject{{}, {View: "work"}, {View: "three", Nodes: []string{"twemproxy"}},
			{View: "work", Open: true}} {
			m.Frame()
			box, drawn := m.lab.Graph.Place("twemproxy")
			require.True(t, drawn)
			places[[2]cell.Rect{m.screen.Moving().Place(), box}] = true
		}
		assert.Len(t, places, 1, "at %v", size)
	}
}

func TestARecordingCarriesItsViews(t *testing.T) {
	var file bytes.Buffer
	lab, out := synth.New(synth.ShardedRedis(), 1, start), record.NewSnapshots(&file)
	out.Describe(shardViews, format.Outcome{})
	require.NoError(t, out.Write(lab.Next()))
	require.NoError(t, out.Write(lab.Next()))
	read, err := record.Read(&file)
	require.NoError(t, err)
	assert.Equal(t, shardViews, read.Views)
	assert.Len(t, read.Snapshots, 2)
}

func TestAFaultThatAStepWillHealShowsItsAge(t *testing.T) {
	m, lab := viewing(t, nil, 120, 36)
	s := lab.Next()
	s.Faults = []telemetry.Fault{{Kind: "kill", Target: "redis-2", Start: s.Time.Add(-2 * time.Second),
		Expires: new(s.Time.Add(598 * time.Second))}}
	m.take(s)
	assert.Contains(t, m.plain(), "redis-2 has been dead for 2s (9m58s left)")
	s.Faults = slices.Clone(s.Faults)
	s.Faults[0].Backstop = true
	m.take(s)
	assert.Contains(t, m.plain(), "redis-2 has been dead for 2s.")
}

// BenchmarkViews measures a Snapshot and its frame, once a minute has passed, without views and with two.
func BenchmarkViews(b *testing.B) {
	for _, views := range [][]format.View{nil, shardViews} {
		b.Run(fmt.Sprint("views=", len(views)), func(b *testing.B) {
			m, lab := viewing(b, views, 180, 50)
			for range 120 {
				m.take(lab.Next())
			}
			for b.Loop() {
				m.take(lab.Next())
				m.View()
			}
		})
	}
}

func TestALessonWithoutViewsHasTheTimelineOnlyIfTheBoxesStay(t *testing.T) {
	for height, hasTimeline := range map[int]bool{24: false, 60: true} {
		m, _ := viewing(t, nil, 100, height)
		m.services.Lessons.Put(m.lab.Project(), lesson.New())
		m.tabs.Open(page.Learn)

		assert.Contains(t, m.plain(), "╭ twemproxy")
		assert.Equal(t, hasTimeline, strings.Contains(m.plain(), "─ the last "), m.plain())
	}
}
