package lock

import (
	"errors"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/ostest"
)

// A lab that has filled the disk can still be taken down.
func TestALockIsHadOnAFullDisk(t *testing.T) {
	ostest.NeedsRoot(t, "mount a small disk")
	dir := t.TempDir()
	if err := syscall.Mount("tmpfs", dir, "tmpfs", 0, "size=64k"); errors.Is(err, syscall.EPERM) {
		t.Skip("this machine does not allow mounts")
	} else {
		require.NoError(t, err)
	}
	t.Cleanup(func() { require.NoError(t, syscall.Unmount(dir, syscall.MNT_DETACH)) })
	require.ErrorIs(t, os.WriteFile(filepath.Join(dir, "fill"), make([]byte, 1<<20), 0o600), syscall.ENOSPC)
	held, err := Acquire(t.Context(), dir, "lab", nil)
	require.NoError(t, err)
	other, err := Try(dir, "lab")
	require.NoError(t, err)
	require.Nil(t, other)
	require.NoError(t, held.Release())
	again, err := Try(dir, "lab")
	require.NoError(t, err)
	require.NotNil(t, again)
	require.NoError(t, again.Release())
}
