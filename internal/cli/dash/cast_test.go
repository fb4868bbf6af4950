package dash

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestAReplayPausesAndEndsWithAKey(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	keys := &playKeys{stop: stop}
	require.NoError(t, keys.wait(ctx, time.Millisecond))
	keys.press([]byte("\x1b[A")) // an arrow key
	keys.press([]byte(" "))
	ended := make(chan error, 1)
	go func() { ended <- keys.wait(ctx, 0) }()
	select {
	case <-ended:
		require.Fail(t, "the replay is not paused")
	case <-time.After(120 * time.Millisecond):
	}
	keys.press([]byte(" "))
	require.NoError(t, <-ended)
	keys.press([]byte("q"))
	require.ErrorIs(t, keys.wait(ctx, time.Hour), context.Canceled)
}
