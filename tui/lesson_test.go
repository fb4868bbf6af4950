package tui

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/activity"
	"github.com/ddsctl/ddsctl/lib/draw/picture"
	"github.com/ddsctl/ddsctl/lib/draw/theme"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/tui/internal/page"
	"github.com/ddsctl/ddsctl/tui/internal/synth"
	"github.com/ddsctl/ddsctl/tui/lessonport"
)

// shortLesson is a lesson with a command and a question.
type shortLesson struct{ got []string }

func (s *shortLesson) Play(ctx context.Context, page lessonport.LessonPage) (string, error) {
	page.Turn(1, 2)
	_ = page.Markdown("Kill a shard:\n\n    $ ddsctl fault inject kill redis-2\n")
	for i, prompt := range []string{"[Enter: run it, s: skip it, ?: help] ", "[your answer, h: hint, s: skip, ?: help] ", "[your answer, h: hint, s: skip, ?: help] "} {
		line, err := page.Ask(ctx, prompt)
		if err != nil {
			return "", nil // the learner stopped
		}
		s.got = append(s.got, line)
		if i == 0 {
			_, _ = fmt.Fprint(page, "redis-2 is down\nno newline")
			page.Turn(2, 2)
			_ = page.Markdown("What percentage of the requests fails?")
		}
	}
	return "", nil
}

// wait processes the changes of a lesson until it waits for the learner or has ended.
func wait(m *Model) {
	l := m.lab.Lesson()
	for l.Prompt == "" && !l.Over {
		m.update(l.Next()())
	}
}

func TestALessonIsPlayedWithWhatIsTypedAtItsPrompt(t *testing.T) {
	m, c, _ := acting(t, synth.ShardedRedis())
	plays := &shortLesson{}
	m.lab.Feed.Session.Lesson = plays
	press(m, "9")
	require.Contains(t, m.plain(), "Press enter to start")
	m.update(stroke("enter"))
	wait(m)
	require.Contains(t, m.plain(), "step 1 of 2")
	require.Contains(t, m.plain(), "$ ddsctl fault inject kill redis-2")
	require.Contains(t, m.plain(), "╭ twemproxy", "the learner sees the effect")

	press(m, "enter")
	wait(m)
	require.Contains(t, m.plain(), "What percentage of the requests fails?")
	require.NotContains(t, m.plain(), "Kill a shard", "each step has its own page")
	press(m, "B enter")
	wait(m)
	press(m, "3 3") // not the page of the nodes
	require.Contains(t, m.plain(), "What percentage of the requests fails?")
	press(m, "esc 1 5 enter")
	wait(m)
	require.Equal(t, []string{"", "B", "15"}, plays.got)
	require.Contains(t, m.plain(), "the lesson has ended")
	require.Empty(t, c.ran)
}

func TestALessonGoesOnBehindOtherPages(t *testing.T) {
	m, _, _ := acting(t, synth.ShardedRedis())
	m.lab.Feed.Session.Lesson = &shortLesson{}
	press(m, "9")
	m.update(stroke("enter"))
	wait(m)
	press(m, "esc 3 9")
	require.Contains(t, m.plain(), "$ ddsctl fault inject kill redis-2", "esc and other pages leave it alone")
	m.lab.Lesson().Prompt = "" // as while a command runs
	press(m, "q enter")
	wait(m)
	require.Contains(t, m.plain(), "the lesson has ended")
}

// scripted is a lesson that a test writes as a function.
type scripted func(ctx context.Context, page lessonport.LessonScreen)

func (s scripted) Play(ctx context.Context, page lessonport.LessonPage) (string, error) {
	s(ctx, page.(lessonport.LessonScreen))
	return "", nil
}

// playing returns a dashboard that has received some Snapshots, with a lesson that waits at its first prompt.
func playing(t *testing.T, width, height int, snapshots []telemetry.Snapshot, lesson scripted) *Model {
	m := shown(t, replayed(snapshots, theme.Options{}), width, height, snapshots)
	m.services.Lessons.Course = lesson
	m.tabs.Open(page.Learn)
	m.services.Lessons.Play(nil)
	wait(m)
	m.Frame()
	return m
}

func TestQClosesATextAtOnceButWaitsForEnterInALesson(t *testing.T) {
	m := playing(t, 80, 24, recorded(t, "sharded-redis"), func(ctx context.Context, page lessonport.LessonScreen) {
		_ = page.Markdown(strings.Repeat("A long text.\n\n", 40))
		page.(interface{ Read(context.Context) }).Read(ctx)
		_, _ = page.Ask(ctx, "[your answer] ")
	})

	press(m, "q")
	wait(m)
	require.Equal(t, "your answer", m.lab.Lesson().Prompt)

	press(m, "q")
	require.Equal(t, "q", m.lab.Lesson().Line.Input.Value())
}

func TestTheKeysAtThePromptNeverCoverALongActivity(t *testing.T) {
	for text, hasKeys := range map[string]bool{
		"check 2 of 6: dictionary-2 restarts; measuring, 15 s left": false,
		"lab  restoring the lab":                                    true,
	} {
		m := playing(t, 80, 24, recorded(t, "sharded-redis"), func(ctx context.Context, page lessonport.LessonScreen) {
			_, _ = page.Ask(ctx, "[Enter: check] ")
			page.Progress().(interface{ Status(activity.Activity) }).Status(activity.Activity{Text: text})
			<-ctx.Done()
		})

		press(m, "enter")
		for m.lab.Lesson().Activity() == "" {
			m.update(m.lab.Lesson().Next()())
		}
		require.Contains(t, m.plain(), text)
		require.Equal(t, hasKeys, strings.Contains(m.plain(), "^C quit"), text)
	}
}

