package exercise

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/class/member"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/internal/learn/grader"
	"github.com/ddsctl/ddsctl/internal/workspace"
)

func newListCommand(ws *workspace.Workspace) *cobra.Command {
	cmd := &cobra.Command{
		Use: "list [LAB]", Aliases: []string{"ls"},
		Short: "List the exercises of a lab and your progress",
		Example: `  ddsctl exercise list
  ddsctl exercise list sharded-redis`,
		Args:              command.Positional(cobra.MaximumNArgs(1)),
		ValidArgsFunction: command.CompleteFirst(command.CompleteSlugs),
		RunE: func(cmd *cobra.Command, args []string) error {
			l, err := grader.Open(cmd.Context(), ws, strings.Join(args, ""))
			if err != nil {
				return err
			}
			if _, err := grader.FetchSeeds(cmd.Context(), ws.Console, l.Lab); err != nil { // and new comments
				return err
			}

			entries, rows := []grader.Entry{}, [][]string{}
			for _, e := range l.Format.Exercises {
				entry := l.Entry(e)
				entries = append(entries, entry)
				if entry.Comment != "" {
					entry.Title += "; your instructor's comment: " + entry.Comment
				}
				rows = append(rows, []string{entry.ID, entry.Kind, entry.State, fmt.Sprintf("%s of %d", console.Points(entry.Points), entry.Worth), entry.Title})
			}
			return ws.Print(entries, []string{"EXERCISE", "KIND", "STATE", "POINTS", "WHAT"}, rows, "KIND")
		},
	}
	command.FormatFlag(cmd, ws.Console)
	command.LabArgument(cmd)
	return cmd
}

func newShowCommand(ws *workspace.Workspace) *cobra.Command {
	var lab string
	cmd := &cobra.Command{
		Use:               "show [LAB] EXERCISE",
		Short:             "Show an exercise",
		Example:           `  ddsctl exercise show sharded-redis when-it-dies`,
		Args:              command.Positional(cobra.ExactArgs(1)),
		ValidArgsFunction: completeExercises(ws, &lab),
		RunE: func(cmd *cobra.Command, args []string) error {
			l, ex, err := grader.OpenExercise(cmd.Context(), ws, lab, args[0])
			if err != nil {
				return err
			}
			shown := l.Showing(ex)
			if ws.Format != output.Table {
				return ws.Print(shown, nil, nil)
			}
			shown.Text += grader.FilesNote(l.Lab, ex.Text)
			defer member.AnnounceTask(ws.Console, ex)
			return ws.Markdown(grader.Text(shown))
		},
	}
	labBeforeExercise(cmd, ws, &lab)
	command.FormatFlag(cmd, ws.Console)
	return cmd
}

func newAnswerCommand(ws *workspace.Workspace) *cobra.Command {
	var lab string
	var reveal, keep bool
	cmd := &cobra.Command{
		Use:   "answer [LAB] EXERCISE [ANSWER]",
		Short: "Answer a question; numbers are compared with what the lab measures",
		Long: `Answers a question. A number is a prediction: after you answer, ddsctl measures
the lab and compares your number with the result. --reveal shows the correct
answer and its explanation, but then the exercise earns no more points.`,
		Example: `  ddsctl exercise answer failing-requests NUMBER
  ddsctl exercise answer when-it-dies LETTER
  ddsctl exercise answer when-it-dies --reveal`,
		Args:              command.Positional(cobra.RangeArgs(1, 2)),
		ValidArgsFunction: completeExercises(ws, &lab),
		RunE: func(cmd *cobra.Command, args []string) error {
			l, ex, err := grader.OpenExercise(cmd.Context(), ws, lab, args[0])
			if err != nil {
				return err
			}
			switch {
			case reveal && len(args) == 2:
				return exit.Usagef("give either an answer or --reveal, not both")
			case reveal:
				return grader.Reveal(cmd.Context(), ws.Console, l, ex, keep)
			case ex.Predict == nil:
				return exit.Usagef("%s is a task, not a question: check it with `ddsctl exercise check %s`", ex.ID, ex.ID)
			case len(args) < 2:
				return exit.Usagef("the answer is missing: `ddsctl exercise show %s` shows the question", ex.ID)
			}
			result, err := grader.Attempt(cmd.Context(), ws, l, ex, args[1])
			if err != nil {
				return err
			}
			if err := grader.SayResult(ws.Console, l, ex, result); err != nil {
				return err
			}
			if !keep {
				l.Sheet().Submit(cmd.Context(), ws.Console, result.Passed())
			}
			return exit.UnmetUnless(result.Passed())
		},
	}
	cmd.Flags().BoolVar(&reveal, "reveal", false, "show the correct answer; the exercise then earns no more points")
	command.Excludes(cmd, "reveal", "output")
	submitFlag(cmd, &keep)
	labBeforeExercise(cmd, ws, &lab)
	command.FormatFlag(cmd, ws.Console)
	return cmd
}

func newCheckCommand(ws *workspace.Workspace) *cobra.Command {
	var lab string
	var keep bool
	cmd := &cobra.Command{
		Use:   "check [[LAB] EXERCISE]",
		Short: "Check your tasks on the running lab",
		Long: `Checks a task on the running lab, or every unlocked task if you name none.
Faults that a check injects are healed afterwards. Exits with code 4 if a check
fails.`,
		Example: `  ddsctl exercise check
  ddsctl exercise check eject`,
		Args:              command.Positional(cobra.MaximumNArgs(1)),
		ValidArgsFunction: completeExercises(ws, &lab),
		RunE: func(cmd *cobra.Command, args []string) error {
			l, err := grader.Open(cmd.Context(), ws, lab)
			if err != nil {
				return err
			}
			tasks, err := l.Tasks(args)
			if err != nil {
				return err
			}
			passed, some := true, false
			for _, ex := range tasks {
				result, err := grader.Attempt(cmd.Context(), ws, l, ex, "")
				if err != nil {
					return err
				}
				if err := grader.SayResult(ws.Console, l, ex, result); err != nil {
					return err
				}
				passed, some = passed && result.Passed(), some || result.Passed()
			}
			if !keep {
				l.Sheet().Submit(cmd.Context(), ws.Console, some)
			}
			return exit.UnmetUnless(passed)
		},
	}
	submitFlag(cmd, &keep)
	labBeforeExercise(cmd, ws, &lab)
	command.FormatFlag(cmd, ws.Console)
	return cmd
}

func newHintCommand(ws *workspace.Workspace) *cobra.Command {
	var lab string
	var again bool
	cmd := &cobra.Command{
		Use:   "hint [LAB] EXERCISE",
		Short: "Show the next hint of an exercise",
		Example: `  ddsctl exercise hint which-shard
  ddsctl exercise hint which-shard --again     repeat the hints you have already seen`,
		Args:              command.Positional(cobra.ExactArgs(1)),
		ValidArgsFunction: completeExercises(ws, &lab),
		RunE: func(cmd *cobra.Command, args []string) error {
			l, ex, err := grader.OpenExercise(cmd.Context(), ws, lab, args[0])
			if err != nil {
				return err
			}
			if again {
				for i, h := range ex.Hints[:min(l.Done.Of(ex.ID).Hints, len(ex.Hints))] {
					if err := ws.Markdown(fmt.Sprintf("**%d.** %s", i+1, h.Text)); err != nil {
						return err
					}
				}
				return nil
			}
			return grader.Hint(cmd.Context(), ws.Console, l, ex)
		},
	}
	cmd.Flags().BoolVar(&again, "again", false, "show the hints you have already seen")
	labBeforeExercise(cmd, ws, &lab)
	return cmd
}
