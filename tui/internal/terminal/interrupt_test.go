//go:build linux || darwin

package terminal

import (
	"bufio"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/creack/pty"
	"github.com/stretchr/testify/require"
	"golang.org/x/term"

	"github.com/ddsctl/ddsctl/lib/ostest"
)

func TestOnlyACtrlCAfterTheWarningEndsAProgram(t *testing.T) {
	for name, c := range map[string]struct {
		pause         time.Duration
		asLent        bool
		warns, isOver bool
	}{
		"after the warning": {pause: time.Second, asLent: true, warns: true, isOver: true},
		"in a hurry":        {pause: time.Millisecond, asLent: true, warns: true},
		"in an editor":      {pause: time.Second},
	} {
		synctest.Test(t, func(t *testing.T) {
			pressed, ended := make(chan os.Signal, 1), make(chan struct{})
			time.AfterFunc(c.pause, func() { pressed <- os.Interrupt })
			time.AfterFunc(time.Minute, func() { close(ended) })
			pressed <- os.Interrupt

			var out strings.Builder
			require.Equal(t, c.isOver, insists(pressed, ended, func() bool { return c.asLent }, &out), name)
			require.Equal(t, c.warns, strings.Contains(out.String(), "Ctrl-C again"), name)
		})
	}
}

func openTerminal(t *testing.T) (screen, device *os.File) {
	screen, device, err := pty.Open()
	if err != nil {
		t.Skip("needs a pseudo-terminal:", err)
	}
	t.Cleanup(func() { _, _ = screen.Close(), device.Close() })
	return screen, device
}

func TestRawModeIsNoticed(t *testing.T) {
	_, device := openTerminal(t)
	unchanged := watchSettings(device)
	require.True(t, unchanged())

	_, err := term.MakeRaw(int(device.Fd()))
	require.NoError(t, err)
	require.False(t, unchanged())
}

func TestAProgramThatIgnoresCtrlCGivesTheTerminalBack(t *testing.T) {
	screen, device := openTerminal(t)
	ostest.SetPendingInput(t, device, true)
	l := loanTo(exec.Command("sh", "-c", `trap "" INT HUP; echo started; exec sleep 600`), "it")
	l.in, l.out, l.err = device, device, device
	returned := make(chan error)
	go func() { returned <- l.Run() }()

	lines := bufio.NewScanner(screen)
	for _, awaited := range []string{"started", "Ctrl-C again"} {
		for !strings.Contains(lines.Text(), awaited) {
			require.True(t, lines.Scan())
		}
		ostest.SetPendingInput(t, device, false)
		require.NoError(t, syscall.Kill(os.Getpid(), syscall.SIGINT))
	}
	require.NoError(t, <-returned)
}
