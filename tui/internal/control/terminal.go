package control

import (
	"bytes"
	"io"
	"strings"

	tea "charm.land/bubbletea/v2"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/tui/act"
	"github.com/ddsctl/ddsctl/tui/internal/action"
	"github.com/ddsctl/ddsctl/tui/internal/screen"
	"github.com/ddsctl/ddsctl/tui/internal/terminal"
)

// inTerminal runs a command that needs the terminal. The dashboard hides its messages when it returns, so it shows them
// again after an error.
func (a *Actions) inTerminal(command act.Act) tea.Cmd {
	process := a.queue.Commander.Terminal(a.feed.Session.Project, command.Args)
	var messages bytes.Buffer
	if process.Stderr != nil {
		process.Stderr = io.MultiWriter(process.Stderr, &messages)
	}

	return terminal.Run(process, command.Command()+" to end", func(err error) tea.Cmd {
		switch printed := strings.TrimSpace(messages.String()); {
		case err == nil:
		case printed == "":
			a.screen.Note = command.Command() + ": " + err.Error()
		default:
			j := &action.Job{Action: action.Plain{Act: command}, Done: true, Err: err}
			for _, line := range screen.KeepLast(strings.Split(printed, "\n"), action.KeptOutput) {
				j.Lines = append(j.Lines, cell.Sanitize(line))
			}
			a.ShowOutput(j)
		}
		return nil
	})
}
