package attach

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/userdata"
)

// NewDetachCommand returns `ddsctl detach`.
func NewDetachCommand(ws *workspace.Workspace) *cobra.Command {
	force := false
	cmd := &cobra.Command{
		Use:   "detach [PROJECT|DIR]",
		Short: "Remove ddsctl's helpers from an attached Compose project",
		Long: `Heals all faults in an attached project, then removes ddsctl's helpers and their
data. The project itself keeps running, unchanged.

Connections that a request fault has intercepted get up to 30s to finish. If one
must be reset, a warning names it.`,
		Example: `  ddsctl detach
  ddsctl detach shop`,
		Args:              command.Positional(cobra.MaximumNArgs(1)),
		ValidArgsFunction: completeAttached(ws),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := command.RequireNonEmptyLab(cmd, args); err != nil {
				return err
			}
			lab, err := attachedLab(cmd.Context(), ws, args)
			if err != nil {
				return err
			}
			result, err := ws.Detach(cmd.Context(), lab, lifecycle.DownOptions{}, force)
			if err != nil {
				return err
			}
			ws.SayDown(result)
			if ws.Format != output.Table {
				return ws.Print(result, nil, nil)
			}
			return nil
		},
	}
	cmd.Flags().BoolVar(&force, "force", false, "remove the helpers even if a fault could not be healed")
	command.FormatFlag(cmd, ws.Console)
	command.LabArgument(cmd)
	return cmd
}

// attachedLab returns the attached project named in args or, without an argument, the only one.
func attachedLab(ctx context.Context, ws *workspace.Workspace, args []string) (workspace.Lab, error) {
	all, err := ws.Labs(ctx)
	if err != nil {
		return workspace.Lab{}, err
	}
	if len(args) == 1 {
		lab, err := workspace.Pick(all, args[0])
		switch {
		case errors.Is(err, engine.ErrNotFound), lab.Condition == workspace.Absent && !lab.Attached():
			return lab, hint.Wrap(fmt.Errorf("%s is not attached: %w", args[0], engine.ErrNotFound), "there is nothing to detach: the project has no ddsctl helpers")
		case lab.Condition == workspace.Foreign:
			return lab, lab.RequireRunning()
		case err == nil && !hasOnlyHelpers(lab):
			return lab, hint.Wrap(fmt.Errorf("%s is a lab that ddsctl started, not an attached project", lab.Name),
				"remove it with `%s`", lab.DownCommand())
		}
		return lab, err
	}
	var list []workspace.Lab
	for _, l := range all {
		if hasOnlyHelpers(l) && l.Condition != workspace.Foreign {
			list = append(list, l)
		}
	}
	if len(list) == 0 {
		return workspace.Lab{}, hint.Wrap(errors.New("no project is attached"),
			"to remove a lab, use `ddsctl lab down`")
	}
	if len(list) == 1 { // even if only its journal is left
		return list[0], nil
	}
	return workspace.Pick(list, "")
}

// hasOnlyHelpers reports whether ddsctl's part in a project ends with its helpers.
func hasOnlyHelpers(l workspace.Lab) bool {
	return l.Attached() || (l.TakenOver() && l.Exists() && !userdata.HasOwnNodes(l.State))
}

// completeAttached completes PROJECT with attached projects.
func completeAttached(ws *workspace.Workspace) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
		var list []cobra.Completion
		if len(args) == 0 {
			for _, l := range command.CompleteRunning(ws, cmd) {
				if l.Attached() {
					list = append(list, command.Completion(l))
				}
			}
		}
		return list, cobra.ShellCompDirectiveNoFileComp
	}
}
