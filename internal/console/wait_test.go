package console

import (
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func TestALongWaitIsAnnouncedOnceUnlessItWouldDisturbAPrompt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var said strings.Builder
		keys, keyboard := io.Pipe()
		con := New(keys, io.Discard, &said)
		wait := func(peer string, d time.Duration) {
			defer con.Connecting(peer)()
			time.Sleep(d)
		}

		wait("a quick one", Patience-time.Millisecond)
		wait("a slow one", time.Minute)
		wait("a slow one", time.Minute)
		go con.ReadLine(t.Context())
		wait("one behind a prompt", time.Minute)

		require.NoError(t, keyboard.Close())
		require.Equal(t, "waiting for a slow one ...\n", said.String())
	})
}
