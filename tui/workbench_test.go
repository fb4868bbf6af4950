package tui

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/draw/picture"
	"github.com/ddsctl/ddsctl/lib/draw/sequence"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/tui/internal/lesson"
	"github.com/ddsctl/ddsctl/tui/lessonport"
)

func TestASmallTerminalShowsTheEndOfACounterexample(t *testing.T) {
	for calls := 1; calls <= 7; calls++ {
		seen := recorded(t, "sharded-redis")[:11]
		m := playing(t, 80, 24, seen, func(ctx context.Context, lesson lessonport.LessonScreen) {
			page := lesson.(lessonport.WorkbenchScreen)
			stages := slices.Repeat([]lessonport.Stage{{Title: "passed", Verdict: expect.Holds}}, 6)
			stages[4] = lessonport.Stage{Title: "one probe at a time", Verdict: expect.Fails, Current: true}
			page.Workbench(&lessonport.Workbench{Stages: stages, Output: func() []string { return make([]string, 30) }})
			_, _ = fmt.Fprintln(page, "✗ the reason"+strings.Repeat(" fills three rows", 11))
			var d sequence.Diagram
			for i := range calls {
				d.Calls = append(d.Calls, sequence.Call{From: "tester", To: "a", Start: time.Unix(int64(i), 0),
					Request: "GET /", Response: fmt.Sprint("response-", i+1), Duration: time.Millisecond})
			}
			page.Diagram(d)
			_ = page.Markdown("The task follows.")
			_, _ = page.Ask(ctx, "Enter: run again")
		})
		for _, text := range []string{"✗ 5 one probe at a time", "✗ the reason", fmt.Sprint("response-", calls)} {
			require.Contains(t, m.plain(), text)
		}
		require.Equal(t, calls <= 4, strings.Contains(m.plain(), "redis-1"), "the lab stays while there is room")
	}
}

func TestAFailureOfAnEarlierVersionIsNotShown(t *testing.T) {
	seen := recorded(t, "sharded-redis")[:11]
	m := playing(t, 120, 36, seen, func(ctx context.Context, lesson lessonport.LessonScreen) {
		page := lesson.(lessonport.WorkbenchScreen)
		page.Workbench(&lessonport.Workbench{Stages: []lessonport.Stage{{Verdict: expect.Holds, Stale: true},
			{Verdict: expect.Fails, Stale: true}, {Verdict: expect.Fails}}})
		_, _ = page.Ask(ctx, "Enter: run again")
	})
	require.Contains(t, m.plain(), "✓ 1  · 2  ✗ 3")
}

func TestTheErrorsOfTheLastCheckAreNotShownBesideAPass(t *testing.T) {
	snapshots := recorded(t, "sharded-redis")[:11]
	passed := lessonport.Stage{Verdict: expect.Holds}
	for name, c := range map[string]struct {
		bench   lessonport.Workbench
		figures bool
	}{
		"all pass":  {lessonport.Workbench{Stages: []lessonport.Stage{passed, passed}}, false},
		"one fails": {lessonport.Workbench{Stages: []lessonport.Stage{passed, {Verdict: expect.Fails}}}, true},
		"an earlier version": {lessonport.Workbench{Stages: []lessonport.Stage{passed,
			{Verdict: expect.Holds, Stale: true}}}, true},
		"a comparison runs": {lessonport.Workbench{Stages: []lessonport.Stage{passed, passed}, Doing: "measuring"},
			true},
	} {
		m := playing(t, 120, 36, snapshots, func(ctx context.Context, lesson lessonport.LessonScreen) {
			lesson.(lessonport.WorkbenchScreen).Workbench(&c.bench)
			_, _ = lesson.Ask(ctx, "Enter: run again")
		})
		require.Contains(t, m.plain(), "redis-1", name)
		require.Equal(t, c.figures, strings.Contains(m.plain(), " succeed"), name)
		require.Equal(t, c.figures, strings.Contains(m.plain(), "/s"), name)
		require.Equal(t, !c.figures, strings.Contains(m.plain(), "no check is running"), name)
	}
}

func TestAWorkbenchDrawsTheClientOnlyOnceItHasSentSomething(t *testing.T) {
	s := telemetry.Snapshot{Nodes: []telemetry.Node{{Name: "client"}, {Name: "tester"}},
		Links:   []telemetry.Link{{From: "client", To: "tester", Declared: true}},
		Traffic: []telemetry.Traffic{{Workload: "tester", Achieved: 1}}}
	idle := lesson.WithoutIdleClient(s)
	require.Equal(t, s.Nodes[1:], idle.Nodes)
	require.Empty(t, idle.Links)

	s.Links[0].Observed = true
	require.Len(t, lesson.WithoutIdleClient(s).Nodes, 2)
}

func TestGoldenFramesOfAWorkbench(t *testing.T) {
	at := func(ms time.Duration) time.Time { return time.Unix(1_700_000_000, 0).Add(ms * time.Millisecond) }
	for _, size := range [][2]int{{80, 24}, {120, 36}, {180, 50}} {
		seen := recorded(t, "sharded-redis")[:11]
		m := playing(t, size[0], size[1], seen, func(ctx context.Context, lesson lessonport.LessonScreen) {
			page := lesson.(lessonport.WorkbenchScreen)
			page.Place("my-proxy/main.py")
			_ = page.Markdown("The text of an earlier stage.")
			page.Clear("stage 3 of 4")
			output := func() []string { return []string{"listening", "\x1b[2Jno route to redis-2"} }
			page.Workbench(&lessonport.Workbench{Output: output, Stages: []lessonport.Stage{
				{Title: "it forwards", Verdict: expect.Holds, Stale: true}, {Title: "even shares", Verdict: expect.Holds},
				{Title: "a shard dies", Verdict: expect.Fails, Current: true}, {Title: "few keys move"}}})
			_, _ = fmt.Fprintln(page, "✗ 1 of 2 requests failed")
			page.Diagram(sequence.Diagram{Marks: []sequence.Mark{{Time: at(50), Text: "kill redis-2"}}, Calls: []sequence.Call{
				{From: "tester", To: "proxy", Start: at(0), Duration: 2 * time.Millisecond, Request: "GET /a", Response: "200"},
				{From: "tester", To: "proxy", Start: at(90), Duration: 3 * time.Millisecond, Request: "GET /b", Response: "502", Failed: true}}})
			_, _ = page.Ask(ctx, "Enter: run again, q: stop")
		})
		name := fmt.Sprintf("workbench-%dx%d", size[0], size[1])
		golden(t, name, m.plain())
		_, _, footer := splitFrame(m.plain())
		require.Regexp(t, `^ Enter: run again, q: stop +↑↓ scroll`, footer)
		if dir := os.Getenv("DDSCTL_LOOK"); dir != "" {
			f, err := os.Create(filepath.Join(dir, name+".png"))
			require.NoError(t, err)
			require.NoError(t, picture.PNG(f, m.Frame(), m.screen.Look.Theme))
			require.NoError(t, f.Close())
		}
	}
}
