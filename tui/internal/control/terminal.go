package control

import (
	"bytes"
	"errors"
	"io"
	"strings"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/internal/draw/cell"
	"github.com/ddsctl/ddsctl/tui/act"
	"github.com/ddsctl/ddsctl/tui/internal/terminal"
)

// inTerminal runs a command that needs the terminal. The dashboard hides its messages when it returns, so it shows the
// reason for an error itself.
func (a *Actions) inTerminal(command act.Act) tea.Cmd {
	process := a.queue.Commander.Terminal(a.feed.Session.Project, command.Args)
	var messages bytes.Buffer
	if process.Stderr != nil {
		process.Stderr = io.MultiWriter(process.Stderr, &messages)
	}

	return terminal.Run(process, command.Command()+" to end", func(err error) tea.Cmd {
		if err != nil {
			a.screen.Note = command.Command() + ": " + reason(err, messages.String()).Error()
		}
		return nil
	})
}

// reason returns the error that a command has printed, or err if it has printed none.
func reason(err error, messages string) error {
	if err == nil {
		return nil
	}
	for line := range strings.Lines(messages) {
		if text, ok := strings.CutPrefix(strings.TrimSpace(cell.Sanitize(line)), "error: "); ok {
			return errors.New(text)
		}
	}
	return err
}
