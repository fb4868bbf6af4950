//go:build unix

package sandbox

import (
	"io/fs"
	"os"
	"syscall"
)

// copyOwner gives a copy the owner of its original. Only root can give a file to another user.
func copyOwner(original fs.FileInfo, path string) {
	if stat, ok := original.Sys().(*syscall.Stat_t); ok {
		_ = os.Lchown(path, int(stat.Uid), int(stat.Gid))
	}
}

// isMine reports whether a file belongs to the user of this process.
func isMine(info fs.FileInfo) bool {
	stat, ok := info.Sys().(*syscall.Stat_t)
	return !ok || int(stat.Uid) == os.Getuid()
}
