package cli

import (
	"context"
	"errors"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/lib/terminal"
)

// closedPipeCode is a shell's code for a command that a closed pipe has ended.
const closedPipeCode = exit.Signalled + int(syscall.SIGPIPE)

var errClosedPipe = errors.New("nothing reads the output any more")

// untilInterrupted returns a context that the first Ctrl-C or SIGTERM ends. A second one ends ddsctl immediately.
// A Ctrl-C for a program that has the terminal does not count. Windows reports a closed console as SIGTERM.
// The channel has the signal when the context has ended.
func untilInterrupted() (context.Context, <-chan syscall.Signal) {
	ctx, cancel := context.WithCancel(context.Background())
	signals, received := make(chan os.Signal, 1), make(chan syscall.Signal, 1)
	signal.Notify(signals, os.Interrupt, syscall.SIGTERM)

	go func() { // it ends with the process
		s := <-signals
		for s == os.Interrupt && terminal.IsCtrlCLent() {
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
	return ctx
}

// untilClosedPipe returns a context that also ends when ddsctl writes to a pipe that nothing reads any more. Later
// writes fail, and do not end the cleanup.
func untilClosedPipe(ctx context.Context) context.Context {
	ctx, cancel := context.WithCancelCause(ctx)
	signals := make(chan os.Signal, 1)
	signal.Notify(signals, syscall.SIGPIPE)

	go func() { // it ends with the process
		for range signals {
			if closedPipe() != nil { // otherwise it was a network connection
				cancel(errClosedPipe)
			}
		}
	}()
	return ctx
}

// withPipeStatus turns the error of a command that a closed pipe has ended into one without a message.
func withPipeStatus(ctx context.Context, err error) error {
	hasFailed := errors.Is(err, syscall.EPIPE) && closedPipe() != nil // the signal may not have arrived yet
	if hasFailed || (err != nil && errors.Is(context.Cause(ctx), errClosedPipe)) {
		return exit.Status(closedPipeCode)
	}
	return err
}

// endWithClosedPipe ends the process with SIGPIPE, which Go only allows by a write to the pipe.
func endWithClosedPipe() int {
	signal.Reset(syscall.SIGPIPE)
	if pipe := closedPipe(); pipe != nil {
		_, _ = pipe.WriteString("\n")
	}
	return closedPipeCode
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
