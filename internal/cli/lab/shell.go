package lab

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/labshell"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/hint"
)

func newShellCommand(ws *workspace.Workspace) *cobra.Command {
	var o execOptions
	cmd := &cobra.Command{
		Use:   "shell [LAB] [NODE | -- COMMAND [ARG...]]",
		Short: "Open a shell with real clients in a running lab, or one in a node",
		Long: `Without NODE, opens a shell on the lab's networks. It has curl, dig, nc, jq,
redis-cli, etcdctl, mariadb, kcat, the memcached tools, and Python with client
libraries. It reaches each service by its name. Its image is built the first
time. In the dashboard, its requests come from the client. With -- COMMAND, runs
only that command there.

With NODE, opens the shell of that node's own image.`,
		Example: `  ddsctl lab shell
  ddsctl lab shell etcd-leases -- etcdctl lease list
  ddsctl lab shell kafka-pubsub -- python3 - < consumer.py
  ddsctl lab shell redis-1
  ddsctl lab shell -u root sharded-redis twemproxy`,
		ValidArgsFunction: command.CompleteNodes(ws, 1, false),
		RunE: func(cmd *cobra.Command, args []string) error {
			if dash := cmd.ArgsLenAtDash(); dash >= 0 {
				return labShell(cmd.Context(), ws, o, args[:dash], args[dash:])
			}
			return labShell(cmd.Context(), ws, o, args, nil)
		},
	}
	execFlags(cmd, &o)
	command.LabFlag(cmd, ws)
	return cmd
}

func labShell(ctx context.Context, ws *workspace.Workspace, o execOptions, names, program []string) error {
	const labAndNode = 2
	if len(names) > labAndNode {
		return errShellArguments
	}
	lab, nodes, err := ws.SplitExisting(ctx, names, workspace.PickFirst)

	switch {
	case err != nil:
		return err
	case len(nodes) == 0:
		return shellOnNetworks(ctx, ws, o, lab, program)
	case len(nodes) == 1 && len(program) == 0:
		return shellInNode(ctx, ws, o, lab, nodes[0])
	}
	return errShellArguments
}

var errShellArguments = exit.Usagef("too many arguments: run a command with `ddsctl lab shell [LAB] -- COMMAND`, " +
	"or in a node with `ddsctl lab exec NODE COMMAND`")

func shellOnNetworks(
	ctx context.Context, ws *workspace.Workspace, o execOptions, lab workspace.Lab, program []string,
) error {
	if err := lab.RequireRunning(); err != nil {
		return err
	}
	definition, _ := ws.Definition(ctx, lab) // without it, the shell has no suggestions
	welcome := labshell.WelcomeTo(lab.Name, definition)
	o.env = append(welcome.Environment(), o.env...)

	_, typed := console.Terminal(ws.Stdin)
	interactive := typed && len(program) == 0
	line := labshell.Command(program)
	if interactive {
		line = labshell.Interactive(output.Plain(welcome.Greeting()))
	}

	return labshell.With(ctx, ws, lab, func(ctx context.Context, container string) error {
		err := exec(ctx, ws, o, container, line)
		if interactive && ctx.Err() != nil {
			fmt.Fprintln(ws.Stderr) // the cursor is behind its prompt
		}
		return err
	})
}

func shellInNode(ctx context.Context, ws *workspace.Workspace, o execOptions, lab workspace.Lab, name string) error {
	node, err := runningNode(lab, name)
	if err != nil {
		return err
	}
	client, err := ws.Engine(ctx)
	if err != nil {
		return err
	}

	if has, err := workspace.HasShell(ctx, client, node.ID); err == nil && !has {
		return hint.Wrap(
			fmt.Errorf("%s has no shell: its image %s does not contain %s", name, node.Image, workspace.AnyShell[0]),
			"`ddsctl lab shell %s` opens one on the lab's networks; `ddsctl lab logs %s` shows what the node does",
			lab.Name, name)
	}
	return exec(ctx, ws, o, node.ID, workspace.AnyShell)
}
