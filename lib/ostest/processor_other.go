//go:build !unix

package ostest

import (
	"testing"
	"time"
)

// ProcessorTime skips the test, because it measures only on Unix.
func ProcessorTime(t testing.TB) time.Duration {
	t.Helper()
	t.Skip("needs getrusage, which Windows and Wine lack")
	return 0
}
