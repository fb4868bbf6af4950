package offtask

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

var withFiles = format.Exercise{Edit: &format.Edit{}}

func open(t *testing.T, ref string) *labs.Lab {
	t.Helper()
	lab, err := labs.Open(t.Context(), ref, labs.Options{})
	require.NoError(t, err)
	return lab
}

// beyondAfter edits a learner's copy of a lab, and returns the changes that are not allowed.
func beyondAfter(t *testing.T, slug string, checked format.Exercise, edits ...labs.Replacement) (found []string) {
	t.Helper()
	dir := t.TempDir()
	_, err := labs.InitForLearner(t.Context(), slug, dir)
	require.NoError(t, err)
	for _, edit := range edits {
		text, _ := os.ReadFile(filepath.Join(dir, edit.File)) // an edit may create its file
		changed, err := edit.Apply(string(text))
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(filepath.Join(dir, edit.File), []byte(changed), 0o600))
	}
	copied := open(t, dir)
	files, err := copied.ChangedFiles()
	require.NoError(t, err)
	require.NotContains(t, files, labs.FormatFile)
	for _, c := range Beyond(open(t, slug), copied, files, checked) {
		found = append(found, c.String())
	}
	return found
}

func TestOnlyTheSettingsOfTasksMayChange(t *testing.T) {
	for name, c := range map[string]struct{ lab, file, old, new, refused string }{
		"the setting": {"thundering-herd", "web.yaml", "workers: 4", "queue: 40\nworkers: '4'", ""},
		"a decoy": {"retry-storm", "shop.yaml", "attempts: 3", "attempts: 3, budget: 0.1, path: /never",
			"calls.stock.path in shop.yaml"},
		"a removed setting": {"retry-storm", "shop.yaml", "attempts: 3, ", "", "calls.stock.attempts in shop.yaml"},
		"the flag":          {"etcd-cluster", composeFile, `--election-timeout, "3000"`, "--election-timeout=2000", ""},
		"another spelling":  {"replicated-service", composeFile, "--load, 5s", "--load=5s", ""},
		"another flag": {"signup-flow", composeFile, "http://accounts:8080", "http://mail:8080",
			"services.profiles.command.--post in compose.yaml"},
		"an anchor": {"sharded-redis", composeFile, "64mb", "1gb",
			"services.redis-2.command.--maxmemory in compose.yaml"},
		"an override": {"sharded-redis", "compose.override.yaml", "", "services: {redis-1: {restart: always}}\n",
			"services.redis-1.restart in compose.yaml"},
		"another order":       {"model-serving", "queue.yaml", "model-1, model-2", "model-2, model-1", ""},
		"a port":              {"sharded-redis", composeFile, "127.0.0.1:22121:", "127.0.0.1:9000:", ""},
		"line ends":           {"sharded-redis", composeFile, "\n", "\r\n", ""},
		"notes":               {"sharded-redis", "notes.txt", "", "mine", ""},
		"a program":           {"faas-2fa", "verify.py", "", "pass\n", "verify.py"},
		"a program's comment": {"faas-2fa", "verify.py", "", "# my note\n", ""},
	} {
		t.Run(name, func(t *testing.T) {
			found := beyondAfter(t, c.lab, withFiles, labs.Replacement{File: c.file, Old: c.old, New: c.new})
			if c.refused == "" {
				require.Empty(t, found)
			} else {
				require.Contains(t, found, c.refused)
			}
		})
	}
}

func TestCallsMayChangeTheirOrderButNotTheirNumber(t *testing.T) {
	const call = "  - {url: \"http://catalogue:8080/\", timeout: 1s}\n"
	remove, add := labs.Replacement{File: "shop.yaml", Old: call}, labs.Replacement{File: "shop.yaml", New: call}
	require.Empty(t, beyondAfter(t, "optional-dependency", withFiles, remove, add))
	require.Contains(t, beyondAfter(t, "optional-dependency", withFiles, add), "calls.catalogue.url in shop.yaml")
}

func TestAnotherSpellingOfAValueIsNoChange(t *testing.T) {
	for _, c := range []struct{ lab, file, old, same, other string }{
		{"optional-dependency", "shop.yaml", "timeout: 2s", "timeout: 2000ms", "timeout: 200ms"},
		{"signup-flow", "compose.yaml", `--lose, "0.2"`, "--lose=.20", "--lose=.02"},
	} {
		require.Empty(t, beyondAfter(t, c.lab, withFiles, labs.Replacement{File: c.file, Old: c.old, New: c.same}))
		require.Len(t, beyondAfter(t, c.lab, withFiles, labs.Replacement{File: c.file, Old: c.old, New: c.other}), 1)
	}
}

func TestMoreReplicasSolveOnlyATaskOnTheRunningLab(t *testing.T) {
	more := labs.Replacement{File: "compose.override.yaml", New: "services: {stock: {scale: 2}}"}
	require.Empty(t, beyondAfter(t, "retry-storm", format.Exercise{Do: &format.Do{}}, more))
	require.Equal(t, []string{"services.stock.scale in compose.yaml"}, beyondAfter(t, "retry-storm", withFiles, more))
}

func TestTheSolutionsOfTheCatalogueAreInScope(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	tried := 0
	for _, entry := range catalogue {
		lab := open(t, entry.Slug)
		solutions, err := lab.ModelSolutions()
		require.NoError(t, err)
		var edits []labs.Replacement
		for _, ex := range lab.Format.Exercises {
			for _, round := range solutions[ex.ID].Rounds() {
				edits = append(edits, round.Edits...)
			}
		}
		require.Empty(t, beyondAfter(t, entry.Slug, withFiles, edits...), entry.Slug)
		tried += len(edits)
	}
	require.Greater(t, tried, len(catalogue))
}
