package tui

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
)

func TestTheViewAndTheKeysStayWhenANodeIsKilledInASmallTerminal(t *testing.T) {
	m, _ := viewing(t, shardViews, 80, 24)
	m.services.Queue.Commander = &fakeCommander{}
	m.Frame()

	click(t, m, "redis-2")
	press(m, "x")
	assert.Regexp(t, `(?s)who works.*redis-1 \d+ %.*✓ ddsctl fault inject kill redis-2.*x kill.*u undo`, m.plain())
}

func TestOtherLinksKeepMovingWhileANodeIsSelected(t *testing.T) {
	m, _, _ := acting(t, synth.ShardedRedis())
	m.screen.Still = false
	clientsLine := regexp.MustCompile(`[━•]+ 500/s [━•]+`)
	dots := strings.Count(clientsLine.FindString(m.plain()), "•")

	click(t, m, "redis-2")
	assert.Positive(t, dots)
	assert.Equal(t, dots, strings.Count(clientsLine.FindString(m.plain()), "•"))
}

func TestFoldingNeedsNoSelectionAndSaysIfThereIsNothingToFold(t *testing.T) {
	m, _, _ := acting(t, synth.ShardedRedis())
	m.Frame()
	press(m, "z")
	assert.Contains(t, m.plain(), "×3")
	press(m, "z")
	assert.NotContains(t, m.plain(), "×3")

	click(t, m, "twemproxy")
	press(m, "z")
	assert.Contains(t, m.plain(), "twemproxy has no replicas to fold")
}

func TestAClickInASharedBoxSelectsTheNodeThatWasClicked(t *testing.T) {
	m, c, _ := acting(t, synth.ShardedRedis())
	click(t, m, "redis-1")
	press(m, "z")
	assert.Contains(t, m.plain(), "×3")

	click(t, m, "redis-3")
	press(m, "x")
	assert.Equal(t, "fault inject kill redis-3", c.last())
}

func TestASelectedNodeHasTheFiguresOfTheWorkloadsThatReachIt(t *testing.T) {
	m, _, lab := acting(t, synth.ShardedRedis())
	s := lab.Next()
	failing := telemetry.Traffic{Workload: "direct", Client: "client", Target: "redis://redis-1:6379", Achieved: 5}
	s.Traffic = append([]telemetry.Traffic{failing}, s.Traffic...)
	m.take(s)

	click(t, m, "redis-1")
	press(m, "enter")
	assert.Regexp(t, `used by .*direct: 100 % errors`, m.plain())
	press(m, "esc")
	m.Frame()
	click(t, m, "redis-2")
	press(m, "enter")
	assert.Regexp(t, `used by twemproxy ← client  kv: p99 \S+ +│`, m.plain())
}
