package traffic

import (
	"context"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/hint"
	trafficclient "github.com/ddsctl/ddsctl/scenarios/traffic/client"
)

type trafficSetOptions struct {
	workload      workloadFlags
	pause, resume bool
}

func newSetCommand(ws *workspace.Workspace) *cobra.Command {
	var o trafficSetOptions
	cmd := &cobra.Command{
		Use:   "set [LAB] [WORKLOAD]",
		Short: "Change running traffic",
		Long: `Changes a running workload, or all of the lab's workloads if you name none.
Settings that you do not mention stay the same. A new rate or arrival takes
effect at once. --keys and --mix replace the previous settings as a whole.`,
		Example: `  ddsctl traffic set --rate 2000
  ddsctl traffic set sharded-redis shop --keys zipfian --zipf 1.2
  ddsctl traffic set --ramp-to 5000 --ramp-over 1m
  ddsctl traffic set sharded-redis shop --pause`,
		ValidArgsFunction: command.CompleteLab(ws),
		RunE: func(cmd *cobra.Command, args []string) error {
			return trafficSet(cmd.Context(), ws, cmd.Flags(), o, args)
		},
	}
	o.flags(cmd)
	command.FormatFlag(cmd, ws.Console)
	command.LabFlag(cmd, ws)
	return cmd
}

func (o *trafficSetOptions) flags(cmd *cobra.Command) {
	o.workload.addChanges(cmd)
	cmd.Flags().BoolVar(&o.pause, "pause", false, "pause: send no more requests")
	cmd.Flags().BoolVar(&o.resume, "resume", false, "resume after a pause")
}

func trafficSet(ctx context.Context, ws *workspace.Workspace, flags changed, o trafficSetOptions, args []string) error {
	if err := exclusive(flags, [2]string{"pause", "resume"}); err != nil {
		return err
	}
	change, err := o.change(flags)
	if err != nil {
		return err
	}
	if change.Empty() {
		return exit.AsUsage(hint.Wrap(fmt.Errorf("nothing to change: no setting given"), "for example: ddsctl traffic set --rate 2000 (see `ddsctl traffic set --help`)"))
	}
	return withTraffic(ctx, ws, args, func(c *trafficclient.Client, names []string) error {
		if len(names) > 1 {
			return exit.Usagef("give the name of one workload, or none to change all: %s", strings.Join(names, " "))
		}
		name := strings.Join(names, "")
		statuses, err := c.Set(ctx, name, change)
		if err != nil {
			return err
		}
		return printLoads(ws.Console, statuses)
	})
}

// change returns the change that the flags describe. --pause=false means the same as --resume.
func (o *trafficSetOptions) change(flags changed) (workload.Change, error) {
	change, err := o.workload.change(flags)
	paused := o.pause
	if flags.Changed("resume") {
		paused = !o.resume
	}
	if flags.Changed("pause") || flags.Changed("resume") {
		change.Pause = &paused
	}
	return change, err
}

// change returns the change that the flags of a workload describe.
func (f *workloadFlags) change(flags changed) (workload.Change, error) {
	var c workload.Change
	var spec workload.Spec
	switch {
	case flags.Changed("rate") && !flags.Changed("arrival") && !flags.Changed("ramp-to") && !flags.Changed("steps"):
		c.Rate = &f.rate // the arrival process stays the same
	case flags.Changed("rate"), flags.Changed("arrival"), flags.Changed("steps"), flags.Changed("ramp-to"):
		if err := f.load(&spec, flags); err != nil {
			return c, err
		}
		c.Arrival = &spec.Arrival
	}
	f.about(&spec, flags)
	if flags.Changed("keys") || flags.Changed("key-count") || flags.Changed("key-prefix") || flags.Changed("zipf") || flags.Changed("hot-fraction") || flags.Changed("hot-share") {
		c.Keys = &spec.Keys
	}
	if flags.Changed("value-size") {
		c.Values = &spec.Values
	}
	if err := f.operations(&spec, flags); err != nil {
		return c, err
	}
	spec, err := spec.Bind(workspace.Variables(), nil)
	if err != nil {
		return c, exit.AsUsage(err)
	}
	c.Mix, c.Variables = spec.Mix, spec.Inputs.Variables
	return c, nil
}
