//go:build unix

package ostest

import (
	"syscall"
	"testing"
	"time"
)

// ProcessorTime returns how long this process has run on processors. Unlike the clock, it stops while other
// processes run.
func ProcessorTime(t testing.TB) time.Duration {
	t.Helper()
	var used syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &used); err != nil {
		t.Fatal(err)
	}
	return time.Duration(used.Utime.Nano() + used.Stime.Nano())
}
