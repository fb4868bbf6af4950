package tui

import (
	"fmt"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/tui/internal/synth"
	"github.com/ddsctl/ddsctl/tui/pane"
)

func TestMatchesAreVisitedAmongTheirNeighbours(t *testing.T) {
	m, _, _ := acting(t, synth.ShardedRedis())
	m.lab.Feed.Session.Logs = silentLogs{}
	var lines []pane.LogLine
	for i := range 300 {
		lines = append(lines, pane.LogLine{Node: "redis-1", Text: fmt.Sprintf("line %d", i)})
	}
	lines[50].Text, lines[100].Text, lines[200].Text = "first error", "second error", "third error"
	m.take(lines)
	press(m, "6 / E R R O R enter")
	require.NotContains(t, m.plain(), "line 199")
	for _, step := range []struct{ key, marked, beside string }{
		{"n", "third", "line 199"}, {"N", "second", "line 101"}, {"N", "first", "line 49"}, {"N", "third", "line 201"}, {"n", "first", "line 51"}, {"n", "second", "line 99"},
		{"n", "third", "line 201"}} {
		press(m, step.key)
		require.Regexp(t, "▸redis-1│ "+step.marked+" error", m.plain())
		require.Contains(t, m.plain(), step.beside)
	}
	before := m.plain()
	m.take(lines[:5])
	require.Equal(t, before[:len(before)/2], m.plain()[:len(before)/2], "nothing moves")
	press(m, "G")
	require.Contains(t, m.plain(), "line 4")
}

func TestTheMarkedItemIsCopied(t *testing.T) {
	m, c, _ := acting(t, synth.ShardedRedis())
	m.lab.Feed.Session.Logs = silentLogs{}
	m.take([]pane.LogLine{{Node: "redis-1", Text: "one"}, {Node: "redis-1", Text: "two"}})
	copied := func() any { return m.update(stroke("y"))() }
	press(m, "right right right")
	require.Equal(t, tea.SetClipboard("redis-2")(), copied())
	press(m, "4 down")
	require.Equal(t, tea.SetClipboard("twemproxy->redis-1")(), copied())
	press(m, "6 up up")
	require.Equal(t, tea.SetClipboard("one")(), copied())
	press(m, "1 x 2")
	require.Equal(t, tea.SetClipboard("ddsctl "+c.last())(), copied(), "without a mark, the last command")
}

func TestListsAreSortedByAColumn(t *testing.T) {
	m, _, _ := acting(t, synth.ShardedRedis())
	press(m, "3 S")
	require.Regexp(t, `(?s)NODE▾.*client.*redis-1.*redis-2.*redis-3.*twemproxy`, m.plain())
	press(m, "S")
	press(m, "home")
	first, _ := m.lab.Data().FindNode(m.lab.Graph.Selected())
	press(m, "end")
	last, _ := m.lab.Data().FindNode(m.lab.Graph.Selected())
	require.Contains(t, m.plain(), "CPU▾")
	require.GreaterOrEqual(t, *first.CPU, *last.CPU)
	press(m, "4 S S S")
	require.Contains(t, m.plain(), "4 links by traffic")
	press(m, "home")
	require.Equal(t, "client", m.tabs.Marked().Link.From)
}

func TestTheMouseCanSelectText(t *testing.T) {
	m, _, _ := acting(t, synth.ShardedRedis())
	press(m, "M")
	require.Equal(t, tea.MouseModeNone, m.View().MouseMode)
	press(m, "M")
	require.Equal(t, tea.MouseModeCellMotion, m.View().MouseMode)
}
