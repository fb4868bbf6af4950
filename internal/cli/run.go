// Package cli assembles the commands of ddsctl and runs a command line. Its subpackages contain one group of commands
// each.
package cli

import (
	"context"
	"errors"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	_ "github.com/ddsctl/ddsctl/internal/cli/gcdelay" // shortens the start
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/network"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/lib/suspension"
)

// Main runs ddsctl with the arguments and the streams of this process, and returns its exit code. If a signal has
// interrupted the command before its planned end, that signal ends the process.
func Main() int {
	ctx, received := untilInterrupted()
	con := console.New(os.Stdin, os.Stdout, os.Stderr)
	cmd, run := prepare(workspace.ConfigFromEnv(), con, os.Args[1:])
	if !isRole(cmd.CommandPath()) { // they have no terminal, and SIGHUP makes some of them reload
		ctx = untilClosedPipe(untilHangup(ctx))
		suspension.Listen()
	}

	code := runAndReport(ctx, con, cmd.CommandPath(), run)
	if (code == closedPipeCode && closedPipe() != nil) || errors.Is(context.Cause(ctx), errClosedPipe) {
		return endWithClosedPipe()
	}
	if ctx.Err() == nil || isOpenEnded(cmd) || con.OpenEnded.Load() {
		return code
	}
	return endWithSignal(received)
}

// Run executes ddsctl once and returns its exit code. If ctx ends, a command that has nothing to clean up may still be
// running afterwards, so the streams must be safe for concurrent use, as files are.
func Run(ctx context.Context, args []string, stdin io.Reader, stdout, stderr io.Writer) int {
	con := console.New(stdin, stdout, stderr)
	cmd, run := prepare(workspace.ConfigFromEnv(), con, args)
	return runAndReport(ctx, con, cmd.CommandPath(), run)
}

// runAndReport runs a prepared command, prints its error, and returns its exit code.
func runAndReport(ctx context.Context, con *console.Console, name string, run func(context.Context) error) int {
	if !slices.Contains(abandonable, name) {
		return con.Report(ctx, withPipeStatus(ctx, run(ctx)))
	}
	_, err := stoppable.Call(ctx, func() (struct{}, error) { return struct{}{}, run(ctx) })
	return con.Report(ctx, withPipeStatus(ctx, err))
}

// execute runs a command line of the dashboard to its end. Its flags override config. The dashboard lets users append
// to its command lines, so a repeated flag is intended and gets no warning.
func execute(ctx context.Context, config workspace.Config, con *console.Console, args []string) error {
	if len(args) > 1 && args[0] == cobra.ShellCompNoDescRequestCmd && !canComplete(args[1:]) {
		return nil
	}

	ws := workspace.New(config, con)
	defer ws.Close()
	root := Root(ws)
	root.SetArgs(args)
	cmd, _, _ := root.Find(args) // the root itself if there is no such command
	addDebugLog(cmd, con)
	return executeLine(ctx, root, args)
}

// prepare returns the command that a command line calls, and a function that runs it.
func prepare(
	config workspace.Config, con *console.Console, args []string,
) (*cobra.Command, func(context.Context) error) {
	ws := workspace.New(config, con)
	root := Root(ws)
	cmd := setCommandLine(root, args)
	addDebugLog(cmd, con)

	return cmd, func(ctx context.Context) error {
		defer ws.Close()
		return executeLine(network.ObserveCalls(ctx, con.ObserveCall), root, args)
	}
}

// setCommandLine gives a user's command line to the tree, and returns the command that it calls.
func setCommandLine(root *cobra.Command, args []string) *cobra.Command {
	root.SetArgs(args)
	cmd, own, _ := root.Find(args)  // the root itself if there is no such command
	if !isRole(cmd.CommandPath()) { // programs start them, and read their output
		command.WarnOfRepeats(cmd, own)
	}
	return cmd
}

// isRole reports whether a command is one of the programs that run inside a lab.
func isRole(name string) bool { return strings.HasPrefix(name, "ddsctl node ") }

// abandonable lists the commands that only read, calculate and print. They have nothing to clean up, so Ctrl-C does not
// wait for them. Other commands abandon single steps with stoppable.Call, and then finish their cleanup.
var abandonable = []string{
	"ddsctl exercise grade",
	"ddsctl lab export",
	"ddsctl lab lint",
	"ddsctl scenario lint",
	"ddsctl scenario report",
	"ddsctl scenario show",
	"ddsctl traffic compare",
}
