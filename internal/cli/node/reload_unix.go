//go:build unix

package node

import (
	"os"
	"syscall"
)

// reloadSignals are the signals that make a service reload its configuration.
var reloadSignals = []os.Signal{syscall.SIGHUP}
