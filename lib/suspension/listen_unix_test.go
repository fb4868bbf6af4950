//go:build unix

package suspension

import (
	"os"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestOnlyAProcessThatWasContinuedWasSuspended(t *testing.T) {
	Listen()
	before := time.Now()
	require.False(t, EndedAfter(before))

	require.NoError(t, syscall.Kill(os.Getpid(), syscall.SIGCONT))
	require.Eventually(t, func() bool { return EndedAfter(before) }, time.Minute, time.Millisecond)
	require.False(t, EndedAfter(time.Now()))
}
