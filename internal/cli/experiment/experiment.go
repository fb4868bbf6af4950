// Package experiment contains `ddsctl experiment`.
package experiment

import (
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/run/experiment"
	"github.com/ddsctl/ddsctl/internal/workspace"
)

// NewCommand returns `ddsctl experiment`.
func NewCommand(ws *workspace.Workspace) *cobra.Command {
	var o experiment.Options
	cmd := &cobra.Command{
		Use:   "experiment LAB|DIR [NAME]",
		Short: "Compare a lab's designs, or your own change, under one failure",
		Long: `Applies the same failure to each design, and prints a table that compares them
with the control. It runs all experiments of the lab, or the one with this NAME.
It works on a private copy, so your running lab and your files stay as they are.
Without a container engine, it prints the recorded tables of a catalogue lab.

With --before, it tests a change to a Compose project in Git. That revision is
the control, and the working tree is the design. Both go through at least five
rounds of start, fault and recovery, each with new containers and volumes.
The figures are failed requests, the slowest responses, the time to recover and
the invariants of lab.yaml. A gain only counts if it exceeds the spread between
the rounds, and a change only passes once the rounds have ruled out harm.
Without --fault, the two are compared in the experiments of lab.yaml.

The exit code is 0 if each design has done what it should, 4 if one has not, and
1 if the experiment could not tell. A change should help, unless you add
--should not-harm, which suits most pull requests. Without a container engine,
the exit code is 3, even if recorded tables were printed.` + command.WhichTest,
		Example: `  ddsctl experiment sharded-redis
  ddsctl experiment circuit-breaker -o markdown > table.md
  ddsctl experiment . --before main --fault 'pause db' --target http://web:8080/
  ddsctl experiment . --before main --fault 'restart db' --should not-harm`,
		Args: command.Positional(cobra.RangeArgs(1, 2)),
		ValidArgsFunction: func(cmd *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
			if len(args) > 0 {
				return experiment.Names(cmd.Context(), args[0]), cobra.ShellCompDirectiveNoFileComp
			}
			return command.CompleteSources(cmd, args, word)
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			o.Ref, o.Name = args[0], strings.Join(args[1:], "")
			return experiment.Run(cmd.Context(), ws, o)
		},
	}

	flags := cmd.Flags()
	flags.StringVar(&o.Before, "before", "", "Git `revision` to compare the working tree with, such as main or HEAD")
	flags.StringArrayVar(&o.Faults, "fault", nil,
		"with --before: the `fault`, in the words of \"fault inject\", such as 'pause db' (may be repeated)")
	flags.StringVar(&o.Target, "target", "",
		"with --before: the `URL` that users request (default: the workloads of lab.yaml)")
	flags.StringVar(&o.Should, "should", "",
		"with --before: the `goal` of the change, help or not-harm (default: help)")
	_ = cmd.RegisterFlagCompletionFunc("should",
		cobra.FixedCompletions(experiment.Goals, cobra.ShellCompDirectiveNoFileComp))
	flags.StringVarP(&o.Format, "output", "o", "table", "output `format`: "+experiment.FormatNames)
	_ = cmd.RegisterFlagCompletionFunc("output",
		cobra.FixedCompletions(experiment.Formats, cobra.ShellCompDirectiveNoFileComp))
	command.TrustFlag(cmd, &o.Trust)
	command.AllowHostFlag(cmd, ws)
	command.LabArgument(cmd)
	return cmd
}
