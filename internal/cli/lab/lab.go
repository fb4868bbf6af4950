// Package lab contains the commands of `ddsctl lab`.
package lab

import (
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/workspace"
)

// NewCommand returns `ddsctl lab`.
func NewCommand(ws *workspace.Workspace) *cobra.Command {
	group := command.Group("lab", "Find labs, start them, inspect them and take them down",
		`A lab is a small distributed system that shows one pattern: a folder with a
Compose file, a lab.yaml with everything that Compose cannot express, and a
guide. ddsctl comes with a catalogue of labs, and any other folder with a
Compose file works too.

Each container of a lab is a node. A link leads from a node to one that it
connects to. The wire is ddsctl's helper that measures and breaks links.`,
		newListCommand(ws.Console), newShowCommand(ws), newUpCommand(ws), newApplyCommand(ws), newRestartCommand(ws), newScaleCommand(ws),
		newInitCommand(ws.Console), newLintCommand(ws.Console), newTestCommand(ws), newExportCommand(ws), newMigrateCommand(ws.Console), newSealCommand(ws.Console), newSchemaCommand(ws.Console),
		newStatusCommand(ws), newLogsCommand(ws), newExecCommand(ws), newShellCommand(ws), newURLCommand(ws), newWatchCommand(ws), newDownCommand(ws),
		newForwardCommand(ws),
	)
	command.Instead(group, "stop",
		"`ddsctl fault inject stop NODE` stops a node, and `ddsctl lab down --keep-volumes` the whole lab")
	command.Instead(group, "start", "`ddsctl lab up LAB` starts a lab, and `ddsctl lab restart NODE` one of its nodes")
	return group
}

func newForwardCommand(ws *workspace.Workspace) *cobra.Command {
	return &cobra.Command{
		Use:    "forward PROJECT",
		Short:  "Forward the ports of a lab in a cluster to this machine until the lab is removed",
		Hidden: true,
		Args:   command.Positional(cobra.ExactArgs(1)),
		RunE:   func(cmd *cobra.Command, args []string) error { return ws.ForwardPorts(cmd.Context(), args[0]) },
	}
}
