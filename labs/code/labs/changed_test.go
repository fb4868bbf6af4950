package labs

import (
	"crypto/rand"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestACopyKnowsWhichFilesWereChanged(t *testing.T) {
	changed := func(ref string) []string {
		lab, err := Open(t.Context(), ref, Options{})
		require.NoError(t, err)
		files, err := lab.ChangedFiles()
		require.NoError(t, err)
		return files
	}
	require.Empty(t, changed("sharded-redis"))
	dir := filepath.Join(t.TempDir(), "mine")
	_, err := Init(t.Context(), "sharded-redis", dir)
	require.NoError(t, err)
	require.Empty(t, changed(dir))
	for _, name := range []string{"twemproxy.yml", GuideFile, "notes.txt"} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte("# mine\n"), 0o600))
	}
	require.Equal(t, []string{"twemproxy.yml"}, changed(dir))
	other := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(other, "compose.yaml"), []byte("name: shop\nservices: {web: {image: nginx}}\n"), 0o600))
	require.Empty(t, changed(other), "a project of one's own has no original")
}

// Two copies of the same lab can have different salts.
func TestOtherSealsAreNoChange(t *testing.T) {
	dir := t.TempDir()
	_, err := InitForLearner(t.Context(), "sharded-redis", dir)
	require.NoError(t, err)
	_, err = Unseal(dir)
	require.NoError(t, err)
	_, err = Seal(dir, rand.Reader)
	require.NoError(t, err)
	changed := func() []string {
		lab, err := Open(t.Context(), dir, Options{})
		require.NoError(t, err)
		files, err := lab.ChangedFiles()
		require.NoError(t, err)
		return files
	}
	require.Empty(t, changed())

	name := filepath.Join(dir, FormatFile)
	text, err := os.ReadFile(name)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(name, []byte(strings.Replace(string(text), "rate: 200", "rate: 20", 1)), 0o600))
	require.Equal(t, []string{FormatFile}, changed())
}

func TestTheManifestsForKubectlAreNoChange(t *testing.T) {
	dir := t.TempDir()
	_, err := InitForLearner(t.Context(), "sharded-redis", dir)
	require.NoError(t, err)
	changed := func() []string {
		lab, err := Open(t.Context(), dir, Options{})
		require.NoError(t, err)
		files, err := lab.ChangedFiles()
		require.NoError(t, err)
		return files
	}

	require.NoError(t, os.WriteFile(filepath.Join(dir, "kubernetes", "redis.yaml"), []byte("# mine\n"), 0o600))
	require.Empty(t, changed())

	require.NoError(t, os.RemoveAll(filepath.Join(dir, "kubernetes")))
	require.NoError(t, os.Remove(filepath.Join(dir, "kustomization.yaml")))
	require.Empty(t, changed(), "an earlier copy has no manifests")
}
