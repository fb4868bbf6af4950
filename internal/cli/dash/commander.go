package dash

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/learn/lessonrun"
	"github.com/ddsctl/ddsctl/internal/shell"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
)

// Executor runs a command line of ddsctl in this process.
type Executor func(ctx context.Context, config workspace.Config, con *console.Console, args []string) error

// plainConsole returns a console without input and colours, for what runs inside the dashboard.
func plainConsole(out io.Writer) *console.Console {
	con := console.New(strings.NewReader(""), out, out)
	con.NoColor = true
	return con
}

// dashCommander runs command lines for the dashboard: in this process, or in a new one if they need the terminal.
type dashCommander struct {
	config  workspace.Config
	execute Executor
}

// Run does the same as `ddsctl ARGS...`.
func (d dashCommander) Run(ctx context.Context, lab string, args []string, out io.Writer) error {
	err := d.execute(ctx, d.config.WithLab(lab), plainConsole(out), args)
	var status exit.Status
	switch {
	case errors.As(err, &status) && status == exit.Unmet:
		return exit.ErrUnmet
	case errors.As(err, &status):
		return fmt.Errorf("exit code %d", int(status))
	}
	return err
}

// Shell runs a command line of a guide, as its lesson does.
func (d dashCommander) Shell(ctx context.Context, lab, line string, out io.Writer) error {
	ws := workspace.New(d.config.WithLab(lab), plainConsole(out))
	defer ws.Close()
	return lessonrun.RunGuideLine(ctx, ws, lab, line)
}

// IsTool reports whether a word is a program that labs use.
func (dashCommander) IsTool(word string) bool { return shell.IsKnown(word) }

// NeedsTerminal reports whether the COMMAND of `lab exec [LAB] NODE COMMAND` or `lab shell [LAB] -- COMMAND` is known
// to read keys.
func (dashCommander) NeedsTerminal(args []string) bool {
	const firstCommand, lastCommand = 3, 5 // the positions at which COMMAND can begin
	for i := firstCommand; i < len(args) && i <= lastCommand; i++ {
		hasQuery := slices.Contains(args[i:], "-c") || slices.Contains(args[i:], "-e")
		isPrompt := slices.Contains([]string{"psql", "mariadb", "mongosh"}, path.Base(args[i])) && !hasQuery
		if isPrompt || shell.NeedsTerminal(quote.Words(args[i:]...)) {
			return true
		}
	}
	return false
}

// RunTyped runs a command line that the user has typed.
func (d dashCommander) RunTyped(ctx context.Context, lab, line string, out io.Writer) error {
	if shell.NeedsTerminal(line) {
		return hint.Wrap(errors.New("this command needs a terminal"),
			"`:lab shell` opens one in the lab; ctrl+z goes to your own shell, and fg returns")
	}

	ws := workspace.New(d.config.WithLab(lab), plainConsole(out))
	defer ws.Close()
	sh, err := shell.New(ws, lab)
	if err != nil {
		return err
	}

	execute := func(ctx context.Context, line string) error { return sh.Run(ctx, line, io.Discard) }
	return errors.Join(shell.Prompt{Console: ws.Console, Execute: execute}.Run(ctx, line), sh.Close())
}

// Terminal returns the process for a command that needs a terminal.
func (d dashCommander) Terminal(lab string, args []string) *exec.Cmd {
	self, err := os.Executable()
	if err != nil {
		self = os.Args[0]
	}
	cmd := exec.Command(self, args...)
	cmd.Env = d.config.WithLab(lab).Environ()
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, os.Stdout, os.Stderr // the terminal itself, even while its output is recorded
	return cmd
}

// Complete returns the same completions as the command line.
func (d dashCommander) Complete(ctx context.Context, lab string, args []string) []string {
	if len(args) > 1 && (args[0] == "$" || shell.IsKnown(args[0])) { // it is no command of ddsctl
		return nil
	}

	var out bytes.Buffer
	if err := d.Run(ctx, lab, append([]string{"__completeNoDesc"}, args...), &out); err != nil {
		return nil
	}
	var words []string
	for line := range strings.Lines(out.String()) {
		line = strings.TrimRight(line, "\n")
		if strings.HasPrefix(line, ":") || strings.HasPrefix(line, "Completion ended") {
			break
		}
		words = append(words, line)
	}
	return words
}
