//go:build !unix

package mountpath

import (
	"os"
	"time"
)

// ChangedAt returns when a file was last written, or zero if that is unknown.
func ChangedAt(path string) time.Time {
	info, err := os.Stat(path)
	if err != nil {
		return time.Time{}
	}
	return info.ModTime()
}
