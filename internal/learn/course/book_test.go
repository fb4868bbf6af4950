package course

import (
	"strings"
	"testing"

	"github.com/adrg/xdg"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/lessonrun"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/draw/markdown"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

// finishLessons gives the test a learner who has finished only these lessons.
func finishLessons(t *testing.T, slugs ...string) {
	t.Cleanup(xdg.Reload)
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	xdg.Reload()
	for _, slug := range slugs {
		_, steps, err := lessonrun.Open(t.Context(), slug, false)
		require.NoError(t, err)
		for _, s := range steps {
			require.NoError(t, lessonrun.NewBookmark(progress.New("", nil), slug, steps).Finish(s))
		}
	}
}

// atLastScreen enters lines after a finished lesson, and then stops. It returns the scrolling text and the farewell.
func atLastScreen(t *testing.T, slug string, o order, lines ...string) string {
	var shown strings.Builder
	typed := strings.NewReader(strings.Join(append(lines, "q\n"), "\n"))
	ws := workspace.New(workspace.Config{}, console.New(typed, &shown, &shown))
	defer ws.Close()

	lab, steps, err := lessonrun.Open(t.Context(), slug, false)
	require.NoError(t, err)
	options := lessonrun.Options{NextImages: &lessonrun.Prefetch{}}
	session, err := lessonrun.NewSession(t.Context(), ws, lab, steps, options)
	require.NoError(t, err)
	defer func() { require.NoError(t, session.Close()) }()

	n := newNavigator(ws, ws.Console)
	p, err := loadPath(t.Context(), n.store)
	require.NoError(t, err)
	n.order = o.resolved(p, slug)
	next, err := n.finish(t.Context(), session, steps)
	require.NoError(t, err)
	require.Empty(t, next)
	return strings.Join(strings.Fields(strings.ReplaceAll(shown.String()+n.farewell, "`", "")), " ")
}

func TestALessonThatWasOpenedByNameLeadsOnInItsChapter(t *testing.T) {
	finishLessons(t, "sharded-memcache")

	seen := atLastScreen(t, "sharded-memcache", namedOrder)
	assert.Contains(t, seen, "The next lab is sharding-proxy, in chapter 6.")
	assert.Regexp(t, `i: find the cause of an incident in this lab \(0 of [1-9] solved\)`, seen)
	assert.Contains(t, seen, "ddsctl learn sharding-proxy continues in the book")

	seen = atLastScreen(t, "sharded-memcache", namedOrder, "p")
	assert.Regexp(t, `p: follow the full course instead, with sharded-redis.*The next lab is sharded-redis\.`, seen)
	assert.Contains(t, seen, "ddsctl learn continues with sharded-redis")

	assert.Contains(t, atLastScreen(t, "sharded-memcache", pathOrder), "The next lab is sharded-redis.")
}

func TestTheBookGoesOnWithTheNextChapter(t *testing.T) {
	finishLessons(t, "sharding-proxy", "replicated-shards")
	seen := atLastScreen(t, "sharding-proxy", namedOrder)
	assert.Regexp(t, `The next lab is hot-shard, in chapter 6.*w: write this lab's program`, seen)

	finishLessons(t, "sharding-proxy", "replicated-shards", "hot-shard", "sharded-memcache")
	assert.Contains(t, atLastScreen(t, "hot-shard", namedOrder), "The next lab is doc-search, in chapter 7.")
}

func TestALearnerOnTheShortPathWhoNamesTheirLabStaysOnIt(t *testing.T) {
	finishLessons(t, "sharded-redis")
	assert.Regexp(t, `The next lab is https-sidecar\..*c: follow the book's chapters instead, with circuit-breaker.*`+
		`The next lab is circuit-breaker, in chapter 3`, atLastScreen(t, "sharded-redis", namedOrder, "c"))

	finishLessons(t, "hot-shard") // on the short path, but out of turn
	assert.Contains(t, atLastScreen(t, "hot-shard", namedOrder), "The next lab is sharded-memcache, in chapter 6.")
}

func TestTheLastScreenLeadsBackIntoTheLesson(t *testing.T) {
	finishLessons(t, "sharded-memcache")
	for typed, want := range map[string]string{
		"m":    `is finished.*Chapter 6.*Further reading.*The next lab is`,
		"b":    `is finished.* Why .*m: the book and more, \?: help`,
		"b,m,": `Why .*Further reading.*is finished`,
		"g,":   `1\. .*\(question, done\).*Enter: stay here.*is finished`,
		"g,1":  `Enter: stay here.* 1/\d+ `,
	} {
		seen := atLastScreen(t, "sharded-memcache", namedOrder, strings.Split(typed, ",")...)
		assert.Regexp(t, want, seen, typed)
		assert.NotContains(t, seen, "Press Enter, or type one of these", typed)
	}
}

func TestAllChoicesOfTheLastScreenAreOnItsFirstPage(t *testing.T) {
	const width, page = 78, 12 // below the lab, in a terminal of 80 by 24
	finishLessons(t)
	n := &navigator{store: progress.New("", nil), order: bookOrder}
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)

	for _, entry := range catalogue {
		lab, steps, err := lessonrun.Open(t.Context(), entry.Slug, false)
		require.NoError(t, err)
		screen, err := n.loadLastScreen(t.Context(), lab, steps)
		require.NoError(t, err)

		text := screen.markdown(true)
		choices := text[:strings.Index(text, "the book and more")]
		assert.LessOrEqual(t, len(markdown.Set(choices, width)), page, entry.Slug)
		assert.LessOrEqual(t, len(screen.prompt()), width, entry.Slug)
	}
}
