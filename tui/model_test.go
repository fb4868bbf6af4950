package tui

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"strings"
	"sync"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/feed"
	"github.com/ddsctl/ddsctl/tui/internal/port"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
	"github.com/ddsctl/ddsctl/tui/pane"
)

var named = map[string]rune{"up": tea.KeyUp, "down": tea.KeyDown, "left": tea.KeyLeft, "right": tea.KeyRight, "enter": tea.KeyEnter, "esc": tea.KeyEscape,
	"tab": tea.KeyTab, "pgup": tea.KeyPgUp, "pgdown": tea.KeyPgDown, "home": tea.KeyHome, "end": tea.KeyEnd, "backspace": tea.KeyBackspace, "space": tea.KeySpace}

func stroke(name string) tea.KeyPressMsg {
	if code, ok := named[name]; ok {
		k := tea.KeyPressMsg{Code: code}
		if name == "space" {
			k.Text = " "
		}
		return k
	}
	r := []rune(name)[0]
	return tea.KeyPressMsg{Code: r, Text: name}
}

// press presses keys, separated by spaces, and runs the resulting commands to completion.
func press(m *Model, keys string) {
	for k := range strings.FieldsSeq(keys) {
		settle(m, m.update(stroke(k)))
	}
}

func typeText(m *Model, text string) {
	for _, c := range text {
		name := string(c)
		if c == ' ' {
			name = "space"
		}
		settle(m, m.update(stroke(name)))
	}
}

// settle runs a command and all commands that result from it.
func settle(m *Model, cmd tea.Cmd) {
	if cmd == nil {
		return
	}
	switch msg := cmd().(type) {
	case nil:
	case tea.BatchMsg:
		for _, c := range msg {
			settle(m, c)
		}
	case tea.QuitMsg:
	case feed.Message:
		settle(m, m.take(msg.News))
	default:
		settle(m, m.update(msg))
	}
}

// fakeCommander records the commands that it is asked to run.
type fakeCommander struct {
	mu  sync.Mutex
	ran []string
	do  func(args []string, out io.Writer) error
}

func (f *fakeCommander) Run(_ context.Context, _ string, args []string, out io.Writer) error {
	f.mu.Lock()
	f.ran = append(f.ran, strings.Join(args, " "))
	f.mu.Unlock()
	if f.do != nil {
		return f.do(args, out)
	}
	return nil
}

func (*fakeCommander) Shell(context.Context, string, string, io.Writer) error {
	return errors.New("there is no shell")
}

func (f *fakeCommander) RunTyped(ctx context.Context, lab, line string, out io.Writer) error {
	return f.Shell(ctx, lab, line, out)
}

func (*fakeCommander) IsTool(string) bool          { return false }
func (*fakeCommander) NeedsTerminal([]string) bool { return true }

func (f *fakeCommander) Terminal(_ string, args []string) *exec.Cmd {
	return exec.Command("true", args...)
}

func (f *fakeCommander) Complete(_ context.Context, _ string, args []string) []string {
	if len(args) == 2 && args[0] == "scenario" {
		return []string{"run", "list"}
	}
	return nil
}

func (f *fakeCommander) last() string {
	f.mu.Lock()
	defer f.mu.Unlock()
	if len(f.ran) == 0 {
		return ""
	}
	return f.ran[len(f.ran)-1]
}

func acting(t *testing.T, shape synth.Shape) (*Model, *fakeCommander, *synth.Lab) {
	lab := synth.New(shape, 1, start)
	c := &fakeCommander{}
	now := start
	o := Options{Commander: c, Now: func() time.Time { return now }, Still: true, Session: &Session{Project: shape.Lab}}
	m := shown(t, o, 120, 40, []telemetry.Snapshot{lab.Next(), lab.Next()})
	m.Frame()
	return m, c, lab
}

func TestAKeyKillsTheSelectedShardAndSaysTheCommand(t *testing.T) {
	m, c, lab := acting(t, synth.ShardedRedis())
	press(m, "x")
	require.Empty(t, c.ran)
	require.Contains(t, m.plain(), "select a node first")
	press(m, "right right right x")
	require.Equal(t, "fault inject kill redis-2", c.last())
	require.Contains(t, m.plain(), "✓ ddsctl fault inject kill redis-2  (u undoes it)")

	lab.Kill("redis-2")
	m.take(lab.Next())
	require.Contains(t, m.plain(), "✗ redis-2")
	press(m, "u")
	require.Equal(t, "fault heal f1", c.last())
	lab.Heal("f1")
	m.take(lab.Next())
	press(m, "u")
	require.Contains(t, m.plain(), "nothing to undo")
}

