package docker

import (
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/tonistiigi/fsutil"

	"github.com/ddsctl/ddsctl/lib/ostest"
)

func TestAFrontendCanReadOnlyTheBuildContext(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("needs symbolic links")
	}
	dir := t.TempDir()
	for _, name := range []string{"private/key", "lab/a/b", "lab/a/c", "lab/a.txt", "lab/z"} {
		require.NoError(t, os.MkdirAll(filepath.Join(dir, filepath.Dir(name)), 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(name), 0o600))
	}
	ostest.Symlink(t, "../private", filepath.Join(dir, "lab/out"))
	ostest.Symlink(t, "a/b", filepath.Join(dir, "lab/in"))
	files, err := list(os.DirFS(filepath.Join(dir, "lab")), runtime.GOOS)
	require.NoError(t, err)

	for asked, want := range map[string][]string{
		".":              {"a", "a/b", "a/c", "a.txt", "in", "out", "z"},
		"a":              {"a", "a/b", "a/c"},
		"*.txt":          {"a.txt"},
		"in":             {"a", "a/b", "in"},
		"out/key":        {"out"},
		"../private/key": nil,
	} {
		filtered, err := fsutil.NewFilterFS(files, &fsutil.FilterOpt{FollowPaths: []string{asked}})
		require.NoError(t, err)
		var got []string
		require.NoError(t, filtered.Walk(t.Context(), "/", func(path string, _ fs.DirEntry, err error) error {
			got = append(got, path)
			return err
		}))
		require.Equal(t, want, got, asked)
	}

	require.NoError(t, os.Remove(filepath.Join(dir, "lab/z")))
	for _, path := range []string{"out/key", "../private/key", "in", "z"} {
		file, err := files.Open(path)
		require.NoError(t, err)
		_, err = io.ReadAll(file)
		require.ErrorIs(t, err, fs.ErrNotExist, path)
	}
}
