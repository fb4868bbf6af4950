package mountpath

import (
	"strings"

	"github.com/docker/go-units"
)

// This file reads the options of a mount.

// SizeOption returns the bytes of the option size=N in a list such as "rw,size=64m", or 0 if there is no valid one.
func SizeOption(options string) int64 {
	for option := range strings.SplitSeq(options, ",") {
		if value, ok := strings.CutPrefix(option, "size="); ok {
			if size, err := units.RAMInBytes(value); err == nil {
				return size
			}
		}
	}
	return 0
}
