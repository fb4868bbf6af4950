package cli

import (
	"context"
	"os"
	"os/signal"
	"syscall"
)

// untilInterrupted returns a context that the first Ctrl-C or SIGTERM ends. A second one ends ddsctl immediately.
// Windows reports a closed console as SIGTERM.
func untilInterrupted() context.Context {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	context.AfterFunc(ctx, stop) // otherwise stop is not called, because it would only delay the exit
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
