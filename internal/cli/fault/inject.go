package fault

import (
	"context"
	"errors"
	"math/rand/v2"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// injectOptions are the options that all kinds of faults have.
type injectOptions struct {
	lasts  time.Duration
	links  []string
	random bool
	share  string
	seed   uint64
	params paramFlags
}

func newInjectCommand(ws *workspace.Workspace) *cobra.Command {
	cmd := command.Group("inject", "Inject a fault into nodes or links",
		`Injects a fault into a running lab. TARGET is a node (redis-2), a service
(redis, which means all of its nodes), a wildcard ('redis-*'), or a label from
the Compose file (label:tier=cache). Link faults also accept a->b (one direction)
and a<->b (both directions). Put wildcards and arrows in quotes, because a shell
would interpret them. The name "host" stands for the lab's machine, "outside" for
everything outside the lab's networks, and "client" for the traffic client.`)
	cmd.Use = "inject KIND [LAB] TARGET..."
	cmd.Example = `  ddsctl fault inject kill redis-2 --for 10s
  ddsctl fault inject delay 'twemproxy->redis-2' --delay 100ms --jitter 10ms
  ddsctl fault inject partition etcd-1,etcd-2 etcd-3
  ddsctl fault inject kill 'redis-*' --random --seed 7
  ddsctl fault inject pause 'redis-*' --share 50%`
	for _, kind := range fault.Kinds() {
		cmd.AddCommand(newInjectKindCommand(ws, kind.Help()))
	}
	return cmd
}

func newInjectKindCommand(ws *workspace.Workspace, help fault.Help) *cobra.Command {
	o := injectOptions{}
	cmd := &cobra.Command{
		Use:               help.Name + " [LAB] TARGET...",
		Short:             strings.ToUpper(help.Summary[:1]) + help.Summary[1:],
		SuggestFor:        fault.Synonyms(help.Name),
		Example:           "  ddsctl fault inject " + help.Example,
		ValidArgsFunction: command.CompleteNodes(ws, 0, true),
		RunE: func(cmd *cobra.Command, args []string) error {
			if cmd.Flags().Changed("for") && o.lasts <= 0 {
				return exit.Usagef("--for needs a time above 0, such as 10s; without --for the fault stays until you heal it")
			}
			if !cmd.Flags().Changed("seed") {
				o.seed = rand.Uint64N(1_000_000) // short enough to type it again
			}
			return faultInject(cmd.Context(), ws, help, o, args)
		},
	}
	flags := cmd.Flags()
	flags.DurationVar(&o.lasts, "for", 0, "heal the fault after this time, such as 10s (default: it stays until you heal it)")
	flags.BoolVar(&o.random, "random", false, "pick one of the targets at random, or one of all nodes if no target is given")
	flags.StringVar(&o.share, "share", "", "pick this percentage of the targets at random, such as 50% (at least one target)")
	flags.Uint64Var(&o.seed, "seed", 0,
		"seed for --random and --share: the same seed picks the same targets (default: a new seed each time)")
	if help.On == fault.OnLinks {
		flags.StringArrayVar(&o.links, "link", nil, "link to target, as a->b (may be repeated)")
	}
	o.params = addParamFlags(flags, help)
	command.FormatFlag(cmd, ws.Console)
	command.Needs(cmd, "seed", "random", "share")
	command.LabFlag(cmd, ws)
	return cmd
}

func faultInject(ctx context.Context, ws *workspace.Workspace, help fault.Help, o injectOptions, args []string) error {
	spec := fault.Spec{Kind: help.Name, For: o.lasts, Random: o.random, Seed: o.seed}
	if o.share != "" {
		if err := spec.SetShare(o.share); err != nil {
			return exit.AsUsage(err)
		}
	}
	// Validate before looking for a lab, which may take longer. The first argument may be the lab's name.
	spec.Targets = append(append([]string(nil), args...), o.links...)
	if _, err := o.params.specs(spec); err != nil {
		return exit.AsUsage(err)
	}
	split := func(running []workspace.Lab, args []string) (workspace.Lab, []string, error) {
		return pickFault(running, args, len(o.links) > 0 || spec.Random)
	}
	picked, words, release, err := ws.SplitSteady(ctx, args, split)
	if err != nil {
		return err
	}
	defer release()
	spec.Targets = append(append([]string(nil), words...), o.links...)
	specs, err := o.params.specs(spec)
	if err != nil {
		return exit.AsUsage(err)
	}
	lab, err := ws.OpenFaults(ctx, picked)
	if err != nil {
		return err
	}
	defer lab.Close()
	done := ws.Waiting("the fault to take effect")
	faults, err := injectAll(ctx, lab, specs)
	done()
	if err != nil {
		return err
	}
	if spec.Random {
		picked := make([]string, len(faults))
		for i, f := range faults {
			picked[i] = f.Target
		}
		ws.Say("picked at random with seed %d: %s", o.seed, strings.Join(picked, " "))
	}
	return printFaults(ws.Console, faults)
}

// injector is a lab that takes faults.
type injector interface {
	faultList
	Inject(ctx context.Context, spec fault.Spec) ([]telemetry.Fault, error)
}

// injectAll injects the faults of all specs. If one of them fails, it heals the earlier ones.
func injectAll(ctx context.Context, lab injector, specs []fault.Spec) (all []telemetry.Fault, _ error) {
	for _, spec := range specs {
		faults, err := lab.Inject(ctx, spec)
		if err == nil && fault.TraitsOf(spec.Kind).Scope == fault.ScopeRequests {
			faults, err = checkTraffic(ctx, lab, faults)
		}
		if err != nil {
			for _, f := range all {
				err = errors.Join(err, lab.Heal(context.WithoutCancel(ctx), f.ID))
			}
			return nil, err
		}
		all = append(all, faults...)
	}
	return all, nil
}

// pickFault splits [LAB] TARGET... like pickFirst. A lab's name on its own only counts as a target if a node has the
// same name.
func pickFault(labs []workspace.Lab, args []string, elsewhere bool) (workspace.Lab, []string, error) {
	if len(args) == 0 && elsewhere || len(args) > 0 && fault.IsTarget(args[0]) {
		l, err := workspace.Pick(labs, "")
		return l, args, err
	}
	return workspace.PickFirst(labs, args)
}
