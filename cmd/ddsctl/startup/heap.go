package startup

import (
	"os"
	"runtime/debug"
	"sync"
	"time"

	_ "github.com/ddsctl/ddsctl/cmd/ddsctl/startup/memory" // runs even earlier
)

// Initialization allocates nearly the 4 MB at which Go collects garbage for the first time, and little of it is garbage.
// With a higher limit at first, a short command ends without a collection.
const (
	startPercent  = 400
	usualPercent  = 100
	startDuration = 100 * time.Millisecond
)

var endOfStart sync.Once

func init() {
	setPercent(startPercent)
	time.AfterFunc(startDuration, func() { endOfStart.Do(func() { setPercent(usualPercent) }) })
}

// SetGCPercent is like debug.SetGCPercent, but the value is not reset after start-up. It has no effect if GOGC is set.
func SetGCPercent(percent int) {
	endOfStart.Do(func() {})
	setPercent(percent)
}

func setPercent(percent int) {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(percent)
	}
}
