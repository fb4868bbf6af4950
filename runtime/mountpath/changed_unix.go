//go:build unix

package mountpath

import (
	"time"

	"golang.org/x/sys/unix"
)

// ChangedAt returns when a file was last written or replaced, or zero if that is unknown. Unlike the modification time,
// this also shows that an older file was moved into its place.
func ChangedAt(path string) time.Time {
	var status unix.Stat_t
	if unix.Stat(path, &status) != nil {
		return time.Time{}
	}
	return time.Unix(status.Ctim.Unix())
}
