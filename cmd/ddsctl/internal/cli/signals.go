package cli

import (
	"context"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/exit"
	"github.com/ddsctl/ddsctl/internal/base/system/ctrlc"
)

// untilInterrupted returns a context that the first Ctrl-C or SIGTERM ends. A second one ends ddsctl immediately.
// A Ctrl-C for a program that has the terminal does not count. Windows reports a closed console as SIGTERM.
// The channel has the signal when the context has ended.
func untilInterrupted() (context.Context, <-chan syscall.Signal) {
	ctx, cancel := context.WithCancel(context.Background())
	signals, received := make(chan os.Signal, 1), make(chan syscall.Signal, 1)
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)

	go func() { // it ends with the process
		s := <-signals
		for s == os.Interrupt && ctrlc.Lent() {
			s = <-signals
		}
		signal.Stop(signals)
		received <- s.(syscall.Signal)
		cancel()
	}()
	return ctx, received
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

// endWithSignal ends the process with the signal that it has received: a shell only stops its script if the command has
// died of Ctrl-C, not if it has exited. If the signal cannot end it, endWithSignal returns a shell's code for it.
func endWithSignal(received <-chan syscall.Signal) int {
	var s syscall.Signal
	select {
	case s = <-received:
	default: // the terminal is gone, and its shell with it
		return exit.Signalled + int(syscall.SIGHUP)
	}

	signal.Reset(s)
	self, err := os.FindProcess(os.Getpid())
	isInit := os.Getpid() == 1 // the kernel protects a container's first process from its own signals
	if err == nil && !isInit && self.Signal(s) == nil {
		time.Sleep(time.Second) // another thread may get it; it does nothing if our parent has ignored it
	}
	return exit.Signalled + int(s)
}
