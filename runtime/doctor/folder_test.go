package doctor

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAFolderNeedsSpaceAndMustBeWritable(t *testing.T) {
	home := t.TempDir()
	inspect := func(dir string, free uint64) Result {
		host := Host{FreeBytes: func(string) (uint64, error) { return free, nil }}
		return Folder(host, "data folder", dir, "your class")
	}

	dir := filepath.Join(home, "share", "ddsctl")
	require.Equal(t, Result{"data folder", OK, "2.0 GiB free in " + dir, ""}, inspect(dir, 2<<30))
	left, err := os.ReadDir(home)
	require.NoError(t, err)
	require.Empty(t, left)

	full := inspect(dir, 1<<20)
	require.Equal(t, Warning, full.State)
	require.Equal(t, "ddsctl stores your class there: free some space", full.Next)

	require.NoError(t, os.WriteFile(filepath.Join(home, "share"), nil, 0o600))
	blocked := inspect(dir, 2<<30)
	require.Equal(t, Warning, blocked.State)
	require.Contains(t, blocked.Text, "cannot write to "+dir)
}
