//go:build unix

package suspension

import (
	"os"
	"os/signal"
	"syscall"
	"time"
)

// Listen starts to note suspensions. Call it once, when the program starts.
func Listen() {
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGCONT)

	go func() { // it ends with the process
		for range signals {
			continued.Store(new(time.Now()))
		}
	}()
}
