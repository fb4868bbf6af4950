//go:build unix

package stored

import (
	"os"
	"syscall"
)

// isAnothers reports whether a file in the shared temporary folder may belong to another user.
func isAnothers(path string) bool {
	info, err := os.Lstat(path)
	return err != nil || int(info.Sys().(*syscall.Stat_t).Uid) != os.Getuid()
}
