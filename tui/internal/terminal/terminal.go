// Package terminal lends the dashboard's terminal to another program. Meanwhile, a line says what the dashboard is
// waiting for, and Ctrl-C only reaches that program. A second one ends a program that has caught the first.
package terminal

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"sync"
	"syscall"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/terminal"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
)

// Run returns a command that runs a process on the terminal, and calls then when the dashboard has it back. awaited
// completes "Waiting for". A process that Ctrl-C has ended has no error.
func Run(process *exec.Cmd, awaited string, then func(error) tea.Cmd) tea.Cmd {
	return loanTo(process, awaited).command(then)
}

func loanTo(process *exec.Cmd, awaited string) *loan {
	process.WaitDelay = time.Second // a window that it has opened can keep its pipes
	l := &loan{awaited: awaited}
	l.run = func(ctx context.Context) error {
		process.Stdin = cmp.Or(process.Stdin, l.in)
		process.Stdout = cmp.Or(process.Stdout, l.out)
		process.Stderr = cmp.Or(process.Stderr, l.err)
		if err := process.Start(); err != nil {
			return err
		}

		defer context.AfterFunc(ctx, func() { hangUp(process.Process) })()
		if err := process.Wait(); !errors.Is(err, exec.ErrWaitDelay) {
			return err
		}
		return nil
	}
	return l
}

// hangUp ends a process as a closed terminal does, which lets an editor keep its text, and kills it if it stays.
func hangUp(p *os.Process) {
	_ = p.Signal(syscall.SIGHUP) // it may have ended, and Windows has no such signal
	time.AfterFunc(time.Second, func() { _ = p.Kill() })
}

// Call is like Run, for a function that starts the programs. stop ends them; it can be nil.
func Call(run func() error, stop func(), awaited string) tea.Cmd {
	l := &loan{awaited: awaited, run: func(ctx context.Context) error {
		if stop != nil {
			defer context.AfterFunc(ctx, stop)()
		}
		return run()
	}}
	return l.command(func(error) tea.Cmd { return nil })
}

// loan implements tea.ExecCommand.
type loan struct {
	awaited  string
	run      func(context.Context) error // its context ends if the user ends the program
	in       io.Reader
	out, err io.Writer
}

func (l *loan) command(then func(error) tea.Cmd) tea.Cmd {
	return tea.Exec(l, func(err error) tea.Msg {
		return screen.Result(func() tea.Cmd { return tea.Batch(tea.ClearScreen, then(err)) })
	})
}

func (l *loan) Run() error {
	fmt.Fprintf(l.out, "Waiting for %s.\nCtrl-C returns to the dashboard, unless the program takes that key.\n",
		cell.Sanitize(l.awaited))

	if interrupted, err := terminal.LendCtrlC(l.runWatched); !interrupted {
		return err
	}
	return nil
}

// runWatched runs the program until it ends, or until the user insists on its end.
func (l *loan) runWatched() error {
	pressed := make(chan os.Signal, 1)
	signal.Notify(pressed, os.Interrupt)
	defer signal.Stop(pressed)

	var watching sync.WaitGroup
	defer watching.Wait()
	ctx, stop := context.WithCancel(context.Background())
	defer stop()

	isAsLent := watchSettings(l.in)
	watching.Go(func() {
		if insists(pressed, ctx.Done(), isAsLent, l.out) {
			fmt.Fprintln(l.out, "\nEnding it.")
			stop()
		}
	})
	return l.run(ctx)
}

func (l *loan) SetStdin(r io.Reader)  { l.in = r }
func (l *loan) SetStdout(w io.Writer) { l.out = w }
func (l *loan) SetStderr(w io.Writer) { l.err = w }
