package lab

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/spf13/cobra"
	"golang.org/x/term"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/labshell"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/runtime/diagnosis"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

type execOptions struct {
	noTTY   bool
	user    string
	workDir string
	env     []string
}

func newExecCommand(ws *workspace.Workspace) *cobra.Command {
	var o execOptions
	cmd := &cobra.Command{
		Use:   "exec [LAB] NODE [--] COMMAND [ARG...]",
		Short: "Run a command in a node of a running lab",
		Long: `Runs a command in a node and exits with the command's exit code. On a terminal,
the command gets a terminal too; piped input is passed on to it.`,
		Example: `  ddsctl lab exec redis-1 redis-cli dbsize
  ddsctl lab exec sharded-redis redis-1 redis-cli monitor
  echo 'set k v' | ddsctl lab exec redis-1 redis-cli`,
		Args:              command.Positional(cobra.MinimumNArgs(1)),
		ValidArgsFunction: command.CompleteNodes(ws, 1, false),
		RunE:              func(cmd *cobra.Command, args []string) error { return labExec(cmd.Context(), ws, o, args) },
	}
	execFlags(cmd, &o)
	cmd.Flags().SetInterspersed(false) // arguments after the node belong to the command
	command.LabFlag(cmd, ws)
	return cmd
}

func execFlags(cmd *cobra.Command, o *execOptions) {
	flags := cmd.Flags()
	flags.BoolVarP(&o.noTTY, "no-tty", "T", false, "do not allocate a terminal for the command")
	flags.StringVarP(&o.user, "user", "u", "", "user to run the command as")
	flags.StringVarP(&o.workDir, "workdir", "w", "", "working directory of the command")
	flags.StringArrayVarP(&o.env, "env", "e", nil, "set an environment variable, as NAME=VALUE (may be repeated)")
}

func labExec(ctx context.Context, ws *workspace.Workspace, o execOptions, args []string) error {
	lab, words, err := ws.SplitExisting(ctx, args, workspace.PickFirst)
	if err != nil {
		return err
	}
	if len(words) == 0 {
		return exit.Usagef("name a node of %s and a command (see `ddsctl lab exec --help`)", lab.Name)
	}
	node, err := runningNode(lab, words[0])
	if err != nil {
		return err
	}
	line, err := commandFor(words[0], words[1:])
	if err != nil {
		return exit.AsUsage(err)
	}

	err = exec(ctx, ws, o, node.ID, line)
	if missing := (*missingProgram)(nil); errors.As(err, &missing) {
		ws.Say("%s has no program %s", words[0], line[0])
		ws.Say("%s", shellAdvice(lab.Name, line))
		return missing.status
	}
	return err
}

// shellAdvice points from a command that a node lacks to the lab's shell.
func shellAdvice(lab string, line []string) string {
	if labshell.Has(line[0]) {
		return fmt.Sprintf("the lab's shell has it: ddsctl lab shell %s -- %s", lab, quote.Words(line...))
	}
	return fmt.Sprintf("`ddsctl lab shell %s` opens a shell on the lab's networks, with %s",
		lab, strings.Join(labshell.Programs, ", "))
}

// missingProgram is the error of a command whose program the container does not have.
type missingProgram struct{ status exit.Status }

func (*missingProgram) Error() string { return "the container does not have the program" }

// runningNode returns a node that can run a command. Even a stopped lab may have one, thanks to its restart policy.
func runningNode(lab workspace.Lab, name string) (engine.Container, error) {
	node, err := lab.Node(name)
	switch {
	case err != nil || node.Phase == engine.PhaseRunning:
		return node, err
	case lab.Condition == workspace.Stopped:
		return node, lab.RequireRunning()
	}

	return node, hint.Wrap(fmt.Errorf("node %s is not running: it is %s", name, node.Phase),
		"start it again with `ddsctl lab apply %s`", lab.Name)
}

// commandFor returns the command among the words that follow a node. Flags end at the node, so a -- after it is still
// there.
func commandFor(node string, words []string) ([]string, error) {
	if len(words) > 0 && words[0] == "--" {
		words = words[1:]
	} else if len(words) > 0 && strings.HasPrefix(words[0], "-") {
		return nil, hint.Wrap(fmt.Errorf("%s is not a command", words[0]), "put the flags of ddsctl before %s", node)
	}
	if len(words) == 0 {
		return nil, hint.Wrap(fmt.Errorf("which command should run in %s?", node),
			"to open a shell, use `ddsctl lab shell %s`", node)
	}
	return words, nil
}

// exec runs a command in a container and returns its exit code as exit.Status.
func exec(ctx context.Context, ws *workspace.Workspace, o execOptions, id string, command []string) error {
	client, err := ws.Engine(ctx)
	if err != nil {
		return err
	}
	spec := engine.ExecSpec{Command: command, User: o.user, WorkDir: o.workDir, Env: o.env, Stdin: ws.Stdin, Stdout: ws.Stdout, Stderr: ws.Stderr}
	in, inTTY := console.Terminal(ws.Stdin)
	out, outTTY := console.Terminal(ws.Stdout)
	if inTTY && !outTTY || inTTY && o.noTTY {
		spec.Stdin = nil // a command with piped output must not consume what the user types
	}
	if inTTY && outTTY && !o.noTTY {
		restore, err := terminal(ctx, ws.Console, in, out, &spec)
		if err != nil {
			return err
		}
		defer restore()
	}

	var refusal diagnosis.ExecRefusal
	spec.Stdout, spec.Stderr = refusal.Watch(spec.Stdout), refusal.Watch(spec.Stderr)
	code, err := client.Exec(ctx, id, spec)
	if refusal.LacksProgram(command[0], code, err) {
		const notFound = 127 // as in a shell
		return &missingProgram{exit.Status(cmp.Or(code, notFound))}
	}
	if err = errors.Join(err, refusal.Flush()); err != nil {
		return err
	}
	if code != 0 {
		return exit.Status(code)
	}
	return nil
}

// terminal connects this terminal to the command: all keys go there (Ctrl-C, too), and size changes are passed on.
// restore undoes it.
func terminal(ctx context.Context, con *console.Console, in, out *os.File, spec *engine.ExecSpec) (restore func(), err error) {
	leaveRaw, err := console.Raw(in)
	if err != nil {
		return nil, err
	}
	watching, stop := context.WithCancel(ctx)
	sizes := make(chan engine.TerminalSize, 1)
	sizeOf(out, sizes) // the command starts with the right size
	done := make(chan struct{})
	go func() {
		defer close(done)
		watchSize(watching, out, sizes)
	}()
	spec.TTY, spec.Resize = true, sizes
	if name := os.Getenv("TERM"); name != "" {
		spec.Env = append([]string{"TERM=" + name}, spec.Env...)
	}
	return func() {
		stop()
		<-done
		leaveRaw()
	}, nil
}

// sizeOf sends the terminal's current size. It replaces an older size that was not received yet.
func sizeOf(terminal *os.File, sizes chan engine.TerminalSize) {
	columns, rows, err := term.GetSize(int(terminal.Fd()))
	if err != nil || columns <= 0 || rows <= 0 {
		return
	}
	select {
	case <-sizes:
	default:
	}
	sizes <- engine.TerminalSize{Rows: uint(rows), Columns: uint(columns)}
}