func TestTrafficGoesUpAndBack(t *testing.T) {
	m, c, _ := acting(t, synth.ShardedRedis())
	press(m, ">")
	require.Equal(t, "traffic set kv --rate 625", c.last())
	press(m, "u")
	require.Equal(t, "traffic set kv --rate 500", c.last())
}

// Commands that change the lab run one after another, so that the last key decides and the bottom line shows the result.
func TestChangesHappenInTheOrderOfTheKeys(t *testing.T) {
	m, c, _ := acting(t, synth.ShardedRedis())
	first := m.update(stroke(">")) // its command runs until its result is read
	press(m, "> > >")
	said := m.plain()
	settle(m, first)
	require.Len(t, c.ran, 2, "numbers that were passed over are not set")
	require.Equal(t, "traffic set kv --rate 625", c.ran[0])
	require.Contains(t, said, c.ran[1])
	press(m, "u")
	require.Equal(t, "traffic set kv --rate 625", c.last(), "undo returns to the rate before")
}

func TestReplicasAreAddedAndDropped(t *testing.T) {
	m, c, _ := acting(t, synth.ShardedRedis())
	press(m, "right right right a")
	require.Equal(t, "lab scale redis=4", c.last())
	press(m, "u")
	require.Equal(t, "lab scale redis=3", c.last())
}

func TestEveryFaultIsInTheMenu(t *testing.T) {
	m, c, _ := acting(t, synth.ShardedRedis())
	press(m, "right right right f")
	frame := m.plain()
	require.Contains(t, frame, "kill redis-2")
	typeText(m, "delay twemproxy->redis-2 100ms")
	require.Contains(t, m.plain(), "$ ddsctl fault inject delay "+quote.Word("twemproxy->redis-2")+" --delay 100ms")
	press(m, "enter")
	require.Equal(t, "fault inject delay twemproxy->redis-2 --delay 100ms", c.last())
	require.Nil(t, m.screen.Overlay)
}

func TestThePaletteTakesAnyCommandAndOffersWhatFits(t *testing.T) {
	m, c, _ := acting(t, synth.ShardedRedis())
	c.do = func(_ []string, out io.Writer) error {
		_, err := fmt.Fprint(out, "NODE     STATE\nredis-1  ready\n")
		return err
	}
	press(m, ":")
	typeText(m, "kill redis-3")
	require.Contains(t, m.plain(), "fault inject kill redis-3")
	press(m, "up enter")
	require.Equal(t, "fault inject kill redis-3", c.last())

	press(m, ":")
	typeText(m, "lab status")
	press(m, "enter")
	require.Equal(t, "lab status", c.last())
	require.Contains(t, m.plain(), "redis-1  ready", "the output of a command is shown")
	press(m, "esc")
	require.NotContains(t, m.plain(), "redis-1  ready")

	press(m, ":")
	typeText(m, "scenario ")
	require.Contains(t, m.plain(), "scenario list", "the command line's own completion")
	press(m, "esc")
	press(m, ":")
	typeText(m, "events")
	press(m, "enter")
	require.Equal(t, "events", m.tabs.Name())
}

func TestAFailureIsSaidWithItsReason(t *testing.T) {
	m, c, _ := acting(t, synth.ShardedRedis())
	c.do = func([]string, io.Writer) error { return errors.New("no node called redis-9") }
	press(m, ":")
	typeText(m, "fault inject kill redis-9")
	press(m, "enter")
	require.Contains(t, m.plain(), "✗ ddsctl fault inject kill redis-9: no node called redis-9")
}

func TestEscGoesBackOneThingAtATime(t *testing.T) {
	m, _, _ := acting(t, synth.ShardedRedis())
	press(m, "right right enter")
	require.True(t, strings.Contains(m.plain(), "node twemproxy"))
	press(m, "/ r e enter")
	require.Equal(t, "re", m.page().Status().Filter)
	press(m, "esc")
	require.False(t, strings.Contains(m.plain(), "node twemproxy"))
	press(m, "esc")
	require.Empty(t, m.page().Status().Filter)
	press(m, "3 esc")
	require.Equal(t, "overview", m.tabs.Name())
	require.NotEmpty(t, m.lab.Graph.Selected())
	press(m, "esc")
	require.Empty(t, m.lab.Graph.Selected())
}

func TestAFrozenPictureStandsAndCatchesUp(t *testing.T) {
	m, _, lab := acting(t, synth.ShardedRedis())
	press(m, "space")
	before := body(m)
	lab.Kill("redis-1")
	m.take(lab.Next())
	require.Equal(t, before, body(m))
	require.Regexp(t, `\A sharded-redis  All .*●─+━  ‖ PAST`, m.plain(), "only the header's line shows the fault")
	press(m, "space")
	require.Contains(t, m.plain(), "✗ redis-1")
}

