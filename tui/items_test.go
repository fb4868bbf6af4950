package tui

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
	"github.com/ddsctl/ddsctl/tui/pane"
)

// withItems returns a dashboard of 80x24 on a lab that declares items.
func withItems(t *testing.T) (*Model, *fakeCommander) {
	m, c, _ := acting(t, synth.ShardedRedis())
	m.screen.Width, m.screen.Height = 80, 24
	m.lab.Feed.Session.Logs = silentLogs{}
	m.lab.Feed.Session.Items = &format.Items{Title: "videos", From: []string{"queue", "worker"},
		Send: []format.ItemSender{
			{Label: "a video", Node: "source", Run: []string{"order", "--name={name}"}},
			{Label: "a corrupt video", Node: "source", Run: []string{"order", "--corrupt", "--name={name}"}},
		}}
	return m, c
}

// logged delivers lines of the form "SECONDS NODE TEXT".
func logged(m *Model, lines ...string) {
	var batch []pane.LogLine
	for _, line := range lines {
		fields := strings.SplitN(line, " ", 3)
		after, _ := time.ParseDuration(fields[0] + "s")
		service, _, _ := strings.Cut(fields[1], "-")
		batch = append(batch,
			pane.LogLine{Node: fields[1], Service: service, Written: start.Add(after), Text: fields[2]})
	}
	settle(m, m.take(batch))
	m.Frame()
}

var twoVideos = []string{
	"0 queue item slow: enqueued",
	"0.1 queue item slow: leased: to worker-1 for 6 s",
	"2 queue item quick: enqueued",
	"2.5 queue item quick: finished: by worker-3",
	"6.1 queue item slow: expired",
	"6.2 queue item slow: leased: to worker-2 for 6 s",
	"21 worker-2 item slow: finished twice",
	"15 worker-1 item slow: finished",
}

func TestOneItemCanBeFollowed(t *testing.T) {
	m, _ := withItems(t)
	logged(m, twoVideos...)
	require.Contains(t, m.plain(), "t items")

	press(m, "t")
	require.Regexp(t, `12:00:00 +slow +… → expired → leased → finished → finished twice +21s`, m.plain())
	require.Regexp(t, `12:00:02 +quick +enqueued → finished +500ms`, m.plain())

	press(m, "up up enter")
	require.Regexp(t, `(?s)history of slow.*enqueued.*100ms +queue +leased +to worker-1 for 6 s.*expired.*`+
		`15s +worker-1 +finished .*21s +worker-2 +finished twice`, m.plain())
	require.NotContains(t, m.plain(), "worker-3")

	press(m, "esc e")
	require.Contains(t, m.plain(), "videos with trouble")
	require.Contains(t, m.plain(), "slow")
	require.NotContains(t, m.plain(), "quick")
}

func TestOnlyItemLinesOfDeclaredServicesCountAndEachOnce(t *testing.T) {
	m, _ := withItems(t)
	press(m, "t")
	logged(m, "0 source item stray: enqueued", "0 queue item without an event", "0 queue the item x: failed")
	require.Contains(t, m.plain(), "the logs name no videos")

	logged(m, twoVideos...)
	once := body(m)
	logged(m, twoVideos...)
	require.Equal(t, once, body(m))
}

func TestAMarkedItemStaysInPlaceAndIsUpdated(t *testing.T) {
	m, _ := withItems(t)
	press(m, "t")
	logged(m, "0 queue item first: enqueued")
	press(m, "up")
	logged(m, "1 queue item second: enqueued", "2 queue item first: failed", "3 queue item first: failed")
	require.Regexp(t, `▸.*first +enqueued → failed ×2`, m.plain())
	require.NotContains(t, m.plain(), "second")
}

func TestALongHistoryKeepsItsEndsAndCountsTheRest(t *testing.T) {
	m, _ := withItems(t)
	press(m, "t")
	for n := range 300 {
		logged(m, fmt.Sprintf("%d queue item poison: retried: attempt %d.", n, n+1))
	}
	press(m, "enter")
	require.Contains(t, m.plain(), "attempt 300.")
	press(m, "home")
	require.Contains(t, m.plain(), "attempt 1.")
	require.Equal(t, "(after 200 more events) attempt 221.", m.lab.Feed.Item("poison").Events[20].Explanation())
}

func TestThePastHasOnlyEarlierEvents(t *testing.T) {
	m, _ := withItems(t)
	logged(m, twoVideos...)
	press(m, "t space")
	require.Regexp(t, `slow +enqueued → leased +100ms`, m.plain())
	require.NotContains(t, m.plain(), "quick")
}

func TestANamedItemIsSentAndFollowed(t *testing.T) {
	m, c := withItems(t)
	logged(m, twoVideos...)
	send := func(name, keys string) {
		press(m, "n")
		typeText(m, name)
		press(m, keys)
	}

	press(m, "t")
	send("a; b", "enter")
	require.Contains(t, m.plain(), "letters, digits and hyphens")
	send("slow", "enter")
	require.Contains(t, m.plain(), "already an item called slow")
	require.Empty(t, c.ran)

	send("holiday", "enter down enter")
	require.Equal(t, "lab exec source order --corrupt --name=holiday", c.last())
	require.Regexp(t, `(?s)history of holiday.*no node has logged this item yet`, m.plain())
	logged(m, "30 queue item holiday: dead-lettered: after 3 attempts")
	require.Regexp(t, `dead-lettered +after 3 attempts`, m.plain())

	send("", "enter enter")
	require.Equal(t, "lab exec source order --name=mine-1", c.last())
}

func TestTheKeyForItemsAlsoLeadsToRequests(t *testing.T) {
	m, _ := withItems(t)
	press(m, "right right t t")
	require.Contains(t, m.plain(), "requests of twemproxy ")
	press(m, "t")
	require.Contains(t, m.plain(), "the logs name no videos")

	plain, _, _ := acting(t, synth.ShardedRedis())
	press(plain, "t")
	require.Contains(t, plain.plain(), "requests")
	require.NotContains(t, plain.plain(), "items")
	press(plain, "[")
	require.Equal(t, "learn", plain.tabs.Name())
}
