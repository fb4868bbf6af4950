// Package terminal lends the dashboard's terminal to another program. Meanwhile, a line says what the dashboard is
// waiting for, and Ctrl-C only reaches that program.
package terminal

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os/exec"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/internal/base/system/ctrlc"
	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/tui/internal/async"
)

// Run returns a command that runs a process on the terminal, and calls then when the dashboard has it back. awaited
// completes "Waiting for". A process that Ctrl-C has ended has no error.
func Run(process *exec.Cmd, awaited string, then func(error) tea.Cmd) tea.Cmd {
	process.WaitDelay = time.Second // a window that it has opened can keep its pipes
	l := &loan{awaited: awaited}
	l.run = func() error {
		process.Stdin = cmp.Or(process.Stdin, l.in)
		process.Stdout = cmp.Or(process.Stdout, l.out)
		process.Stderr = cmp.Or(process.Stderr, l.err)
		if err := process.Run(); !errors.Is(err, exec.ErrWaitDelay) {
			return err
		}
		return nil
	}
	return l.command(then)
}

// Call is like Run, for a function that starts the programs.
func Call(run func() error, awaited string) tea.Cmd {
	l := &loan{awaited: awaited, run: run}
	return l.command(func(error) tea.Cmd { return nil })
}

// loan implements tea.ExecCommand.
type loan struct {
	awaited  string
	run      func() error
	in       io.Reader
	out, err io.Writer
}

func (l *loan) command(then func(error) tea.Cmd) tea.Cmd {
	return tea.Exec(l, func(err error) tea.Msg {
		return async.Result(func() tea.Cmd { return tea.Batch(tea.ClearScreen, then(err)) })
	})
}

func (l *loan) Run() error {
	fmt.Fprintf(l.out, "Waiting for %s.\nCtrl-C returns to the dashboard, unless the program takes that key.\n",
		cell.Sanitize(l.awaited))

	if interrupted, err := ctrlc.Lend(l.run); !interrupted {
		return err
	}
	return nil
}

func (l *loan) SetStdin(r io.Reader)  { l.in = r }
func (l *loan) SetStdout(w io.Writer) { l.out = w }
func (l *loan) SetStderr(w io.Writer) { l.err = w }
