package workbench

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

func TestTheSourceOfATaskFollowsNoLink(t *testing.T) {
	dir, other := t.TempDir(), t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(other, "key"), []byte("private"), 0o600))
	if err := os.Symlink(other, filepath.Join(dir, "conf")); err != nil {
		t.Skip("cannot make symbolic links:", err)
	}
	require.NoError(t, os.Symlink(filepath.Join(other, "key"), filepath.Join(dir, "app.py")))

	want := []exercise.SourceFile{{Name: "app.py", Omitted: "a link"}, {Name: "conf/key", Omitted: "a link"}}
	require.Equal(t, want, Files{Absolute: dir}.SourceOf([]string{"app.py", "conf/key"}))
}
