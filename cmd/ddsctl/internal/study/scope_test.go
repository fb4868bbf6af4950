package study

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs"
)

func TestATaskIsOnlyCheckedInTheSystemThatItIsAbout(t *testing.T) {
	spare := labs.Replacement{File: "compose.yaml", Old: "  redis-3: *shard", New: "  redis-3: *shard\n  spare: *shard"}
	for name, c := range map[string]struct {
		edits   []labs.Replacement
		refused bool
	}{
		"another service": {edits: []labs.Replacement{spare}, refused: true},
		"the task's file": {edits: []labs.Replacement{{File: "twemproxy.yml", Old: "false", New: "true"}}},
		"a lab of its own": {
			edits: []labs.Replacement{spare, {File: "lab.yaml", Old: "points: 3", New: "points: 4"}},
		},
		"a port, a comment and line ends": {edits: []labs.Replacement{
			{File: "compose.yaml", Old: "127.0.0.1:22121:", New: "127.0.0.1:9000:"},
			{File: "compose.yaml", New: "# my note\n"},
			{File: "compose.yaml", Old: "\n", New: "\r\n"},
		}},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			_, err := labs.InitForLearner(t.Context(), "sharded-redis", dir)
			require.NoError(t, err)
			require.NoError(t, os.WriteFile(filepath.Join(dir, "notes.txt"), []byte("mine"), 0o600))
			for _, edit := range c.edits {
				require.NoError(t, backup{}.replace(dir, edit))
			}
			copied, err := labs.Open(t.Context(), dir, labs.Options{})
			require.NoError(t, err)
			eject := copied.Format.Exercises[len(copied.Format.Exercises)-1]
			eject.Needs = nil

			result, err := attempt(t.Context(), environment{}, &Lab{Lab: copied}, eject, "", nil)
			if !c.refused {
				require.ErrorContains(t, err, "needs the running lab")
				return
			}
			require.NoError(t, err)
			require.False(t, result.Passed())
			require.Zero(t, result.Points)
			require.Contains(t, result.Checks[0].Why, "`ddsctl lab show sharded-redis compose.yaml`")
		})
	}
}
