package tui

import (
	"regexp"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
)

func TestEachFaultOfTheMenuIsDescribedInASmallTerminal(t *testing.T) {
	m, _, _ := acting(t, synth.ShardedRedis())
	m.lab.Feed.Session.Named = true
	press(m, "right right right f")
	m.screen.Width, m.screen.Height = 80, 24
	var seen []string
	for _, a := range m.lab.Actions.Lines().Faults("redis-2", m.lab.Feed.Snapshot.Links) {
		spec, _ := fault.Parse(a.Args[2:])
		label, _, _ := strings.Cut(a.Title, " --")
		about := fault.DescribeKind(spec.Kind, a.Args[len(a.Args)-1], spec.Params)
		require.NotEmpty(t, about, "add %s to runtime/fault/faultword.go", a.Title)
		require.NotEmpty(t, fault.Synonyms(spec.Kind), "add synonyms of %s to runtime/fault/faultword.go", a.Title)
		if strings.Contains(m.plain(), "more of this kind") {
			press(m, "right")
		}
		text := label + " " + about
		require.Contains(t, strings.Join(strings.Fields(m.plain()), " "), "▸ "+text)
		require.NotContains(t, seen, text)
		seen = append(seen, text)
		press(m, "down")
	}
	require.Contains(t, seen, "io redis-2 fail each write of a file with an error")
	require.Contains(t, seen, "stress redis-2 keep its processors busy with 2 threads")
}

func TestTheMenuStartsWithOneRowForEachKindOnTheBusiestLink(t *testing.T) {
	m, c, _ := acting(t, synth.ShardedRedis())
	s := &m.lab.Feed.Snapshot
	s.Links = append([]telemetry.Link{{From: "admin", To: "redis-2", Declared: true}}, s.Links...)
	press(m, "right right right f")
	for _, kind := range fault.Kinds() {
		require.Len(t, regexp.MustCompile(`[│┃][ ▸] `+kind.Help().Name+` [rt]`).FindAllString(m.plain(), -1), 1, kind)
	}
	require.NotContains(t, m.plain(), "admin->")

	typeText(m, "slow")
	require.Contains(t, m.plain(), "delay admin->redis-2")
	press(m, "enter")
	require.Equal(t, "fault inject delay twemproxy->redis-2 --delay 100ms", c.last())
}

func TestFaultsAreFoundByEverydayWords(t *testing.T) {
	for words, want := range map[string]string{
		"slow":      "delay twemproxy->redis-2 --delay 100ms",
		"Latency":   "delay twemproxy->redis-2 --delay 100ms",
		"slow disk": "io redis-2 --delay 20ms",
		"partition": "partition redis-2 twemproxy",
		"crash":     "kill redis-2",
		"hang":      "pause redis-2",
		"stop":      "stop redis-2",
		"cut":       "cut twemproxy->redis-2",
	} {
		m, c, _ := acting(t, synth.ShardedRedis())
		press(m, "right right right f")
		typeText(m, words)
		press(m, "enter")
		require.Equal(t, "fault inject "+want, c.last(), words)
	}
}

// click clicks on the first place where the screen shows a text.
func click(t *testing.T, m *Model, text string) {
	t.Helper()
	before, _, found := strings.Cut(m.plain(), text)
	require.True(t, found, text)
	lines := strings.Split(before, "\n")
	y := len(lines) - 1
	settle(m, m.update(tea.MouseClickMsg{X: cell.Width(lines[y]), Y: y, Button: tea.MouseLeft}))
}

func TestClicksGoToTheMenuAndNotToThePageBehindIt(t *testing.T) {
	m, c, _ := acting(t, synth.ShardedRedis())
	press(m, "right right right f")
	click(t, m, "faults for")
	click(t, m, "crash it")
	click(t, m, "freeze it")
	require.Contains(t, m.plain(), "$ ddsctl fault inject pause redis-2")
	require.Empty(t, c.ran)
	click(t, m, "freeze it")
	require.Equal(t, "fault inject pause redis-2", c.last())

	press(m, "f")
	click(t, m, "5events")
	require.NotContains(t, m.plain(), "faults for")
	require.Equal(t, "overview", m.tabs.Name())
	require.Equal(t, "redis-2", m.lab.Graph.Selected())
}
