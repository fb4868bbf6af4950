package lab

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/exit"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/output"
	"github.com/ddsctl/ddsctl/internal/base/text/hint"
	"github.com/ddsctl/ddsctl/internal/userdata"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
)

type downOptions struct {
	word          string // the lab as the user has named it, or ""
	all           bool
	keepVolumes   bool
	deleteVolumes bool // the user has decided, so there is no question
	dryRun        bool
	timeout       time.Duration
}

func newDownCommand(ws *workspace.Workspace) *cobra.Command {
	var o downOptions
	cmd := &cobra.Command{
		Use:   "down [LAB|DIR]",
		Short: "Remove a running lab with its containers, networks and volumes",
		Long: `Removes everything that ddsctl created for a lab, and nothing else. It also
works if the lab was interrupted while it was starting, or if its folder is
gone. An attached project is only detached, and keeps running. Only root can
remove the lab of another user.

For a project of your own, ddsctl names the volumes in a terminal, and asks
before it deletes them, unless you add --volumes. In a script, it deletes them
without asking, unless they were kept by an earlier "lab down". It never deletes
volumes that belong to another folder, or that Docker Compose has taken over.

If LAB is running only under another name, ddsctl asks for confirmation in a
terminal.`,
		Example: `  ddsctl lab down                     the only running lab
  ddsctl lab down sharded-redis
  ddsctl lab down --all               all your labs
  ddsctl lab down --keep-volumes      keep its data for next time`,
		Args:              command.Positional(cobra.MaximumNArgs(1)),
		ValidArgsFunction: command.CompleteLab(ws),
		SuggestFor:        []string{"stop", "rm", "remove", "delete", "destroy"},
		RunE:              func(cmd *cobra.Command, args []string) error { return labDown(cmd.Context(), ws, cmd, o, args) },
	}
	flags := cmd.Flags()
	flags.BoolVar(&o.all, "all", false, "remove all your labs, running or stopped")
	flags.BoolVar(&o.keepVolumes, "keep-volumes", false, "do not remove the lab's volumes")
	flags.BoolVar(&o.dryRun, "dry-run", false, "show what would be removed, without removing anything")
	flags.DurationVar(&o.timeout, "timeout", 0, "how long containers may take to stop before they are killed, such as 10s (default: their own stop_grace_period, or a short time)")
	command.FormatFlag(cmd, ws.Console)
	command.LabArgument(cmd)
	return cmd
}

func labDown(ctx context.Context, ws *workspace.Workspace, cmd *cobra.Command, o downOptions, args []string) error {
	if o.all && len(args) > 0 {
		return exit.Usagef("give either a lab or --all, not both")
	}
	if err := command.RequireNonEmptyLab(cmd, args); err != nil {
		return err
	}
	if len(args) > 0 {
		o.word = args[0]
	}
	o.deleteVolumes = cmd.Flags().Changed("volumes")

	all, err := ws.Labs(ctx)
	if err != nil {
		return err
	}
	own := workspace.Having(all, workspace.Running, workspace.Stopped, workspace.Absent)
	names, unsure := workspace.Names(own), error(nil)
	if !o.all {
		name, err := ws.DownName(ctx, all, args)
		if name == "" {
			return err
		}
		names, unsure = []string{name}, err
	}
	options := lifecycle.DownOptions{DryRun: o.dryRun}
	if cmd.Flags().Changed("timeout") {
		options.Grace = &o.timeout
	}
	results, failed := []workspace.DownResult{}, error(nil)
	for _, name := range names {
		lab, err := wholeLab(ctx, ws, own, name)
		if err != nil {
			return err
		}
		if err := confirmCopy(ctx, ws, o, lab); err != nil {
			return err
		}
		if options.KeepVolumes, err = keepsVolumes(ctx, ws, o, lab); err != nil {
			return err
		}

		result, err := ws.DownOrDetach(ctx, own, name, options)
		failed = errors.Join(failed, err)
		switch {
		case err != nil:
		case unsure != nil && !result.Changed:
			failed = errors.Join(failed, unsure)
		default:
			ws.SayDown(result)
			if lab.TakenOver() {
				ws.Say("the containers that Docker Compose has created stay; `docker compose -p %s stop` stops them",
					name)
			}
			if !o.keepVolumes {
				sayProtected(ws, lab, o.dryRun)
			}
			results = append(results, result)
		}
	}
	if others := o.all && ws.SayForeign(ctx); len(names) == 0 && !others {
		ws.Say("no lab is running: nothing to remove")
	}
	if ws.Format != output.Table {
		failed = errors.Join(ws.Print(results, nil, nil), failed)
	}
	return failed
}

// wholeLab returns one of the labs together with the objects of Docker Compose, which a list of labs leaves out. It
// returns the zero Lab if none has the name.
func wholeLab(ctx context.Context, ws *workspace.Workspace, labs []workspace.Lab, name string) (workspace.Lab, error) {
	i := slices.IndexFunc(labs, func(l workspace.Lab) bool { return l.Name == name })
	if i < 0 {
		return workspace.Lab{}, nil
	}

	lab := labs[i]
	ws.SayOwner(lab)
	if len(userdata.Volumes(lab.State)) == 0 {
		return lab, nil
	}

	client, err := ws.Engine(ctx)
	if err != nil {
		return lab, err
	}
	lab.State, err = client.State(ctx, name)

	return lab, err
}

// confirmCopy asks in a terminal before a lab is removed that the user has named only by its original.
func confirmCopy(ctx context.Context, ws *workspace.Workspace, o downOptions, lab workspace.Lab) error {
	byOriginal := o.word != "" && o.word == lab.Slug && o.word != lab.Name
	if !canAsk(ws) || !byOriginal || o.dryRun || lab.Attached() {
		return nil
	}

	agreed, err := ws.Confirm(ctx, fmt.Sprintf("No lab of yours is named %s. Remove its copy %s?", lab.Slug, lab.Name))
	if err != nil || agreed {
		return err
	}

	return hint.Wrap(errors.New("nothing was removed"), "`ddsctl lab status` shows your labs")
}
