package terminal

import (
	"fmt"
	"io"
	"os"
	"time"

	"github.com/ddsctl/ddsctl/lib/terminal"
)

// grace is the time that a program gets to end after Ctrl-C, or to take the terminal back from a command of its own.
const grace = 500 * time.Millisecond

// insists waits until the user wants to end a program that catches Ctrl-C, and reports whether that happened before
// the program ended. It takes a second Ctrl-C, after a warning. The key does not count while the program has changed
// the terminal's settings, as editors, pagers and shells do: it is then one of the program's own keys.
func insists(pressed <-chan os.Signal, ended <-chan struct{}, isAsLent func() bool, out io.Writer) bool {
	for warned := false; ; {
		select {
		case <-pressed:
		case <-ended:
			return false
		}

		for waiting := time.After(grace); waiting != nil; {
			select {
			case <-pressed: // the user has seen no warning yet
			case <-waiting:
				waiting = nil
			case <-ended:
				return false
			}
		}

		switch {
		case !isAsLent():
			warned = false
		case warned:
			return true
		default:
			fmt.Fprintln(out, "\nThe program is still running. Press Ctrl-C again to end it, even with unsaved work.")
			warned = true
		}
	}
}

// watchSettings returns a function that reports whether the input is a terminal that still has its current settings.
func watchSettings(in io.Reader) (unchanged func() bool) {
	file, ok := in.(interface{ Fd() uintptr })
	if !ok {
		return func() bool { return false }
	}

	fd := file.Fd()
	before, _ := terminal.ModeOf(fd) // without a terminal, the second call fails too
	return func() bool {
		now, isTerminal := terminal.ModeOf(fd)
		return isTerminal && now == before
	}
}
