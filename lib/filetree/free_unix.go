//go:build unix

package filetree

import "golang.org/x/sys/unix"

// FreeBytes returns the space available to an ordinary user on the file system of path.
func FreeBytes(path string) (uint64, error) {
	var s unix.Statfs_t
	if err := unix.Statfs(path, &s); err != nil {
		return 0, err
	}
	return uint64(s.Bavail) * uint64(s.Bsize), nil //nolint:unconvert // the fields' types differ between systems
}