func TestGoldenFramesOfALesson(t *testing.T) {
	snapshots := recorded(t, "sharded-redis")
	failing := func(recent []telemetry.Snapshot) (float64, bool) {
		return 100 * recent[len(recent)-1].Traffic[0].ErrorRate(), true
	}
	for _, size := range [][2]int{{80, 24}, {120, 36}, {180, 50}} {
		m := playing(t, size[0], size[1], snapshots[:11], func(ctx context.Context, page lessonport.LessonScreen) {
			page.Place("lab 2 of 8: sharded-redis")
			page.Turn(3, 9)
			_ = page.Markdown("## 3/9  A shard dies\n\nOne of the three shards dies. What percentage of the requests fails?")
			_, _ = page.Ask(ctx, "[your answer, h: hint, s: skip, ?: help] ")
			page.Predict(lessonport.Prediction{Answer: 20, Unit: "%", Value: failing})
			done := page.Measure()
			_, _ = page.Ask(ctx, "[measuring] ")
			done()
			_, _ = fmt.Fprintln(page, "✗  A shard dies")
			_, _ = page.Ask(ctx, "[your answer, h: hint, s: skip, ?: help] ")
			page.Predict(lessonport.Prediction{Answer: 40, Unit: "%", Value: failing}) // graded by the same measurement
			_, _ = page.Ask(ctx, "[your answer, h: hint, s: skip, ?: help] ")
			page.Turn(4, 9)
			_, _ = page.Ask(ctx, "[Enter: continue] ")
		})
		frame := func(name string) {
			name = fmt.Sprintf("lesson-%s-%dx%d", name, size[0], size[1])
			if size[0] == 80 { // the footer has the prompt
				goldenText(t, name, m.plain())
			} else {
				golden(t, name, m.plain())
			}
			if dir := os.Getenv("DDSCTL_LOOK"); dir != "" {
				f, err := os.Create(filepath.Join(dir, name+".png"))
				require.NoError(t, err)
				require.NoError(t, picture.PNG(f, m.Frame(), m.screen.Look.Theme))
				require.NoError(t, f.Close())
			}
		}
		typeText(m, "20 %")
		frame("question")
		press(m, "enter")
		wait(m)
		for _, s := range snapshots[11:20] {
			m.take(s)
		}
		press(m, "enter")
		wait(m)
		for _, s := range snapshots[20:30] { // the chart has ended
			m.take(s)
		}
		frame("measured")
		press(m, "4 0 enter")
		wait(m)
		require.Contains(t, m.plain(), "you: 40 %")
		require.Contains(t, m.plain(), "kill redis-2", "the chart stays")
		press(m, "s enter")
		wait(m)
		require.NotContains(t, m.plain(), "you: ", "the chart ends with its step")
	}
}

func TestTablesAndCommandsFitThePageAndProgressStaysOffIt(t *testing.T) {
	m := playing(t, 80, 40, recorded(t, "sharded-redis"), func(ctx context.Context, page lessonport.LessonScreen) {
		_ = page.Markdown("    $ ddsctl fault inject delay model-serving 'queue->model-1' --delay 1s --for 20s --jitter 100ms")
		_, _ = fmt.Fprintln(page.Progress(), "✓ model-1  recreated")
		_, _ = fmt.Fprint(page, "the figures:\n"+
			"NODE      ROLE      HEALTH   CPU      MEMORY    STATISTICS\n"+
			"queue               ready    1.2 %    10.1 MB   waiting 12\n"+
			"model-1   replica   ready    12.0 %   31.5 MB   correct percent 97.5  files 4.17  batch size 7.5\n\n"+
			"NODE       KIND    ROLE       HEALTH   CPU      MEMORY    IN         OUT        STATISTICS\n"+
			"database   mysql   database   ready    12.0 %   31.5 MB   12.1kB/s   13.4kB/s   ops 7.82  mean request 53ms\n")
		_, _ = page.Ask(ctx, "[Enter: continue] ")
	})
	require.Regexp(t, `--for *\n +20s --jitter 100ms`, m.plain())
	require.Regexp(t, `\n model-1  replica  ready   12.0 %  31.5 MB  correct percent 97.5  files 4.17 *\n {44}batch size 7.5`, m.plain())
	require.Regexp(t, `13.4kB/s *\n {5}ops 7.82  mean request 53ms`, m.plain(), "a column without room moves below its row")
	require.NotContains(t, m.plain(), "recreated")
}

func TestCtrlCStopsACommandOfTheLearnerBeforeItQuits(t *testing.T) {
	stopped := false
	m := playing(t, 80, 24, recorded(t, "sharded-redis"), func(ctx context.Context, page lessonport.LessonScreen) {
		page.Interruptible(func() { stopped = true })
		_, _ = page.Ask(ctx, "[running] ")
	})
	ctrlC := tea.KeyPressMsg{Code: 'c', Mod: tea.ModCtrl}
	m.update(ctrlC)
	require.True(t, stopped)
	require.False(t, m.quitting)
	m.update(ctrlC)
	require.True(t, m.quitting)
}
