package terminal

import (
	"context"
	"sync"
	"time"

	"golang.org/x/term"
)

// UntilClosed returns a context that also ends when a terminal is closed, even if the process gets no SIGHUP. If fd is
// not a terminal, only stop ends it.
func UntilClosed(ctx context.Context, fd uintptr) (_ context.Context, stop context.CancelFunc) {
	ctx, cancel := context.WithCancel(ctx)
	if !term.IsTerminal(int(fd)) {
		return ctx, cancel
	}

	var watching sync.WaitGroup
	watching.Go(func() {
		defer cancel()
		for ticks := time.Tick(500 * time.Millisecond); term.IsTerminal(int(fd)); { // a closed one no longer is
			select {
			case <-ticks:
			case <-ctx.Done():
				return
			}
		}
	})
	return ctx, func() {
		cancel()
		watching.Wait()
	}
}
