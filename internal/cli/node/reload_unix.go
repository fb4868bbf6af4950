//go:build unix

package node

import (
	"os"
	"syscall"
)

// reloadSignals are the signals that make a service reload its configuration.
var reloadSignals = []os.Signal{syscall.SIGHUP}

// tellSignals maps names to the signals that notify a process of a change.
var tellSignals = map[string]os.Signal{"HUP": syscall.SIGHUP, "INT": syscall.SIGINT, "TERM": syscall.SIGTERM, "USR1": syscall.SIGUSR1, "USR2": syscall.SIGUSR2}
