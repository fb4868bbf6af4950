package tui

import (
	"context"
	"fmt"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/tui/lessonport"
)

// numberedLines returns the lines "line 1." to "line COUNT.".
func numberedLines(count int) string {
	var b strings.Builder
	for i := range count {
		fmt.Fprintf(&b, "line %d.\n", i+1)
	}
	return b.String()
}

// reading returns a terminal of 80 by 24 at the prompt of a step. A short step follows.
func reading(t *testing.T, show func(page lessonport.LessonScreen)) *Model {
	return playing(t, 80, 24, recorded(t, "sharded-redis"), func(ctx context.Context, page lessonport.LessonScreen) {
		page.Turn(1, 2)
		show(page)
		_, _ = page.Ask(ctx, "[Enter: continue] ")
		page.Turn(2, 2)
		_, _ = page.Ask(ctx, "[Enter: continue] ")
	})
}

func TestEnterShowsEveryLineBeforeItEndsAStep(t *testing.T) {
	for lines, pages := range map[int]int{5: 1, 13: 1, 20: 1, 21: 2, 60: 4} {
		m := reading(t, func(page lessonport.LessonScreen) { _, _ = fmt.Fprint(page, numberedLines(lines)) })
		seen := m.plain()
		for range pages - 1 {
			require.Contains(t, m.plain(), "Enter: read on", lines)
			press(m, "enter")
			seen += m.plain()
		}
		for line := range strings.Lines(numberedLines(lines)) {
			assert.Contains(t, seen, strings.TrimSpace(line))
		}

		require.Regexp(t, `(?s)step 1 of 2.*Enter: continue`, m.plain())
		press(m, "enter")
		wait(m)
		assert.Regexp(t, `(?s)twemproxy.*step 2 of 2`, m.plain(), lines)
	}
}

func TestATypedLineDoesNotWaitUntilTheTextIsRead(t *testing.T) {
	m := reading(t, func(page lessonport.LessonScreen) { _, _ = fmt.Fprint(page, numberedLines(60)) })
	typeText(m, "s")
	press(m, "enter")
	wait(m)
	assert.Contains(t, m.plain(), "step 2 of 2")
}

func TestATextTakesTheRowsOfTheLabBeforeItNeedsAKey(t *testing.T) {
	for lines, covered := range map[int]bool{12: false, 13: true, 20: true} {
		m := reading(t, func(page lessonport.LessonScreen) { _, _ = fmt.Fprint(page, numberedLines(lines)) })
		assert.Regexp(t, fmt.Sprintf(`(?s)line 1\..*line %d\.`, lines), m.plain())
		assert.NotContains(t, m.plain(), "more line")
		assert.Equal(t, covered, !strings.Contains(m.plain(), "twemproxy"), m.plain())
		if covered {
			assert.Contains(t, m.plain(), "space: the lab")
			press(m, "space")
			assert.Regexp(t, `(?s)twemproxy.*line 1\.`, m.plain())
		}
	}
}

func TestALongTextSaysHowMuchFollowsAndScrolls(t *testing.T) {
	m := reading(t, func(page lessonport.LessonScreen) { _, _ = fmt.Fprint(page, numberedLines(30)) })
	require.Regexp(t, `(?s)line 1\..*line 20\..*↓ 10 more lines: space.*Enter: read on`, m.plain())
	press(m, "down")
	require.Regexp(t, `(?s)line 21\..*↓ 9 more lines`, m.plain())
	press(m, "space")
	require.Regexp(t, `(?s)line 21\..*line 30\.`, m.plain())
	press(m, "pgup")
	require.Contains(t, m.plain(), "line 1.")
	require.NotContains(t, m.plain(), "more lines", "the learner has seen all of it")
}

func TestAResultCardStaysUntilTheLearnerScrolls(t *testing.T) {
	all, found := outage(t)
	lesson := scripted(func(ctx context.Context, page lessonport.LessonScreen) {
		page.Turn(1, 1)
		page.(holdingPage).Present(lessonport.Subject{View: "up"})
		page.(holdingPage).Hold(&card.Card{Sentence: found.Text}, found)
		_, _ = fmt.Fprint(page, numberedLines(30))
		_, _ = page.Ask(ctx, "[Enter: continue] ")
	})
	session := &Session{Project: "shards", Views: shardViews, Lesson: lesson}
	m := shown(t, Options{Still: true, Session: session}, 80, 24, all)
	press(m, "9")
	m.update(stroke("enter"))
	wait(m)

	require.Regexp(t, `(?s)One shard is down.*line 1\..*more lines`, m.plain())
	press(m, "space")
	require.Regexp(t, `(?s)line 30\..*space: the result`, m.plain())
	press(m, "space")
	require.Regexp(t, `(?s)One shard is down.*space: live`, m.plain())
}

func TestAHeadingStaysWithItsText(t *testing.T) {
	for before := 12; before <= 20; before++ {
		m := reading(t, func(page lessonport.LessonScreen) {
			_, _ = fmt.Fprint(page, numberedLines(before))
			_ = page.Markdown("### Choosing a server\n\n`broker.go`:\n\n```\nfirst()\nsecond()\nthird()\nlast()\n```\n")
		})
		for range 2 {
			frame := m.plain()
			assert.Equal(t, strings.Contains(frame, "first()"), strings.Contains(frame, "Choosing a server"), frame)
			press(m, "pgdown")
		}
		assert.Contains(t, m.plain(), "last()")
	}
}

func TestTheLastLineOfACommandsOutputIsNotHidden(t *testing.T) {
	m := playing(t, 80, 24, recorded(t, "sharded-redis"), func(ctx context.Context, page lessonport.LessonScreen) {
		page.Turn(1, 1)
		_ = page.Markdown("The command shows the current owner in its last line.")
		_, _ = page.Ask(ctx, "[type commands] ")
		_, _ = fmt.Fprint(page, numberedLines(12)+"contender-3\n")
		_, _ = page.Ask(ctx, "[type commands] ")
	})
	typeText(m, "curl owners.txt")
	press(m, "enter")
	wait(m)
	require.Regexp(t, `(?s)curl owners.txt.*line 1\..*contender-3`, m.plain())
}

func TestARepeatedCommandIsWrappedAndCanBeRecalled(t *testing.T) {
	const command = `printf 'create("job/lock") = "0"\n\nput job/lock alice\n\nget job/lock\n\n' | etcdctl txn`
	m := reading(t, func(page lessonport.LessonScreen) {
		_, _ = fmt.Fprintln(page, "$ "+command+"\nSUCCESS")
		page.(interface{ Remember(string) }).Remember(command)
	})
	require.Regexp(t, `put job/lock alice.*\n {5}\S.*etcdctl txn *\n SUCCESS`, m.plain())

	m.update(tea.KeyPressMsg{Code: 'p', Mod: tea.ModCtrl})
	require.Equal(t, command, m.lab.Lesson().Line.Input.Value())
}
