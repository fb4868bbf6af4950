package labs

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/internal/labfile"
)

func writeFiles(t *testing.T, dir string, files map[string]string) {
	t.Helper()
	for name, text := range files {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644))
	}
}

// fromClass returns the folder of a changed sharded-redis, as a student gets it from a class.
func fromClass(t *testing.T, compose string) string {
	t.Helper()
	own, dir := filepath.Join(t.TempDir(), "own"), filepath.Join(t.TempDir(), "sharded-redis")
	_, err := Init(t.Context(), "sharded-redis", own)
	require.NoError(t, err)
	writeFiles(t, own, map[string]string{"twemproxy.yml": "# the lecturer's\n", "compose.override.yaml": compose})
	_, _, err = InitForClass(t.Context(), own, dir)
	require.NoError(t, err)
	require.NoError(t, MarkFromClass(dir, "v1"))
	return dir
}

func TestALabFromAClassIsTheOriginalOfItsCopies(t *testing.T) {
	dir, mine := fromClass(t, "services: {}\n"), filepath.Join(t.TempDir(), "mine")
	files, err := InitForLearner(t.Context(), dir, mine)
	require.NoError(t, err)
	lab, err := Open(t.Context(), mine, Options{})
	require.NoError(t, err)
	require.Equal(t, []any{"v1", false, dir}, []any{lab.ClassVersion(), lab.IsOriginal(), lab.Original()})
	require.NotEmpty(t, solvingFiles(lab.Format))
	for _, name := range solvingFiles(lab.Format) {
		require.NotContains(t, files, name)
	}
	for name := range lab.Format.Variants {
		_, err := Open(t.Context(), mine, Options{Variant: name})
		require.NoError(t, err)
	}
	changed, err := lab.ChangedFiles()
	require.NoError(t, err)
	require.Empty(t, changed, "it differs only from the catalogue")
	writeFiles(t, mine, map[string]string{"twemproxy.yml": "# mine\n"})
	changed, err = lab.ChangedFiles()
	require.NoError(t, err)
	require.Equal(t, []string{"twemproxy.yml"}, changed)

	writeFiles(t, mine,
		map[string]string{labfile.Class: string(classMark{Version: "v1", Original: t.TempDir()}.text())})
	lab, err = Open(t.Context(), mine, Options{})
	require.NoError(t, err)
	require.Equal(t, "sharded-redis", lab.Original(), "a mark cannot point to any folder")
}

func TestACopyOfALabFromAClassHasItsNameInAnyFolder(t *testing.T) {
	dir, mine := filepath.Join(t.TempDir(), "saga"), filepath.Join(t.TempDir(), "my-saga")
	writeFiles(t, dir, map[string]string{
		"compose.yaml": "services: {db: {image: ddsctl/redis}}", "lab.yaml": "{version: 1, title: T}",
	})
	require.NoError(t, MarkFromClass(dir, "v1"))
	original, err := Open(t.Context(), dir, Options{})
	require.NoError(t, err)
	_, err = InitForLearner(t.Context(), original.Original(), mine)
	require.NoError(t, err)
	lab, err := Open(t.Context(), mine, Options{})
	require.NoError(t, err)
	require.Equal(t, []string{"saga", "saga"}, []string{lab.Slug, lab.Project.Name})
}

func TestALabFromAClassIsConfined(t *testing.T) {
	_, err := Open(t.Context(), fromClass(t, "services:\n  redis-1: {privileged: true}\n"), Options{})
	require.ErrorContains(t, err, "privileged")
	lab, err := Open(t.Context(), fromClass(t, "services:\n  redis-1: {hostname: \"${TOKEN:-none}\"}\n"),
		Options{Environment: map[string]string{"TOKEN": "private"}})
	require.NoError(t, err)
	require.Equal(t, "none", lab.Project.Services["redis-1"].Hostname)
}
