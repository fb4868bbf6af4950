package lecture

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/internal/learn/labenv/fakelab"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

// startableEngine is unreachable until it has been started.
type startableEngine struct {
	labenv.Runner
	started bool
}

func (e *startableEngine) WithBareNodes(
	ctx context.Context, r workspace.Request, nodes []string, use func(check.Nodes),
) error {
	if !e.started {
		return engine.ErrUnreachable
	}
	return e.Runner.WithBareNodes(ctx, r, nodes, use)
}

func TestATaskCanBeTriedBesideItsRecordingForNoPoints(t *testing.T) {
	t.Chdir(t.TempDir())
	f := fakelab.New(t)
	synctest.Test(t, func(t *testing.T) {
		r, docker := aloneIn(t, "retry-storm"), &startableEngine{Runner: f}
		r.practice = &practice{env: labenv.Env{Console: f.Env().Console, Runner: docker}}
		defer r.practice.stop()
		r.At = slices.IndexFunc(r.lecture.items, func(it *item) bool { return it.is("budget") })
		task := r.item().Exercise
		task.Checks()[0].Simulated = true
		save := func(exit int, output string) {
			f.Simulates = func(context.Context, []string) (int, string) { return exit, output }
			fakelab.Replace(t, "my-retry-storm", labs.Replacement{File: "retry.py", New: "# mine\n"})
			time.Sleep(time.Second)
			synctest.Wait()
		}

		r.shows("try it")
		r.keys("t")
		synctest.Wait()
		r.shows(`Edit.*my-retry-storm.retry\.py`, `need\s+Docker`)

		docker.started = true
		save(1, "it retries 9 times")
		r.shows("found: it retries 9 times")
		save(0, "")
		r.shows("The other checks need the live lab")
		require.Empty(t, f.ProgressIn(t, *task).Attempts)
	})
}
