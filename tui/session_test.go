package tui

import (
	"context"
	"errors"
	"fmt"
	"image/color"
	"image/gif"
	"image/png"
	"io"
	"iter"
	"os"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/draw/theme"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// flaky repeatedly returns some Snapshots followed by an error.
type flaky struct {
	OnlySnapshots
	lab  *synth.Lab
	left int
}

func (f *flaky) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		if f.left > 0 {
			f.left--
			yield(telemetry.Snapshot{}, errors.New("cannot connect to the container engine"))
			return
		}
		if yield(f.lab.Next(), nil) {
			<-ctx.Done()
		}
	}
}

func TestALostEngineIsSaidAndReachedAgain(t *testing.T) {
	o := Options{Now: time.Now, Still: true, Session: &Session{Project: "sharded-redis",
		Source: &flaky{lab: synth.New(synth.ShardedRedis(), 1, start), left: 1}}}
	ctx, cancel := context.WithCancel(context.Background())
	m := New(ctx, o)
	defer m.Close()
	defer cancel()
	m.screen.Width, m.screen.Height = 100, 30
	m.update(m.lab.Feed.Next()())
	frame := m.plain()
	require.Contains(t, frame, "connection lost, retrying")
	require.Contains(t, frame, "cannot connect to the container engine")
	m.update(m.lab.Feed.Next()())
	require.Contains(t, m.plain(), "live")
	require.Contains(t, m.plain(), "redis-2")
}

func TestAnEngineThatIsLostWhileTheLabIsWatchedIsSaid(t *testing.T) {
	m, _, lab := acting(t, synth.ShardedRedis())
	s := lab.Next()
	s.Sources = []telemetry.Source{{Name: telemetry.SourceEngine, State: telemetry.SourceAbsent, Text: "what is shown is from before: connection refused"}}
	m.take(s)
	require.Contains(t, m.plain(), "engine unreachable, retrying")
	require.Contains(t, m.plain(), "what is shown is from before: connection refused")
	require.NotContains(t, m.plain(), "live")
	m.take(lab.Next())
	require.NotContains(t, m.plain(), "engine unreachable")
	require.Contains(t, m.plain(), "live")
}

func TestALabThatIsTakenDownIsSaidToBe(t *testing.T) {
	m, _, lab := acting(t, synth.ShardedRedis())
	for _, n := range m.lab.Feed.Memory.Names() {
		lab.Vanish(n)
	}
	m.take(lab.Next())
	require.Contains(t, m.plain(), "lab stopped")
}

// house is a Home with a catalogue of two labs, one of which can be started.
type house struct {
	lab     *synth.Lab
	running bool
}

func (h *house) Entries(context.Context) ([]Entry, error) {
	entry := Entry{Slug: "sharded-redis", Title: "Sharded Redis", Chapter: 3, Pattern: "ambassador", Summary: "twemproxy in front of three shards"}
	if h.running {
		entry.Running = []string{"sharded-redis"}
	}
	return []Entry{{Slug: "leaf-count", Title: "Leaves", Chapter: 7, Pattern: "scatter/gather"}, entry}, nil
}

func (h *house) Open(_ context.Context, project string) (*Session, error) {
	return &Session{Project: project, Lab: project, Source: &flaky{lab: h.lab}}, nil
}

func TestThePickerStartsALabAndShowsIt(t *testing.T) {
	h := &house{lab: synth.New(synth.ShardedRedis(), 1, start)}
	c := &fakeCommander{do: func(args []string, out io.Writer) error {
		h.running = true
		_, err := fmt.Fprintf(out, "started %s\n", args[2])
		return err
	}}
	ctx, cancel := context.WithCancel(context.Background())
	m := New(ctx, Options{Home: h, Commander: c, Now: time.Now, Still: true})
	defer m.Close()
	defer cancel()
	m.screen.Width, m.screen.Height = 120, 40
	settle(m, m.picker.Load())
	frame := m.plain()
	require.Less(t, strings.Index(frame, "CHAPTER 3"), strings.Index(frame, "CHAPTER 7"))
	require.Contains(t, frame, "twemproxy in front of three shards")
	require.Contains(t, frame, "$ ddsctl lab up sharded-redis")
	press(m, "enter")
	require.Equal(t, "lab up sharded-redis", c.last())
	require.False(t, m.picking)
	require.Contains(t, m.plain(), "redis-3")
	press(m, "L")
	require.Contains(t, m.plain(), "RUNNING")
}

// street is a Home with two running labs.
type street struct{}

