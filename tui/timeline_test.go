package tui

import (
	"context"
	"fmt"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/theme"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/history"
	"github.com/ddsctl/ddsctl/tui/internal/port"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
	"github.com/ddsctl/ddsctl/tui/pane"
	"github.com/ddsctl/ddsctl/tui/record"
)

// running is a dashboard of a live lab with single requests, whose clock follows the lab.
type running struct {
	*Model
	lab       *synth.Lab
	commander *fakeCommander
	now       time.Time
	heard     int
}

func newRunning(t *testing.T, shape synth.Shape) *running {
	r := &running{lab: synth.New(shape, 1, start), commander: &fakeCommander{}, now: start}
	r.lab.Tap(&telemetry.Tap{Limit: 1000})
	r.Model = shown(t, Options{Commander: r.commander, Now: func() time.Time { return r.now }, Still: true,
		Heard:   func(telemetry.Snapshot) error { r.heard++; return nil },
		Session: &Session{Project: shape.Lab, Logs: silentLogs{}}}, 120, 36, nil)
	r.pass(4)
	r.Frame()
	return r
}

// pass lets Snapshots arrive, each with a log line.
func (r *running) pass(n int) {
	for range n {
		s := r.lab.Next()
		r.now = s.Time
		r.take([]pane.LogLine{{Node: "client", Text: fmt.Sprintf("line %d.", r.heard)}})
		r.take(s)
	}
}

// pages returns what the pages about the lab show, without the header and the footer.
func (r *running) pages() map[string]string {
	frames := map[string]string{}
	for _, k := range []string{"1", "2", "3", "4", "5", "6", "t", "T"} {
		press(r.Model, "2 "+k)
		frames[k] = body(r.Model)
	}
	return frames
}

func TestEveryPageShowsThePastAsItWas(t *testing.T) {
	r := newRunning(t, synth.ShardedRedis())
	r.pass(20)
	id := r.lab.Kill("redis-2")
	r.pass(1)
	press(r.Model, "space")
	then := r.pages()
	require.Contains(t, then["1"], "✗ redis-2")
	press(r.Model, "space")
	r.pass(10)
	r.lab.Heal(id)
	r.pass(30)
	press(r.Model, "space")
	now := r.pages()

	press(r.Model, "space { {")
	require.Contains(t, r.plain(), "PAST 12:00:12.5, 20s ago")
	require.Regexp(t, `space live .*\{ \} fault`, r.plain())
	for page, frame := range r.pages() {
		require.Equal(t, then[page], frame, "page %s", page)
		require.NotEqual(t, now[page], frame, "page %s", page)
	}
	for _, step := range [][2]string{{"(", "12:00:12.0"}, {"b", "12:00:02.0"}, {"{", "no fault begins or ends before"}, {"w )", "12:00:12.5"},
		{"}", "12:00:18.0"}, {"w w w", "12:00:32.5"}} {
		press(r.Model, step[0])
		require.Contains(t, r.plain(), step[1], step[0])
	}
	require.Equal(t, now, r.pages())
	press(r.Model, "space")
	require.Contains(t, r.plain(), "● live")
}

func TestThePastChangesNothing(t *testing.T) {
	r := newRunning(t, synth.ShardedRedis())
	press(r.Model, "right right right (")
	for _, k := range []string{"x", "p", "f", "u", "U", ">", "<", "a", "d", "s", "r"} {
		press(r.Model, k)
		require.Contains(t, r.plain(), "this is the past", k)
	}
	require.Empty(t, r.commander.ran)
	press(r.Model, ":")
	typeText(r.Model, "fault heal")
	press(r.Model, "enter")
	require.Equal(t, "fault heal", r.commander.last())
	require.Contains(t, r.plain(), "● live", "a typed command shows its effect")
}

func TestALongPauseKeepsRecordingWithinBounds(t *testing.T) {
	r := newRunning(t, synth.ShardedRedis())
	press(r.Model, "t space")
	before := body(r.Model)
	r.pass(3 * history.Keep)
	require.Equal(t, before, body(r.Model))
	require.Equal(t, 4+3*history.Keep, r.heard)
	require.Len(t, r.Model.lab.Feed.All(), 2*history.Keep)
	press(r.Model, ")")
	require.Contains(t, r.plain(), "10m00s ago", "the oldest moment that is left")
	press(r.Model, "space 6")
	require.Contains(t, r.plain(), fmt.Sprintf("line %d.", r.heard-1))
	r.pass(1)
	require.Len(t, r.Model.lab.Feed.All(), history.Keep)
}

func TestKeysMoveThroughAWholeRecording(t *testing.T) {
	snapshots := story(synth.ShardedRedis(), "redis-2", "twemproxy->redis-3")
	o := replayed(snapshots, theme.Options{})
	replay := record.Replay{Recorded: snapshots, Speed: 1, Wait: func(ctx context.Context, _ time.Duration) error {
		<-ctx.Done() // so each start plays one Snapshot
		return ctx.Err()
	}}
	o.Session.Source = Recording{Replay: replay}
	m := New(t.Context(), o)
	defer m.Close()
	m.screen.Width, m.screen.Height = 120, 36
	settle(m, m.lab.Feed.Next())
	press(m, "}")
	require.Contains(t, m.plain(), "‖ replay at 12:00:25.5", "a fault that has not been played yet")
	require.Contains(t, m.plain(), "✗ redis-2")
	press(m, "} } 5")
	require.Contains(t, m.plain(), "delay twemproxy->redis-3")
	press(m, "{")
	require.NotContains(t, m.plain(), "delay")
	press(m, "space")
	require.Contains(t, m.plain(), "replay 12:00:38")
	press(m, "( t")
	require.Contains(t, m.plain(), "‖ replay at 12:00:37.5")
}

func TestAWaterfallOfALiveLabHasItsRequestsAlsoInThePast(t *testing.T) {
	r := newRunning(t, synth.ShardedRedis())
	r.show(&Session{Project: "other", Source: port.Silent{}, Views: []format.View{
		{Title: "one request", Widget: format.WidgetWaterfall, Request: &format.ViewRequest{To: "twemproxy"}},
	}})
	r.pass(20)
	const drawn = `one request.*\n.*twemproxy.*\n.*redis-\d`
	require.Regexp(t, drawn, r.plain())
	r.pass(40)
	press(r.Model, "b b")
	require.Regexp(t, drawn, r.plain())
}

func TestKeysChangeTheSpeedOfAReplay(t *testing.T) {
	snapshots := recorded(t, "sharded-redis")
	o := replayed(snapshots, theme.Options{})
	waits := make(chan time.Duration, 1)
	wait := func(ctx context.Context, d time.Duration) error {
		select {
		case waits <- d:
		case <-ctx.Done():
		}
		<-ctx.Done()
		return ctx.Err()
	}
	o.Session.Source = Recording{Recorded: snapshots, Speed: 1, Wait: wait}
	m := New(t.Context(), o)
	defer m.Close()
	m.screen.Width, m.screen.Height = 120, 36
	m.take(snapshots[0])
	gap := <-waits
	require.Contains(t, m.plain(), "< > speed")

	for _, step := range []struct {
		key, note string
		wait      time.Duration
	}{{"<", "0.5× speed", 2 * gap}, {"<", "0.25× speed", 4 * gap}, {">", "0.5× speed", 2 * gap}} {
		m.update(tea.KeyPressMsg{Code: rune(step.key[0]), Text: step.key})
		require.Equal(t, step.wait, <-waits)
		require.Contains(t, m.plain(), step.note)
		require.False(t, m.lab.Feed.Paused())
	}
}
