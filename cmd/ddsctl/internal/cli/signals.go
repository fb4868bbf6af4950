package cli

import (
	"context"
	"os"
	"os/signal"
	"syscall"

	"github.com/ddsctl/ddsctl/internal/base/system/ctrlc"
)

// untilInterrupted returns a context that the first Ctrl-C or SIGTERM ends. A second one ends ddsctl immediately.
// A Ctrl-C for a program that has the terminal does not count. Windows reports a closed console as SIGTERM.
func untilInterrupted() context.Context {
	ctx, cancel := context.WithCancel(context.Background())
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)

	go func() { // it ends with the process
		for s := range signals {
			if s != os.Interrupt || !ctrlc.Lent() {
				break
			}
		}
		signal.Stop(signals)
		cancel()
	}()
	return ctx
}

// untilHangup returns a context that also ends when the terminal is closed, unless nohup has started ddsctl.
func untilHangup(ctx context.Context) context.Context {
	if !signal.Ignored(syscall.SIGHUP) {
		// Both the shell and the kernel send SIGHUP. The handler stays, so that the cleanup survives both.
		ctx, _ = signal.NotifyContext(ctx, syscall.SIGHUP)
	}
	// The same signal ends the other commands of a pipeline. A message to one of them must not end the cleanup either.
	context.AfterFunc(ctx, func() { signal.Notify(make(chan os.Signal, 1), syscall.SIGPIPE) })
	return ctx
}
