package course

import (
	"testing"

	"github.com/adrg/xdg"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/lessonrun"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

func TestThePathLeadsToTheNextLabAndSaysWhereTheLearnerIs(t *testing.T) {
	lab := func(slug string, short bool, done, steps int) stop {
		entry := labs.Entry{Slug: slug, Title: "About " + slug, ShortPath: short}
		return stop{Entry: entry, done: done, steps: steps, ended: steps > 0 && done == steps}
	}
	p := path{route: shortPath, all: []stop{lab("a", true, 5, 5), lab("b", false, 0, 0), lab("c", true, 0, 0),
		lab("d", false, 1, 4), lab("e", true, 2, 9)}}
	require.Equal(t, "e", p.next(), "the lab that the learner has begun")
	require.Equal(t, "c", p.after("e").next(), "a lab that was left out")
	require.Equal(t, "lab 2 of 3: c", p.place("c"))
	require.Equal(t, "b", p.place("b"))
	require.Equal(t, "\nYou have finished 1 of the 3 labs of **the short path**.\n\n"+
		"1. a *(finished)*: About a\n2. c: About c\n3. **next: e** *(2 of 9 steps)*: About e\n", p.overview())

	p.route = wholeBook
	require.Equal(t, "d", p.next())
	require.Equal(t, "b", p.after("d").after("e").next())
	require.Equal(t, "lab 3 of 5: c", p.place("c"))

	p.all = []stop{lab("a", true, 0, 0), lab("c", true, 1, 9)}
	require.Equal(t, "c", p.place("c"), "the learner's first lab")
	p.all = []stop{lab("a", true, 1, 5), lab("c", true, 0, 0)}
	require.Equal(t, "lab 1 of 2: a", p.place("a"))
}

func TestTheLessonAndTheMapNameTheSameNextLab(t *testing.T) {
	t.Cleanup(xdg.Reload)
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	xdg.Reload()
	store := progress.New("", nil)
	take := func(slug string) *courseMap {
		lab, steps, err := lessonrun.Open(t.Context(), slug, false)
		require.NoError(t, err)
		for _, s := range steps {
			if s.Exercise == nil || s.Exercise.Edit == nil { // the learner leaves these tasks for later
				require.NoError(t, lessonrun.NewBookmark(store, lab.Slug, steps).Finish(s))
			}
		}

		m, err := loadMap(t.Context(), store)
		require.NoError(t, err)
		return m
	}

	m := take("retry-storm") // out of turn
	for _, next := range []string{"sharded-redis", "https-sidecar", "replicated-service", "caching-layer", "hot-shard",
		"doc-search", "faas-2fa", "etcd-locks", "reduce-count"} {
		require.Equal(t, "The next lab is `"+next+"`.", Onward(m.next()))
		require.Contains(t, m.overview(), "**next: "+next+"**")
		require.Contains(t, m.markdown(""), "**next: "+next+"**")
		m = take(next)
	}

	require.Contains(t, Onward(m.next()), "final project")
	require.Contains(t, m.markdown(""), "Enter looks back")
	chosen, _ := m.enter("")
	require.Equal(t, endPath, chosen.activity)
}

func TestALearnerWhoFinishedThePathBeforeItHadACacheKeepsEveryLesson(t *testing.T) {
	t.Cleanup(xdg.Reload)
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	xdg.Reload()
	store := progress.New("", nil)
	for _, slug := range []string{"sharded-redis", "https-sidecar", "replicated-service", "hot-shard", "doc-search",
		"faas-2fa", "etcd-locks", "reduce-count", "retry-storm"} {
		_, steps, err := lessonrun.Open(t.Context(), slug, false)
		require.NoError(t, err)
		for _, s := range steps {
			require.NoError(t, lessonrun.NewBookmark(store, slug, steps).Finish(s))
		}
	}

	m, err := loadMap(t.Context(), store)
	require.NoError(t, err)
	require.Contains(t, m.markdown(""), "9 of the 10 labs of **the short path**")
	require.Equal(t, "caching-layer", m.next())

	chosen, _ := m.enter("11")
	require.NotZero(t, chosen, "the final project is still open")
}

func TestALearnerWhoStopsIsToldWhetherTheLessonIsFinished(t *testing.T) {
	lab, err := labs.Open(t.Context(), "topz", labs.Options{})
	require.NoError(t, err)
	c, steps := &navigator{store: progress.New(t.TempDir(), nil)}, lessonrun.StepsOf(lab)
	for _, step := range steps {
		require.Contains(t, c.stopped(lab, steps), "`ddsctl learn topz` continues here")
		require.NoError(t, lessonrun.NewBookmark(c.store, lab.Slug, steps).Finish(step))
	}
	require.Contains(t, c.stopped(lab, steps), "You have finished this lesson")
}