func (street) Entries(context.Context) ([]Entry, error) {
	return []Entry{{Slug: "leaf-count", Chapter: 7}, {Slug: "one", Running: []string{"one"}}, {Slug: "two", Running: []string{"two"}}}, nil
}

func (street) Open(_ context.Context, project string) (*Session, error) {
	return &Session{Project: project, Source: &flaky{lab: synth.New(synth.ShardedRedis(), 1, start)}}, nil
}

func TestSwitchingBetweenTwoLabsTakesTwoKeys(t *testing.T) {
	ctx, cancel := context.WithCancel(context.Background())
	now := start
	m := New(ctx, Options{Home: street{}, Now: func() time.Time { return now }, Still: true, Choose: "leaf-count"})
	defer m.Close()
	defer cancel()
	m.screen.Width, m.screen.Height = 120, 40
	settle(m, m.picker.Load())
	require.Contains(t, m.plain(), "$ ddsctl lab up leaf-count", "the lab that was asked for is selected")
	open := func(keys, project string) {
		t.Helper()
		press(m, keys)
		require.Equal(t, project, m.lab.Project())
	}
	open("home enter", "one")
	open("L enter", "two")
	open("L enter", "one")
	m.lab.Feed.Report("error", "redis-2 exited")
	now = now.Add(time.Minute)
	open("L esc", "one")
	press(m, "5")
	require.Regexp(t, `(?s)redis-2 exited.*not watched for 1m`, m.plain(), "what happened before is still there")
}

func TestSeveralRunningLabsAreNamedInCommands(t *testing.T) {
	m, c, _ := acting(t, synth.ShardedRedis())
	m.lab.Feed.Session.Named = true
	press(m, "right right right x")
	require.Equal(t, "fault inject kill sharded-redis redis-2", c.last())
}

func TestThemesChangeWhileItRuns(t *testing.T) {
	m, _, _ := acting(t, synth.ShardedRedis())
	m.screen.Look = screen.NewLook(theme.Options{}, true)
	m.update(tea.BackgroundColorMsg{Color: color.White})
	require.Equal(t, "light", m.screen.Look.Theme.Name)
	press(m, ":")
	typeText(m, "theme none")
	press(m, "enter")
	require.Equal(t, "none", m.screen.Look.Theme.Name)
}

func TestAQuestionIsAnsweredInThePalette(t *testing.T) {
	m, c, _ := acting(t, synth.ShardedRedis())
	m.lab.Feed.Session.Study = study(func() []pane.Exercise {
		return []pane.Exercise{{ID: "lost-keys", Title: "How many keys", Question: true, State: "open"}}
	})
	settle(m, m.lab.Restudy())
	press(m, "8 enter")
	typeText(m, "33")
	press(m, "enter")
	require.Equal(t, "exercise answer lost-keys 33", c.last())
}

func TestTenThousandEventsAtOnceLeaveTheLastOnesToRead(t *testing.T) {
	snapshots := recorded(t, "sharded-redis")
	m := shown(t, replayed(snapshots, theme.Options{}), 120, 40, snapshots)
	storm := snapshots[len(snapshots)-1]
	storm.Events = nil
	for i := range 10_000 {
		storm.Events = append(storm.Events, telemetry.Event{Time: storm.Time, Node: "redis-1", Text: fmt.Sprintf("event %d of a storm", i)})
	}
	m.take(storm)
	press(m, "5")
	require.Contains(t, m.plain(), "event 9999 of a storm")
	require.Len(t, m.lab.Feed.Events, 500)
	require.NotContains(t, m.plain(), "event 9000 of")
}

func TestAKeySavesThePicture(t *testing.T) {
	t.Chdir(t.TempDir())
	m, _, _ := acting(t, synth.ShardedRedis())
	m.lab.Feed.Session.Project = "../odd name"
	press(m, "4 P")
	const path = "ddsctl----odd-name-20260102-120000.png"
	require.Contains(t, m.plain(), "saved "+path)
	file, err := os.Open(path)
	require.NoError(t, err)
	defer func() { _ = file.Close() }()
	_, err = png.Decode(file)
	require.NoError(t, err)
	press(m, "P")
	second := strings.Replace(path, ".png", "-2.png", 1)
	require.Contains(t, m.plain(), "saved "+second, "an existing file is kept")
	require.FileExists(t, second)
	press(m, "V")
	text, err := os.ReadFile(strings.Replace(path, ".png", ".svg", 1))
	require.NoError(t, err)
	require.Contains(t, string(text), "twemproxy")
}

