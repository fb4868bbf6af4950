// Package terminal lends the dashboard's terminal to another program.
package terminal

import (
	"io"
	"os/exec"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/tui/internal/async"
)

// Run returns a command that runs a process on the terminal, and calls then when the dashboard has it back.
func Run(process *exec.Cmd, then func(error) tea.Cmd) tea.Cmd {
	return tea.ExecProcess(process, returned(then))
}

// Call returns a command that leaves the terminal to a function.
func Call(run func()) tea.Cmd {
	return tea.Exec(suspended(run), returned(func(error) tea.Cmd { return nil }))
}

func returned(then func(error) tea.Cmd) tea.ExecCallback {
	return func(err error) tea.Msg {
		return async.Result(func() tea.Cmd { return tea.Batch(tea.ClearScreen, then(err)) })
	}
}

// suspended is a function that Bubble Tea runs while it does not use the terminal.
type suspended func()

func (s suspended) Run() error { s(); return nil }

func (suspended) SetStdin(io.Reader) {}

func (suspended) SetStdout(io.Writer) {}

func (suspended) SetStderr(io.Writer) {}