func TestOutOfSightFewFramesAreDrawn(t *testing.T) {
	now := start
	lab := synth.New(synth.Thirty(), 1, start)
	o := Options{Now: func() time.Time { return now }, Session: &Session{Project: "x", Source: port.Silent{}}}
	m := shown(t, o, 120, 40, nil)
	frames := func() int {
		before := m.Frames()
		for range 20 { // ten seconds
			now = now.Add(500 * time.Millisecond)
			m.take(lab.Next())
			m.View()
		}
		return m.Frames() - before
	}
	require.Equal(t, 20, frames())
	require.True(t, m.moves())
	m.update(tea.BlurMsg{})
	require.LessOrEqual(t, frames(), 11)
	require.False(t, m.moves(), "nothing moves while it is out of sight")
}

func TestNewDataIsDrawnTogetherWithTheNextStepOfTheDots(t *testing.T) {
	m, _, lab := acting(t, synth.ShardedRedis())
	m.screen.Still = false
	m.Update(tea.FocusMsg{})
	before := m.View().Content
	lab.Kill("redis-2")
	m.take(lab.Next())
	require.Equal(t, before, m.View().Content)
	m.Update(motionMsg{})
	require.NotContains(t, ansi.Strip(before), "has been dead")
	require.Contains(t, ansi.Strip(m.View().Content), "has been dead")
}

func TestAnUnchangedViewIsNotDrawnAgain(t *testing.T) {
	m, _, _ := acting(t, synth.ShardedRedis())
	m.redraw.dirty = true
	m.View()
	before := m.Frames()
	m.update(tea.MouseMotionMsg{X: 3, Y: 3})
	m.View()
	m.View()
	require.Equal(t, before, m.Frames())
}

func TestTheMouseSelectsAndScrolls(t *testing.T) {
	m, _, _ := acting(t, synth.ShardedRedis())
	click(t, m, "redis-3")
	require.Equal(t, "redis-3", m.lab.Graph.Selected())
	click(t, m, "5events")
	require.Equal(t, "events", m.tabs.Name())
	for i := range 80 {
		m.lab.Feed.Report("info", fmt.Sprint("event ", i))
	}
	require.Contains(t, m.plain(), "event 79")
	for range 10 {
		m.update(tea.MouseWheelMsg{X: 20, Y: 10, Button: tea.MouseWheelUp})
	}
	require.NotContains(t, m.plain(), "event 79")
}

func TestLogsFollowAreFilteredAndBelongToANode(t *testing.T) {
	m, _, _ := acting(t, synth.ShardedRedis())
	m.lab.Feed.Session.Logs = silentLogs{}
	m.take([]pane.LogLine{{Node: "redis-1", Text: "one"}, {Node: "redis-2", Text: "two"},
		{Node: "redis-2", Text: "three"}})
	press(m, "right right right l")
	frame := m.plain()
	require.NotContains(t, frame, "one")
	require.Contains(t, frame, "two")
	press(m, "/ t h enter")
	frame = m.plain()
	require.NotContains(t, frame, "two")
	require.Contains(t, frame, "three")
}

// A list that the user has scrolled holds still, and so does everything while the display is frozen.
func TestNothingMovesWhileSomebodyReads(t *testing.T) {
	m, _, _ := acting(t, synth.ShardedRedis())
	m.lab.Feed.Session.Logs = silentLogs{}
	log := func(from, to int) {
		for i := from; i < to; i++ {
			m.take([]pane.LogLine{{Node: "redis-1", Text: fmt.Sprintf("line %d of a log", i)},
				{Node: "redis-2", Text: "another"}})
			m.lab.Feed.Report("info", fmt.Sprint("event ", i))
		}
	}
	log(0, 2000)
	text := func() string { return strings.NewReplacer("┃", "", "│", "").Replace(m.plain()) } // without the scroll bar, which moves
	for _, keys := range []string{"6 pgup", "6 end / l i n e enter pgup pgup", "5 pgup", "1 6 esc end space"} {
		press(m, keys)
		before := text()
		log(0, 100)
		require.Equal(t, before, text(), keys)
	}
	press(m, "space")
	require.Contains(t, m.plain(), "line 99 of a log")
}

func TestLongLogLinesScrollSideways(t *testing.T) {
	m, _, _ := acting(t, synth.ShardedRedis())
	m.lab.Feed.Session.Logs = silentLogs{}
	m.take([]pane.LogLine{{Node: "redis-1", Text: strings.Repeat("far ", 40) + "the end"}})
	press(m, "6")
	require.NotContains(t, m.plain(), "the end")
	press(m, "right right right right right right")
	require.Contains(t, m.plain(), "the end")
	press(m, "left left left left left left")
	require.Contains(t, m.plain(), "│ far far")
}

