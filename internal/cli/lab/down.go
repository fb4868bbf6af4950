package lab

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
)

type downOptions struct {
	word          string // the lab as the user has named it, or ""
	all           bool
	keepVolumes   bool
	deleteVolumes bool // the user has decided, so there is no question
	dryRun        bool
	timeout       time.Duration
	grace         *time.Duration // the timeout, if it was given
}

func newDownCommand(ws *workspace.Workspace) *cobra.Command {
	var o downOptions
	cmd := &cobra.Command{
		Use:   "down [LAB|DIR]",
		Short: "Remove a lab's containers and networks",
		Long: `Removes the containers and networks that ddsctl created for a lab, and nothing
else. It also works if the lab was interrupted while it was starting, or if its
folder is gone. An attached project is only detached, and keeps running. Only
root can remove the lab of another user.

A teaching lab goes with its volumes. The volumes of your own project stay,
unless you add --volumes or answer yes in a terminal. ddsctl never deletes
volumes that belong to another folder, or that Docker Compose created or is
using.

If LAB is running only under another name, ddsctl asks before it removes that
copy. In a script, name the copy.`,
		Example: `  ddsctl lab down                     the only running lab
  ddsctl lab down sharded-redis
  ddsctl lab down --all               all your labs
  ddsctl lab down shop --volumes      delete your project's data, too`,
		Args: func(cmd *cobra.Command, args []string) error {
			if o.deleteVolumes && o.keepVolumes {
				return exit.Usagef("use either --volumes or --keep-volumes, not both")
			}
			return command.Positional(cobra.MaximumNArgs(1))(cmd, args)
		},
		ValidArgsFunction: command.CompleteLab(ws),
		SuggestFor:        []string{"stop", "rm", "remove", "delete", "destroy"},
		RunE:              func(cmd *cobra.Command, args []string) error { return labDown(cmd.Context(), ws, cmd, o, args) },
	}
	flags := cmd.Flags()
	flags.BoolVar(&o.all, "all", false, "remove all your labs, running or stopped")
	flags.BoolVar(&o.keepVolumes, "keep-volumes", false, "keep the volumes without asking, even in a teaching lab")
	flags.BoolVarP(&o.deleteVolumes, "volumes", "v", false, "delete your project's volumes and data without asking")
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
	if cmd.Flags().Changed("timeout") {
		o.grace = &o.timeout
	}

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
	results, failed := []workspace.DownResult{}, error(nil)
	for _, name := range names {
		lab, err := wholeLab(ctx, ws, own, name)
		if err != nil {
			return err
		}
		lab, options, err := decide(ctx, ws, o, lab)
		if err != nil {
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
	if len(lab.DataVolumes()) == 0 {
		return lab, nil
	}

	client, err := ws.Engine(ctx)
	if err != nil {
		return lab, err
	}
	lab.State, err = client.State(ctx, name)

	return lab, err
}

// decide asks the questions about a lab, and returns how it is to be removed.
func decide(
	ctx context.Context, ws *workspace.Workspace, o downOptions, lab workspace.Lab,
) (_ workspace.Lab, options lifecycle.DownOptions, err error) {
	lab, wasTeaching := ws.AsItsFilesSay(ctx, lab)
	if err := confirmUnnamed(ctx, ws, o, lab); err != nil {
		return lab, options, err
	}

	options = lifecycle.DownOptions{DryRun: o.dryRun, Grace: o.grace}
	options.DeleteVolumes, err = deletesVolumes(ctx, ws, o, lab)
	options.KeepVolumes = o.keepVolumes || (wasTeaching && !options.DeleteVolumes)

	return lab, options, err
}

// confirmUnnamed asks before a lab is removed that the command has not named. Detaching needs no confirmation.
func confirmUnnamed(ctx context.Context, ws *workspace.Workspace, o downOptions, lab workspace.Lab) error {
	onlyDataIsLeft := !lab.Exists() && len(lab.DeletableVolumes()) > 0 // which has a question of its own
	harmless := lab.Name == "" || lab.Attached() || o.dryRun || (onlyDataIsLeft && !o.deleteVolumes)
	if harmless || o.all || ws.HasNamed(ctx, lab, o.word) {
		return nil
	}

	question := fmt.Sprintf("Your only lab is %s. Remove it?", lab.Name)
	instead := fmt.Sprintf("your only lab is %s; to remove it, name it: `%s`", lab.Name, lab.DownCommand())
	if o.word != "" {
		question = fmt.Sprintf("No lab of yours is named %s. Remove its copy %s?", o.word, lab.Name)
		instead = fmt.Sprintf("no lab of yours is named %s; to remove its copy: `%s`", o.word, lab.DownCommand())
	}

	agreed, err := ws.Confirm(ctx, question, instead)
	if err != nil || agreed {
		return err
	}

	return hint.Wrap(errors.New("nothing was removed"), "`ddsctl lab status` shows your labs")
}
