package lab

import (
	"context"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/console/overwrite"
	"github.com/ddsctl/ddsctl/internal/learn/labtest"
	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/lib/zstdfile"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

func newTestCommand(ws *workspace.Workspace) *cobra.Command {
	var options labtest.Options
	var record string
	cmd := &cobra.Command{
		Use:   "test DIR",
		Short: "Test a lab that you have written: its claims, exercises and solutions",
		Long: `Starts a private copy of the lab, and tests its lesson, experiments, program and
incidents. The copy has its own name, volumes, ports and images, and is removed
at the end. Your running lab, your files and your progress stay as they are.

  lesson        What the lesson claims must happen. Each task must fail on the
                untouched lab, and pass with the solution in the answers file.
                Each wrong solution must fail at the check that it names.
  experiments   Each design must have its declared effect. A placebo, which only
                adds a comment and restarts the same nodes, must have none.
  program       In "ddsctl implement", the starters must fail and the solutions
                must pass.
  incidents     Users must notice each incident. The symptom that identifies it
                must appear, and its fix must help.
  saboteurs     Wrong solutions that ddsctl derives, such as a program that does
                nothing, must neither pass a task nor solve an incident.

--only walkthrough plays the lesson without its wrong solutions. If you combine
saboteurs with other parts, only the saboteurs of those parts run. --record
saves what was observed in the lesson and the incidents, for ddsctl dash --replay.
If only experiments are tested, it saves the first of them.

The commands of the guide, of solutions and of incidents run only with --trust.
The exit code is 4 if something fails or could not be tested.`,
		Example: `  ddsctl lab test ./mine --trust
  ddsctl lab test ./mine --trust --only lesson -o json
  ddsctl lab test ./mine --trust --only walkthrough --record mine.jsonl.zst`,
		Args: command.Positional(cobra.ExactArgs(1)),
		ValidArgsFunction: func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
			return nil, cobra.ShellCompDirectiveFilterDirs
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			if record != "" {
				return recordLabTest(cmd.Context(), ws, args[0], options, record)
			}
			return labTest(cmd.Context(), ws, args[0], options)
		},
	}
	command.TrustFlag(cmd, &options.Trusted)
	command.AllowHostFlag(cmd, ws)
	cmd.Flags().StringSliceVar(&options.Only, "only", nil,
		"test only these `parts`: lesson, walkthrough, experiments, incidents, program, saboteurs, "+
			"an exercise's ID, experiment-NAME, or case-SEED")
	cmd.Flags().StringVar(&record, "record", "",
		"save the measurements, output and verdicts to this `file` (.jsonl, or .jsonl.zst to compress it)")
	command.FormatFlag(cmd, ws.Console)
	return cmd
}

// recordLabTest also saves the recording of a test that has failed or was interrupted, because it shows why. Only
// the recording of a test that has passed replaces a file.
func recordLabTest(
	ctx context.Context, ws *workspace.Workspace, dir string, options labtest.Options, file string,
) error {
	if err := overwrite.Check("--record", file, dir); err != nil {
		return err
	}
	options.Recorder = &recording.Recorder{}
	err := labTest(ctx, ws, dir, options)
	recorded := options.Recorder.Recording()
	if len(recorded.Snapshots) == 0 {
		ws.Warn(file + " was not written, because no lesson, incident or experiment was played")
		return err
	}

	write := func(w io.Writer) error { return zstdfile.Write(file, w, recorded.Write) }
	written, saveErr := overwrite.Save(ws.Console, file, err == nil, write)
	if saveErr != nil {
		return fmt.Errorf("save the recording %s: %w", file, saveErr)
	}
	ws.Say("wrote %s", written)
	return err
}

func labTest(ctx context.Context, ws *workspace.Workspace, dir string, options labtest.Options) error {
	count, notStarted := map[expect.Verdict]int{}, 0
	report, err := labtest.Run(ctx, ws, dir, options, func(f labtest.Finding) {
		sign := ws.Mark(f.Verdict)
		if labtest.NotStarted(f) {
			sign = console.Untried
			notStarted++
		} else {
			count[f.Verdict]++
		}
		if ws.Format != output.Table {
			return
		}
		if f.Seconds > 0 {
			f.Text += fmt.Sprintf(" (%.0f s)", f.Seconds)
		}
		ws.Tell("%s  %s: %s", sign, f.Step, f.Text)
		if f.Detail != "" {
			ws.Tell("     %s", strings.ReplaceAll(output.Plain(f.Detail), "\n", "\n     "))
		}
		if f.Warning != "" {
			ws.Tell("     warning: %s", f.Warning)
		}
	})
	if err != nil {
		return err
	}
	if ws.Format != output.Table {
		if err := ws.Print(report, nil, nil); err != nil {
			return err
		}
	}
	ws.Say("%s: %d passed, %d failed, %d not tested",
		report.Lab, count[expect.Holds], count[expect.Fails], count[expect.Unknown])
	if notStarted > 0 {
		ws.Say("%s only kept the lab from starting, which tests no check and needs no fix",
			plural.Count(notStarted, "more saboteur"))
	}
	return exit.UnmetUnless(report.Passed)
}