func TestAFaultIsShownBeforeItsEffect(t *testing.T) {
	m, _, lab := acting(t, synth.ShardedRedis())
	lab.Kill("redis-2") // reports the container first
	s := lab.Next()
	later := s
	s.Events, later.Events = s.Events[:1], s.Events[1:]
	s.Events[0].Severity = "warning"
	m.take(s)
	m.take(later)
	press(m, "5")
	require.Regexp(t, `(?s)kill redis-2 begins.*redis-2 exited`, m.plain())
}

func TestAFilterBelongsToItsPage(t *testing.T) {
	m, _, _ := acting(t, synth.ShardedRedis())
	press(m, "5 / e r r o r enter 3")
	require.Contains(t, m.plain(), "redis-1")
	press(m, "5")
	require.Contains(t, m.plain(), "/error")
}

// A key acts on the marked item of the visible page, and on nothing else.
func TestAKeyActsOnTheMarkedItem(t *testing.T) {
	m, c, _ := acting(t, synth.ShardedRedis())
	press(m, "right right right")
	require.Equal(t, "redis-2", m.lab.Graph.Selected())
	for _, page := range []string{"2", "5", "6", "7", "8"} {
		press(m, page+" x p a d f")
		require.Empty(t, c.ran, "page %s marks no node", page)
		require.Nil(t, m.screen.Overlay)
		require.Contains(t, m.plain(), "no node is selected on this page")
	}
	press(m, "4 down x")
	require.Equal(t, "fault inject cut twemproxy->redis-1", c.last())
	press(m, "f right")
	require.Contains(t, m.plain(), "cut redis-1->twemproxy")
	require.NotContains(t, m.plain(), "kill")
}

// The mark stays on its link or node when the order of a list changes.
func TestTheMarkStaysWhenTheOrderChanges(t *testing.T) {
	m, c, lab := acting(t, synth.ShardedRedis())
	press(m, "4")
	require.Contains(t, m.plain(), "▸client")
	lab.Fault("delay", "twemproxy->redis-3", "100ms")
	lab.Kill("redis-3")
	m.take(lab.Next())
	require.Regexp(t, `(?s)twemproxy +redis-3.*▸client`, m.plain(), "the link with a fault is the first")
	press(m, "x")
	require.Equal(t, "fault inject cut client->twemproxy", c.last())
	press(m, "3 home")
	require.Equal(t, "redis-3", m.lab.Graph.Selected(), "the dead node is the first")
	lab.Heal("")
	for range 6 {
		m.take(lab.Next())
	}
	require.Equal(t, "redis-3", m.lab.Graph.Selected())
}

func TestTheOnlyReplicaIsNotRemovedByASingleKey(t *testing.T) {
	m, c, _ := acting(t, synth.ShardedRedis())
	press(m, "right right d")
	require.Empty(t, c.ran)
	press(m, "enter")
	require.Equal(t, "lab scale twemproxy=0", c.last())
}

// Esc hides a running command. Only X stops it.
func TestEscNeverStopsACommand(t *testing.T) {
	m, c, _ := acting(t, synth.ShardedRedis())
	c.do = func([]string, io.Writer) error { return nil }
	cmd := m.lab.Actions.Report(m.lab.Actions.Lines().Scenario("shard-loss", ""))
	press(m, "o")
	require.Contains(t, m.plain(), "X: stop")
	press(m, "esc")
	settle(m, cmd)
	require.NoError(t, m.services.Queue.Last.Err)
	require.True(t, m.services.Queue.Last.Done)
	require.Contains(t, m.plain(), "✓ ddsctl scenario run")
}

type silentLogs struct{}

func (silentLogs) FollowLogs(ctx context.Context, _ func(pane.LogLine)) error {
	<-ctx.Done()
	return nil
}

func TestExercisesAreCheckedAndLookedAtAgain(t *testing.T) {
	m, c, _ := acting(t, synth.ShardedRedis())
	state := "open"
	m.lab.Feed.Session.Study = study(func() []pane.Exercise {
		return []pane.Exercise{{ID: "kill", Title: "Kill a shard", State: state}}
	})
	settle(m, m.lab.Restudy())
	press(m, "c")
	require.Contains(t, m.plain(), "Kill a shard")
	c.do = func([]string, io.Writer) error { state = "passed"; return nil }
	press(m, "c")
	require.Equal(t, "exercise check kill", c.last())
	require.Nil(t, m.screen.Overlay)
	require.Contains(t, m.plain(), "✓ kill")
}
