package scenario

import (
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/run/scenario"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/scenarios/simulate/model"
)

func newSimulateCommand(ws *workspace.Workspace) *cobra.Command {
	o := scenario.SimulateOptions{Format: string(output.Table), Within: "15%"}
	cmd := &cobra.Command{
		Use:   "simulate SCENARIO|FILE",
		Short: "Simulate a scenario in virtual time, without containers",
		Long: `Runs a scenario as a discrete-event simulation of its lab. Services are modelled
as queues, the traffic is the same as on the lab, and a simulated minute takes
well under a second. The result is checked, saved and reported like a run on the
lab. No container engine is needed.

The service times come from a model file, SCENARIO` + model.Ending + `. It is next to
the scenario's file, or in the working directory for a built-in scenario.
"ddsctl scenario measure" writes it from the running lab. You can edit it to try
thousands of nodes, another timeout, or hedged requests. If the scenario compares
several designs, your changes apply to each of them. Without a model file, the
model is derived from the lab's files with assumed service times, which the
report lists.

Exits with code 0 if every expectation holds, and with code 4 if one fails or
could not be evaluated. With --against, exits with code 0 if the two runs agree,
and with code 4 if they do not.`,
		Example: `  ddsctl scenario simulate shard-loss
  ddsctl scenario simulate shard-loss --seed 7 -o json
  ddsctl scenario simulate shard-loss --show-model > shard-loss.model.yaml    a model to edit
  ddsctl scenario simulate shard-loss --against shard-loss                    compare with its latest run on the lab`,
		Args:              command.Positional(cobra.ExactArgs(1)),
		ValidArgsFunction: completeScenarios,
		RunE:              func(cmd *cobra.Command, args []string) error { return scenario.Simulate(cmd.Context(), ws, o, args[0]) },
	}
	flags := cmd.Flags()
	flags.StringVar(&o.Model, "model", "", "file to read the model from (default: SCENARIO"+model.Ending+", if it exists)")
	flags.BoolVar(&o.ShowModel, "show-model", false, "print the model derived from the lab's files, without simulating")
	flags.Uint64Var(&o.Seed, "seed", 0, "random seed (default: the scenario's own)")
	flags.StringVar(&o.Out, "out", "", "folder to save the runs in (default: ddsctl/runs below XDG_STATE_HOME)")
	flags.StringVar(&o.Against, "against", "", "run on the lab to compare with, phase by phase; named as in scenario report")
	flags.StringVar(&o.Within, "within", o.Within, "maximum difference at which the two runs still agree")
	command.TrustFlag(cmd, &o.Trust)
	flags.StringVarP(&o.Format, "output", "o", o.Format, "output format: table, json or junit")
	_ = cmd.RegisterFlagCompletionFunc("output", cobra.FixedCompletions(scenario.ResultFormats, cobra.ShellCompDirectiveNoFileComp))
	command.Excludes(cmd, "show-model", "seed", "out", "against", "output")
	command.Needs(cmd, "within", "against")
	command.FlagAlias(cmd, "compare", "against")
	return cmd
}

func newMeasureCommand(ws *workspace.Workspace) *cobra.Command {
	o := scenario.Options{}
	cmd := &cobra.Command{
		Use:   "measure SCENARIO|FILE",
		Short: "Measure a scenario's service times, for simulations",
		Long: `Measures how long the services of a scenario's lab take to handle a request, and
writes a model for "ddsctl scenario simulate". It sends requests directly to each
service that the scenario's traffic passes through: first one request at a time,
then many at once. The lab's own traffic is paused meanwhile.

The model is written to SCENARIO` + model.Ending + ` next to the scenario's file, or in
the working directory for a built-in scenario. An existing model gets the new
times, and keeps its other values and its comments. If the lab is not running,
a private copy is started, and removed afterwards unless you use --keep.`,
		Example: `  ddsctl scenario measure shard-loss
  ddsctl scenario measure ./tests/loss.yaml --keep`,
		Args:              command.Positional(cobra.ExactArgs(1)),
		ValidArgsFunction: completeScenarios,
		RunE:              func(cmd *cobra.Command, args []string) error { return scenario.Measure(cmd.Context(), ws, o, args[0]) },
	}
	flags := cmd.Flags()
	flags.StringVar(&o.Name, "name", "", "name of the running lab (default: "+workspace.LabVariable+" if it names a run of this lab, otherwise the lab's own name)")
	flags.BoolVar(&o.Keep, "keep", false, "keep the lab running if this command started it")
	flags.StringVar(&o.Out, "out", "", "file to write the model to")
	command.TrustFlag(cmd, &o.Trust)
	command.AllowHostFlag(cmd, ws)
	command.LabFlag(cmd, ws)
	cmd.Flags().Lookup("lab").Usage = "use this running lab, and never start one (--name starts it if necessary)"
	return cmd
}
