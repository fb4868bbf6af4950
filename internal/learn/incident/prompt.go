package incident

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/internal/shell"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/runtime/crashlog"
)

// openShell lets the session's prompt run commands. The caller closes the shell.
func (s *session) openShell(ws *workspace.Workspace, terminal *console.Console) (*shell.Shell, error) {
	own := *ws // an editor takes over its console, while the session goes on
	own.Console = console.New(ws.Stdin, ws.Stdout, ws.Stderr)
	own.Page = ws.Page
	own.NoColor = ws.NoColor
	sh, err := shell.New(&own, s.project)
	if err != nil {
		return nil, err
	}
	if s.files != nil {
		sh.Dir = s.files.Source
	}
	execute := func(ctx context.Context, line string) error { return sh.Run(ctx, line, io.Discard) }
	s.execute = shell.Prompt{Console: own.Console, Terminal: terminal, Of: "incident", Execute: execute}.Run
	return sh, nil
}

// ownCommand matches the commands for other terminals. The shell would print their reply a second time.
var ownCommand = lazyre.New(`^ddsctl +incident +(?:(changes|hint|reveal)|answer((?: +\w[\w.-]*){2,}))$`)

// read runs the learner's commands and sends the other lines, until listening ends. At the end of the input, the case
// goes on for other terminals.
func (s *session) read(ctx, listening context.Context, requests chan<- request) {
	ask := s.con.ReadLine
	if s.con.Page != nil {
		ask = func(ctx context.Context) (string, error) { return s.con.Ask(ctx, prompt) }
	}
	for listening.Err() == nil {
		line, err := ask(listening)
		if err != nil {
			return
		}
		line = strings.TrimSpace(line)
		switch own := ownCommand.FindStringSubmatch(commandIn(line)); {
		case own != nil:
			submit(listening, requests, own[1]+own[2])
		case line == "q":
			submit(listening, requests, quit)
		case !s.isCommand(line):
			submit(listening, requests, line)
		case shell.NeedsTerminal(commandIn(line)): // the end of the case must not kill an editor
			s.runCommand(ctx, line)
		default:
			s.runCommand(listening, line)
		}
	}
}

// submit sends a line, and waits until its reply is on the screen.
func submit(ctx context.Context, requests chan<- request, line string) {
	replies := make(chan Reply, 1)
	select {
	case requests <- request{line, replies}:
	case <-ctx.Done():
	}
	select {
	case <-replies:
	case <-ctx.Done():
	}
}

// isCommand reports whether a line is for the shell. Nodes and kinds come before programs with the same names, such as
// mysql and kill.
func (s *session) isCommand(line string) bool {
	first, _, _ := strings.Cut(line, " ")
	switch {
	case strings.HasPrefix(line, "$"), strings.HasPrefix(line, "!"):
		return true
	case slices.Contains([]string{"", "c", Changes, "h", Hint, "k", "kinds", "?", Reveal, quit}, line):
		return false
	case cases.StartsAnswer(first, s.healthy):
		return false
	}
	return shell.IsKnown(first) || len(shell.Missing(first)) == 0
}

// commandIn returns a line without the dollar sign that marks it as a command.
func commandIn(line string) string {
	if strings.HasPrefix(line, "$EDITOR") || strings.HasPrefix(line, "$VISUAL") {
		return line
	}
	return strings.TrimSpace(strings.TrimPrefix(line, "$"))
}

func (s *session) runCommand(ctx context.Context, line string) {
	const width = 100
	s.note("you run `" + strings.ReplaceAll(crashlog.CutLine(commandIn(line), width), "`", "'") + "`")
	if err := s.execute(ctx, commandIn(line)); err != nil && ctx.Err() == nil {
		_ = s.con.Markdown(fmt.Sprintf("The command failed: %v.\n", err)) // the next prompt notices a lost screen
	}
}
