// Package gcdelay postpones the first garbage collection of a command, which most commands then never need. Collecting
// while the libraries initialize takes a fifth of the time of a short command.
//
// The package imports so little that it is initialized before those libraries.
package gcdelay

import (
	"os"
	"runtime"
	"runtime/debug"
)

// firstPercent is the setting of GOGC until the first collection, which then starts at 32 MB instead of 4 MB.
const firstPercent = 800

func init() {
	if os.Getenv("GOGC") == "" && !staysInContainer(os.Args[1:]) {
		delay()
	}
}

// staysInContainer reports whether the arguments start a service or a helper, whose memory is limited.
func staysInContainer(args []string) bool {
	return len(args) > 1 && args[0] == "node" && args[1] != "dial"
}

func delay() {
	usual := debug.SetGCPercent(firstPercent)
	runtime.AddCleanup(new(*int), func(usual int) {
		if chosen := debug.SetGCPercent(usual); chosen != firstPercent { // the command has its own setting
			debug.SetGCPercent(chosen)
		}
	}, usual)
}
