//go:build linux || darwin

package ostest

import (
	"os"
	"testing"

	"golang.org/x/sys/unix"
)

// SetPendingInput imitates Darwin, which sets PENDIN when a terminal leaves raw mode, and clears it at the next key.
func SetPendingInput(t testing.TB, terminal *os.File, pending bool) {
	t.Helper()
	settings, err := unix.IoctlGetTermios(int(terminal.Fd()), getTermios)
	if err != nil {
		t.Fatal(err)
	}

	settings.Lflag &^= unix.PENDIN
	if pending {
		settings.Lflag |= unix.PENDIN
	}
	if err := unix.IoctlSetTermios(int(terminal.Fd()), setTermios, settings); err != nil {
		t.Fatal(err)
	}
}