func TestAKeySavesTheLastSecondsAsAnAnimation(t *testing.T) {
	t.Chdir(t.TempDir())
	m, _, lab := acting(t, synth.ShardedRedis())
	m.screen.Width, m.screen.Height = 60, 20
	for range 5 {
		m.take(lab.Next())
	}
	press(m, "3 A")
	require.Contains(t, m.plain(), "saved ddsctl-sharded-redis-20260102-120000.gif")
	file, err := os.Open("ddsctl-sharded-redis-20260102-120000.gif")
	require.NoError(t, err)
	defer func() { _ = file.Close() }()
	film, err := gif.DecodeAll(file)
	require.NoError(t, err)
	require.Len(t, film.Image, 7)
}

func TestAWideTerminalShowsTheGuideBesideTheTopology(t *testing.T) {
	m, c, _ := acting(t, synth.ShardedRedis())
	m.lab.Feed.Session.Guide = "# Sharded Redis\n\nKill a shard and watch the errors.\n"
	press(m, "right right right 7")
	require.NotContains(t, m.plain(), "twemproxy")
	press(m, "x")
	require.Empty(t, c.ran, "no node is visible")
	m.screen.Width, m.screen.Height = 170, 50
	require.Contains(t, m.plain(), "Kill a shard and watch the errors.")
	require.Regexp(t, `redis-2.*`, m.plain())
	press(m, "x")
	require.Equal(t, "fault inject kill redis-2", c.last())
}

func TestTheWholeQuestionIsShown(t *testing.T) {
	m, _, _ := acting(t, synth.ShardedRedis())
	long := "# Lost\n\n" + strings.Repeat("What percentage of the requests fails? ", 200) + "\n\nThe end, in %\n"
	m.lab.Study.Exercises = []pane.Exercise{{ID: "kill", Title: "Kill a shard", Text: "# Kill\n\nKill any shard."},
		{ID: "lost", Title: "Lost requests", Question: true, Text: long}}
	press(m, "8")
	require.Contains(t, m.plain(), "Kill any shard.")
	press(m, "down")
	require.Contains(t, m.plain(), "What percentage of the requests fails?")
	press(m, "pgdown pgdown pgdown pgdown pgdown pgdown pgdown pgdown")
	require.Contains(t, m.plain(), "The end, in %")
	press(m, "enter")
	require.Contains(t, m.plain(), "exercise answer lost")
	require.Contains(t, m.plain(), "What percentage", "the question stays visible")
}

type study func() []pane.Exercise

func (s study) Exercises(context.Context) ([]pane.Exercise, error) { return s(), nil }
func (s study) Scenarios(context.Context) ([]string, error)        { return nil, nil }

func TestANewDashboardShowsWhatTheLastOneSaw(t *testing.T) {
	_, _, lab := acting(t, synth.ShardedRedis())
	var past []telemetry.Snapshot
	for range 20 {
		past = append(past, lab.Next())
	}
	past[10].Events = []telemetry.Event{{Time: past[10].Time, Severity: "warning", Kind: "container", Node: "redis-2", Text: "redis-2 exited with code 137"}}
	now := past[19].Time.Add(time.Minute)
	m := New(t.Context(), Options{Session: &Session{Project: "sharded-redis", Source: pastSource{}, Past: past},
		Now: func() time.Time { return now }})
	defer m.Close()
	require.Empty(t, m.lab.Feed.Memory.Names(), "the present is not known yet")
	current := past[19]
	current.Time = now
	m.take(current)
	require.Len(t, m.lab.Feed.History.Times, 22, "with a gap")
	text := fmt.Sprint(m.lab.Feed.Events)
	require.Contains(t, text, "redis-2 exited with code 137")
	require.Contains(t, text, "not watched for 1m")
}

func TestANodeWithoutAShellIsMarked(t *testing.T) {
	m, _, lab := acting(t, synth.ShardedRedis())
	m.lab.Feed.Session.HasShell = func(_ context.Context, id string) (bool, error) {
		if strings.Contains(id, "twemproxy") {
			return false, nil
		}
		return true, nil
	}
	s := lab.Next()
	for i := range s.Nodes {
		s.Nodes[i].ID = "id-" + s.Nodes[i].Name
	}
	settle(m, m.take(s))
	press(m, "3")
	for range s.Nodes {
		node := m.tabs.Marked().Node
		without := node == "twemproxy"
		require.Equal(t, !without, m.lab.HasShell(node), node)
		require.Equal(t, without, !strings.Contains(m.plain(), "s shell"), node)
		press(m, "enter")
		require.Equal(t, without, strings.Contains(m.plain(), "no shell"), node)
		press(m, "esc down")
	}
	require.Nil(t, m.take(s), "each container is examined once")
}
