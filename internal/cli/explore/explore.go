// Package explore contains `ddsctl explore`.
package explore

import (
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console/output"
	exploration "github.com/ddsctl/ddsctl/internal/run/explore"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/scenarios/explore"
	"github.com/ddsctl/ddsctl/scenarios/explore/calls"
)

// NewCommand returns `ddsctl explore`.
func NewCommand(ws *workspace.Workspace) *cobra.Command {
	o := exploration.Options{}
	var headers []string
	cmd := &cobra.Command{
		Use:   "explore [LAB|DIR]",
		Short: "Try one fault after another, and measure what users notice",
		Long: `Finds the weak points of a running lab or an attached project. If the lab is not
running, it starts a private copy of the lab and its data.

It measures the healthy lab, and then tries one fault after another while the
traffic runs: nodes are killed, paused and slowed down; links are cut, delayed
and lose packets. It heals each fault and waits until the lab has recovered. If
several nodes do the same job, such as replicas, it tries only one of them. At
the end, it kills pairs of nodes.

The result lists the weak points, worst first, each with a command that
reproduces it.

With --calls, it instead looks for bugs that a single faulty call exposes. It
runs one user action in isolation, then repeats it with each fault at each call
that the action makes: the response is lost, the request arrives twice, the
caller dies before or after it, and more. It compares each try with the healthy
system: the response, container exits, writes and the next action. It needs only
--target or a workload. Invariants in lab.yaml add what users cannot see, such
as a lost job.` + command.WhichTest,
		Example: `  ddsctl explore sharded-redis --dry-run          what it would try, and how long that takes
  ddsctl explore sharded-redis --budget 3m
  ddsctl explore sharded-redis --simulated        a simulation, in seconds and without containers
  ddsctl explore ./shop --only kill --html shop.html
  ddsctl explore ./shop -o json > today.json
  ddsctl explore ./shop --compare today.json      what got better or worse since
  ddsctl explore ./shop --compare today.json --fail-if-worse -o junit > junit.xml
  ddsctl explore ./shop --save tests              scenarios that fail if it gets worse
  ddsctl explore ./shop --calls --save tests      break one call at a time
  ddsctl explore shop --calls --target http://web:8000/ --html calls.html`,
		Args:              command.Positional(cobra.MaximumNArgs(1)),
		ValidArgsFunction: command.CompleteSources,
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			if o.Headers, err = command.Headers(headers); err != nil {
				return err
			}
			if o.Simulated && !cmd.Flags().Changed("budget") {
				o.Budget = 0 // simulated time costs nearly nothing
			}
			if o.Calls && !cmd.Flags().Changed("hold") {
				o.Hold = calls.DefaultHold
			}
			return exploration.Run(cmd.Context(), ws, o, strings.Join(args, ""))
		},
	}
	flags := cmd.Flags()
	flags.DurationVar(&o.Budget, "budget", 5*time.Minute,
		"total time limit (with --simulated: simulated time, and no default); the most informative faults come first")
	flags.BoolVar(&o.Calls, "calls", false, "break one call of a user's action at a time, and show what the user gets")
	flags.StringVar(&o.Target, "target", "", "with --calls: the URL that the user requests (default: the workloads)")
	flags.StringArrayVarP(&headers, "header", "H", nil,
		"with --target: HTTP header, such as 'Authorization: Bearer ${TOKEN}' (may be repeated)")
	flags.DurationVar(&o.Hold, "hold", explore.DefaultHold,
		"how long each fault lasts (with --calls: how long a call is held, by default "+calls.DefaultHold.String()+")")
	flags.DurationVar(&o.Recovery, "recovery", explore.DefaultRecovery,
		"how long to wait for the lab to recover after a fault")
	flags.StringSliceVar(&o.Only, "only", nil, "try only these: "+strings.Join(explore.Kinds(), ", ")+
		", nodes or links such as 'redis-*', or one fault such as 'kill redis', or with --calls 'error api->db COMMIT'")
	flags.StringSliceVar(&o.Skip, "skip", nil, "leave these out")
	flags.BoolVar(&o.Restart, "restart", false, "restart nodes, in the order of depends_on, if the lab does not recover by itself, and continue")
	flags.BoolVar(&o.DryRun, "dry-run", false, "only print which faults would be tried, and how long that takes")
	flags.BoolVar(&o.Keep, "keep", false, "keep the lab running if this command started it")
	command.TrustFlag(cmd, &o.Source.Trust)
	command.AllowHostFlag(cmd, ws)
	flags.StringVar(&o.HTML, "html", "", "also write an HTML report to this file")
	flags.StringVar(&o.Save, "save", "", "folder for scenarios that reproduce the faults, with their traffic")
	flags.StringVar(&o.Compare, "compare", "",
		"earlier result (-o json) to compare with; with --calls, exit code 4 if a try is worse or unjudged")
	flags.BoolVar(&o.FailIfWorse, "fail-if-worse", false,
		"with --compare: exit with code 4 if anything got worse, or can no longer be judged")
	flags.BoolVar(&o.Simulated, "simulated", false, "explore a simulation of the lab, without containers")
	flags.StringVar(&o.Model, "model", "", "with --simulated: file with service times, from \"ddsctl scenario measure\"")
	flags.Uint64Var(&o.Seed, "seed", 1, "with --simulated: random seed for the traffic")
	flags.VarP(format{&ws.Format, &o.JUnit}, "output", "o", "output format: table, json, yaml or junit")
	_ = cmd.RegisterFlagCompletionFunc("output", cobra.FixedCompletions([]string{"table", "json", "yaml", junit}, cobra.ShellCompDirectiveNoFileComp))
	command.Excludes(cmd, "dry-run", "html", "save")
	command.Excludes(cmd, "simulated", "keep")
	command.Excludes(cmd, "calls", "restart")
	command.Needs(cmd, "header", "target")
	command.Needs(cmd, "seed", "simulated")
	command.LabArgument(cmd)
	return cmd
}

const junit = "junit"

// format is the flag for the usual output formats and JUnit.
type format struct {
	*output.Format
	junit *bool
}

// Set implements pflag.Value.
func (f format) Set(text string) error {
	if *f.junit = text == junit; !*f.junit && f.Format.Set(text) != nil {
		return fmt.Errorf("unknown format %q: use table, json, yaml or junit", text)
	}
	return nil
}
