// Package incident contains `ddsctl incident`.
package incident

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/learn/course"
	"github.com/ddsctl/ddsctl/internal/learn/incident"
	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/internal/learn/score"
	"github.com/ddsctl/ddsctl/internal/workspace"
)

// NewCommand returns `ddsctl incident`, which shows its case on the given screen.
func NewCommand(ws *workspace.Workspace, screen course.Screen) *cobra.Command {
	var o incident.Options
	var seed uint64
	var plain bool
	cmd := &cobra.Command{
		Use:   "incident [LAB|DIR]",
		Short: "Be on call: users complain, and you find the hidden cause",
		Long: `Starts a lab, lets you see it healthy, and then breaks it without telling you
how. Find the cause from the requests on links, logs, metrics and the list of
recent changes. Then name it, and repair the system if there is a fix. You can
run commands at the prompt.

Easy: a node is dead or frozen. Medium: a link, a resource, or a change.
Hard: the cause is far from the symptom or has already ended, and you must
repair the system.
On medium and hard, the dashboard shows metrics, but highlights no suspect.

Without a terminal, it waits for the commands below. The exit code is 4 if the
incident ends unsolved. ` + "`ddsctl fault heal --all`" + ` ends it at any time.`,
		Example: `  ddsctl incident                           one that you have not seen
  ddsctl incident sharded-redis --level easy
  ddsctl incident --seed 42                 the same incident for everybody
  ddsctl incident ./my-project              a fault in your own Compose project`,
		Args:              command.Positional(cobra.MaximumNArgs(1)),
		ValidArgsFunction: command.CompleteSources,
		RunE: func(cmd *cobra.Command, args []string) error {
			if o.Level != "" && !slices.Contains(cases.Levels(), o.Level) {
				return exit.Usagef("unknown level: --level %s: use easy, medium or hard", o.Level)
			}
			o.Ref = strings.Join(args, "")
			if cmd.Flags().Changed("seed") {
				o.Seed = &seed
			}
			return run(cmd.Context(), ws, screen, o, plain)
		},
	}
	flags := cmd.Flags()
	flags.Uint64Var(&seed, "seed", 0, "number of the incident (default: one that you have not seen)")
	flags.StringVar((*string)(&o.Level), "level", "", "easy, medium or hard (default: any)")
	flags.BoolVar(&plain, "plain", false, "print scrolling text, without the live lab")
	_ = cmd.RegisterFlagCompletionFunc("level", cobra.FixedCompletions([]string{"easy", "medium", "hard"},
		cobra.ShellCompDirectiveNoFileComp))
	command.TrustFlag(cmd, &o.Trust)
	command.LabArgument(cmd)
	answer := newLineCommand(ws, "answer PLACE... KIND", "Name the location and the kind of fault", "",
		cobra.MinimumNArgs(1))
	answer.Example = "  ddsctl incident answer redis-2 dead\n  ddsctl incident answer twemproxy redis-2 slow\n" +
		"  ddsctl incident answer change 3"
	cmd.AddCommand(answer, newListCommand(ws),
		newLineCommand(ws, "changes", "List recent changes to the system", incident.Changes, cobra.NoArgs),
		newLineCommand(ws, "hint", "Show the next hint, which costs a point", incident.Hint, cobra.NoArgs),
		newLineCommand(ws, "reveal", "Give up the points, and read the debriefing", incident.Reveal, cobra.NoArgs))
	return cmd
}

func run(
	ctx context.Context, ws *workspace.Workspace, screen course.Screen, o incident.Options, plain bool,
) (err error) {
	var outcome incident.Outcome
	o.Terminal = ws.Console
	play := func(ctx context.Context, on *workspace.Workspace) (err error) {
		outcome, err = incident.Play(ctx, on, o)
		return err
	}
	if plain || !ws.FullScreen() {
		err = play(ctx, ws)
	} else if err = screen(ctx, play); err == nil && outcome.Summary != "" {
		ws.Tell("%s", outcome.Summary)
	}
	if err != nil {
		return err
	}
	if outcome.Summary == "" {
		ws.Say("%s", cmp.Or(outcome.Left, "you have left the incident, and its fault is healed"))
		return nil
	}
	return exit.UnmetUnless(outcome.Solved)
}

// newLineCommand returns a command that sends a line, or its arguments, to the incident that is under way.
func newLineCommand(ws *workspace.Workspace, use, short, line string, args cobra.PositionalArgs) *cobra.Command {
	cmd := &cobra.Command{
		Use:               use,
		Short:             short,
		Example:           "  ddsctl incident " + use,
		Args:              command.Positional(args),
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, args []string) error {
			if _, err := cases.ParseAnswer(strings.Join(args, " ")); line == "" && err != nil {
				return exit.AsUsage(err)
			}
			reply, err := incident.Send(cmd.Context(), ws, line+strings.Join(args, " "))
			if err != nil {
				return err
			}
			if reply.Invalid {
				return exit.Usagef("%s", reply.Text)
			}
			if err := ws.Markdown(reply.Text + "\n"); err != nil {
				return err
			}
			return exit.UnmetUnless(!reply.Wrong)
		},
	}
	command.LabFlag(cmd, ws)
	return cmd
}

// entry is an incident in the JSON output of the list. It must stay compatible.
type entry struct {
	Lab    string      `json:"lab"`
	Seed   uint64      `json:"seed"`
	Level  cases.Level `json:"level"`
	Solved bool        `json:"solved"`
	Points float64     `json:"points"`
	Worth  int         `json:"worth"`
}

func newListCommand(ws *workspace.Workspace) *cobra.Command {
	cmd := &cobra.Command{
		Use:     "list",
		Short:   "List the incidents, with their numbers (seeds) and your points",
		Example: "  ddsctl incident list",
		Args:    command.Positional(cobra.NoArgs),
		RunE: func(cmd *cobra.Command, _ []string) error {
			all, err := cases.Offered()
			if err != nil {
				return err
			}
			machine, unreachable := incident.MachineOf(cmd.Context(), ws)
			entries, rows := []entry{}, [][]string{}
			for _, c := range all {
				if unreachable == nil && !machine.Runs(c) { // without an engine, all are listed
					continue
				}
				sheet := score.For(c.Progress(), c.LabVersion)
				done, err := sheet.Load()
				if err != nil {
					return err
				}
				ex := c.Exercise()
				state := done.Of(ex.ID)
				earned := sheet.Points(ex, state)
				entries = append(entries, entry{c.Lab, c.Seed, c.Level, state.Passed != nil, earned, ex.Worth()})
				points := "-"
				if state.Passed != nil || state.Revealed != nil || earned > 0 {
					points = console.Points(earned)
				}
				rows = append(rows, []string{c.Lab, fmt.Sprint(c.Seed), string(c.Level),
					fmt.Sprintf("%s of %d", points, ex.Worth())})
			}
			return ws.Print(entries, []string{"LAB", "SEED", "LEVEL", "POINTS"}, rows)
		},
	}
	command.FormatFlag(cmd, ws.Console)
	command.Paged(cmd, ws.Console)
	return cmd
}
