package store

import (
	"fmt"
	"math"
	"os"
	"syscall"
)

// addressSpaceLeft returns how many more bytes the limits of this process let it map, and false if there is no limit.
func addressSpaceLeft() (left int64, limited bool) {
	var all, data, other int64 // in pages
	if text, err := os.ReadFile("/proc/self/statm"); err == nil {
		_, _ = fmt.Sscan(string(text), &all, &other, &other, &other, &other, &data) // otherwise the whole limit is left
	}
	left = math.MaxInt64
	for resource, pages := range map[int]int64{syscall.RLIMIT_AS: all, syscall.RLIMIT_DATA: data} {
		var limit syscall.Rlimit
		if syscall.Getrlimit(resource, &limit) == nil && limit.Cur < math.MaxInt64 {
			left, limited = min(left, int64(limit.Cur)-pages*int64(os.Getpagesize())), true
		}
	}
	return left, limited
}
