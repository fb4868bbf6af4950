package terminal

import (
	"os"
	"os/signal"
	"sync/atomic"
	"time"
)

// This file decides whom Ctrl-C is meant for. A terminal sends it to all processes in the foreground: to ddsctl, and to
// the editor or the shell that ddsctl is waiting for.

// delay is how much later than another process ddsctl may notice the same Ctrl-C.
const delay = 200 * time.Millisecond

var borrowers atomic.Int32

// IsCtrlCLent reports whether Ctrl-C is meant for another program, so that it must not end ddsctl.
func IsCtrlCLent() bool { return borrowers.Load() > 0 }

// LendCtrlC leaves Ctrl-C to the programs that run starts. It reports whether run has failed after a Ctrl-C.
func LendCtrlC(run func() error) (interrupted bool, err error) {
	pressed := make(chan os.Signal, 1)
	signal.Notify(pressed, os.Interrupt)
	borrowers.Add(1)
	defer time.AfterFunc(delay, func() {
		borrowers.Add(-1)
		signal.Stop(pressed)
	})

	if err = run(); err == nil {
		return false, nil
	}
	select {
	case <-pressed:
		return true, err
	case <-time.After(delay):
		return false, err
	}
}
