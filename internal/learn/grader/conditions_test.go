package grader

import (
	"io"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/labenv/fakelab"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func TestATaskIsOnlyCheckedInTheSystemThatItIsAbout(t *testing.T) {
	spare := labs.Replacement{File: "compose.yaml", Old: "  redis-3: *shard", New: "  redis-3: *shard\n  spare: *shard"}
	eject := labs.Replacement{File: "twemproxy.yml", Old: "false", New: "true"}
	for name, c := range map[string]struct {
		edits    []labs.Replacement
		outdated []string
		prints   string
		refusal  string
	}{
		"the task's setting": {edits: []labs.Replacement{eject}, prints: "PONG"},
		"another service": {edits: []labs.Replacement{spare}, prints: "PONG",
			refusal: "of services.spare in compose.yaml. Then apply your copy. `ddsctl lab show sharded-redis comp"},
		"another service that does not help": {edits: []labs.Replacement{spare}, prints: "no", refusal: "found: no"},
		"a lab of its own": {prints: "PONG",
			edits: []labs.Replacement{spare, {File: "lab.yaml", Old: "points: 3", New: "points: 4"}}},
		"a change that was not applied": {edits: []labs.Replacement{eject}, prints: "PONG",
			outdated: []string{"twemproxy"}, refusal: "differs from them in twemproxy: run `ddsctl lab apply"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				f, dir := fakelab.New(t), t.TempDir()
				_, err := labs.InitForLearner(t.Context(), "sharded-redis", dir)
				require.NoError(t, err)
				for _, edit := range c.edits {
					fakelab.Replace(t, dir, edit)
				}
				f.Files, err = labs.Open(t.Context(), dir, labs.Options{})
				require.NoError(t, err)
				f.Stale, f.Prints = c.outdated, func() string { return c.prints }
				ex := fakelab.PingTask()
				ex.Do, ex.Edit = nil, &format.Edit{Files: []string{eject.File}, Checks: ex.Do.Checks}
				l, err := OpenLab(t.Context(), f.Env(), "sharded-redis")
				require.NoError(t, err)

				result, err := attempt(t.Context(), f.Env(), l, ex, "", nil)
				require.NoError(t, err)
				state, err := tellResult(console.New(nil, &f.Shown, io.Discard), l, ex, result, listChecks)
				require.NoError(t, err)
				require.Equal(t, c.refusal == "", state.Passed != nil, f.Shown.String())
				require.Contains(t, f.Shown.String(), c.refusal)
			})
		})
	}
}
