//go:build linux || darwin

package console

import (
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/creack/pty"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/ostest"
)

func TestAFullScreenProgramHidesAWaitButAKeyOnMacOSDoesNot(t *testing.T) {
	keys, terminal, err := pty.Open()
	require.NoError(t, err)
	defer keys.Close()
	defer terminal.Close()

	synctest.Test(t, func(t *testing.T) {
		var said strings.Builder
		ostest.SetPendingInput(t, terminal, true)
		con := New(terminal, io.Discard, &said)
		wait := func(peer string) {
			defer con.Connecting(peer)()
			time.Sleep(time.Minute)
		}

		ostest.SetPendingInput(t, terminal, false)
		wait("one after a key")

		restore, err := Raw(terminal)
		require.NoError(t, err)
		defer restore()
		wait("one behind the dashboard")

		require.Equal(t, "waiting for one after a key ...\n", said.String())
	})
}
