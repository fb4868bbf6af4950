package study

import (
	"context"
	"testing"
	"time"

	"github.com/adrg/xdg"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

func TestThePathLeadsToTheNextLabAndSaysWhereTheLearnerIs(t *testing.T) {
	lab := func(slug string, short bool, done, steps int) stop {
		entry := labs.Entry{Slug: slug, Title: "About " + slug, ShortPath: short}
		return stop{Entry: entry, done: done, steps: steps, ended: steps > 0 && done == steps}
	}
	p := path{route: shortPath, all: []stop{lab("a", true, 5, 5), lab("b", false, 0, 0), lab("c", true, 0, 0), lab("d", false, 1, 4), lab("e", true, 2, 9)}}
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
		lab, steps, err := openLesson(t.Context(), slug, false)
		require.NoError(t, err)
		for _, s := range steps {
			if s.Exercise == nil || s.Exercise.Edit == nil { // the learner leaves these tasks for later
				require.NoError(t, bookmark{store, lab.Slug, steps}.Finish(s))
			}
		}

		m, err := loadMap(t.Context(), store)
		require.NoError(t, err)
		return m
	}

	m := take("retry-storm") // out of turn
	for _, next := range []string{"sharded-redis", "https-sidecar", "replicated-service", "hot-shard", "doc-search",
		"faas-2fa", "etcd-locks", "reduce-count"} {
		require.Equal(t, "The next lab is `"+next+"`.", m.onward())
		require.Contains(t, m.overview(), "**next: "+next+"**")
		require.Contains(t, m.markdown(""), "**next: "+next+"**")
		m = take(next)
	}

	require.Contains(t, m.onward(), "final project")
	require.Contains(t, m.markdown(""), "Enter looks back")
	chosen, _ := m.enter("")
	require.Equal(t, endPath, chosen.activity)
}

func TestABuildInTheBackgroundGivesWayToAMeasurement(t *testing.T) {
	started, finish, running := make(chan struct{}), make(chan struct{}), false
	a := &ahead{job: func(ctx context.Context) {
		running = true
		defer func() { running = false }()
		started <- struct{}{}
		select {
		case <-ctx.Done():
		case <-finish:
		}
	}}
	a.resume(t.Context())
	<-started
	a.pause()
	require.False(t, running)

	a.resume(t.Context())
	<-started
	close(finish)
	<-a.ended
	a.pause()
	a.resume(t.Context())
	require.Nil(t, a.cancel, "a finished build does not start again")
}

func TestTheChartOfAPredictionFollowsTheFigureInTheUnitOfTheQuestion(t *testing.T) {
	figure := figureOf(format.Measure{Value: "avg(stat:busy{node=db})", Scale: 100})
	var all []telemetry.Snapshot
	hear := func(busy float64) float64 {
		for range 10 {
			all = append(all, telemetry.Snapshot{Time: time.Unix(int64(len(all)), 0), Nodes: []telemetry.Node{{Name: "db", Stats: map[string]float64{"busy": busy}}}})
		}
		v, ok := figure(all)
		require.True(t, ok)
		return v
	}
	require.InDelta(t, 10, hear(0.1), 0.01)
	require.InDelta(t, 90, hear(0.9), 0.01)
	require.Nil(t, figureOf(format.Measure{Command: &format.Command{}}))
}
