package scenario

import (
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/run/scenario"
	"github.com/ddsctl/ddsctl/internal/workspace"
)

func newRunCommand(ws *workspace.Workspace) *cobra.Command {
	o := scenario.Options{Repeat: 1, Format: string(output.Table)}
	cmd := &cobra.Command{
		Use:   "run SCENARIO|FILE",
		Short: "Run a scenario on its lab, and check its expectations",
		Long: `Runs a scenario: heals active faults, runs the phases, heals again, and checks
the expectations. The data and the report are saved in a new folder.

A running lab is used as it is, unless the scenario names variants. It gets its
variant, replicas and traffic back afterwards. If the lab is not running, the
scenario runs on a private copy of the lab and its data, which is removed
afterwards unless you use --keep.

If you interrupt the run (Ctrl-C), its faults are healed and the report covers
the time until then.

Exits with code 0 if every expectation holds, and with code 4 if one fails or
could not be evaluated.`,
		Example: `  ddsctl scenario run shard-loss
  ddsctl scenario run shard-loss --seed 7 --repeat 5
  ddsctl scenario run ./tests/loss.yaml -o junit > junit.xml     in CI
  ddsctl scenario run auto-eject --keep                          run two designs in turn; leave the lab running`,
		Args:              command.Positional(cobra.ExactArgs(1)),
		ValidArgsFunction: completeScenarios,
		RunE:              func(cmd *cobra.Command, args []string) error { return scenario.Run(cmd.Context(), ws, o, args[0]) },
	}
	flags := cmd.Flags()
	flags.StringVar(&o.Name, "name", "", "name of the running lab (default: "+workspace.LabVariable+" if it names a run of this lab, otherwise the lab's own name)")
	flags.Uint64Var(&o.Seed, "seed", 0, "random seed (default: the scenario's own)")
	flags.IntVar(&o.Repeat, "repeat", o.Repeat, "number of runs")
	flags.BoolVar(&o.Keep, "keep", false, "keep the lab running if this command started it")
	flags.StringVar(&o.Out, "out", "", "folder to save the runs in (default: ddsctl/runs below XDG_STATE_HOME)")
	command.TrustFlag(cmd, &o.Trust)
	command.AllowHostFlag(cmd, ws)
	flags.StringVarP(&o.Format, "output", "o", o.Format, "output format: table, json or junit")
	_ = cmd.RegisterFlagCompletionFunc("output", cobra.FixedCompletions(scenario.ResultFormats, cobra.ShellCompDirectiveNoFileComp))
	command.LabFlag(cmd, ws)
	cmd.Flags().Lookup("lab").Usage = "use this running lab, and never start one (--name starts it if necessary)"
	return cmd
}
