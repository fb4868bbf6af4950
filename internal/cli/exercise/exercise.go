// Package exercise contains the commands of `ddsctl exercise`.
package exercise

import (
	"context"
	"slices"

	"charm.land/lipgloss/v2"
	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/learn/grader"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// NewCommand returns `ddsctl exercise`.
func NewCommand(ws *workspace.Workspace) *cobra.Command {
	return command.Group("exercise", "Test your understanding: predictions, tasks, hints and points",
		`Each lab has exercises: questions to answer before the lab measures the result,
and tasks on the running lab or on a copy of its files. A partly solved task
earns part of its points, and some hints cost points. Your progress is stored
in ddsctl/progress below XDG_STATE_HOME (on Linux: ~/.local/state).`,
		newListCommand(ws),
		newShowCommand(ws),
		newAnswerCommand(ws),
		newCheckCommand(ws),
		newWatchCommand(ws),
		newHintCommand(ws),
		newGradeCommand(ws.Console),
		newProgressCommand(ws.Console),
		newExportCommand(ws),
	)
}

// exerciseLabFlag adds the flag --lab, which may also name a lab that is not running.
func exerciseLabFlag(cmd *cobra.Command, name *string) {
	cmd.Flags().StringVar(name, "lab", "", "lab to use (default: the running lab)")
	_ = cmd.RegisterFlagCompletionFunc("lab", func(*cobra.Command, []string, string) ([]cobra.Completion, cobra.ShellCompDirective) {
		return command.CompleteSlugs(), cobra.ShellCompDirectiveNoFileComp
	})
}

// labBeforeExercise lets a command take its lab from --lab, or from an additional first argument.
func labBeforeExercise(cmd *cobra.Command, ws *workspace.Workspace, name *string) {
	exerciseLabFlag(cmd, name)
	check, run := cmd.Args, cmd.RunE
	startsWithLab := func(args []string) bool {
		if len(args) < 2 || *name != "" {
			return false
		}
		// An exercise may have the name of a lab, so the arguments must be too many without one.
		if check(cmd, args) != nil {
			return isLab(args[0]) || check(cmd, args[1:]) == nil
		}
		return cmd.Flags().Changed("reveal") && isLab(args[0])
	}
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if startsWithLab(args) {
			args = args[1:]
		}
		return check(cmd, args)
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if !startsWithLab(args) {
			return run(cmd, args)
		}
		*name = args[0]
		if !isLab(*name) { // it can still be the name of a running lab
			if _, err := grader.Open(cmd.Context(), ws, *name); err != nil {
				return exit.Usagef("%w; if %q is not meant as a lab, there is one argument too many (see `%s --help`)",
					err, *name, cmd.CommandPath())
			}
		}
		return run(cmd, args[1:])
	}
}

// isLab reports whether a word is a folder, or names a lab of the catalogue or the class.
func isLab(word string) bool {
	entries, _ := handout.Catalogue() // without it, only folders are recognized
	named := slices.ContainsFunc(entries, func(e labs.Entry) bool { return e.Slug == word })
	return named || workspace.LooksLikePath(word)
}

// completeExercises completes the ID of an exercise.
func completeExercises(ws *workspace.Workspace, name *string) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, _ string) ([]cobra.Completion, cobra.ShellCompDirective) {
		if len(args) > 0 {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		ctx, cancel := context.WithTimeout(cmd.Context(), command.CompletionTimeout)
		defer cancel()
		l, err := grader.Open(ctx, ws, *name)
		if err != nil {
			return nil, cobra.ShellCompDirectiveNoFileComp
		}
		var list []cobra.Completion
		for _, e := range l.Format.Exercises {
			list = append(list, cobra.CompletionWithDesc(e.ID, e.Title))
		}
		return list, cobra.ShellCompDirectiveNoFileComp
	}
}

var okStyle = lipgloss.NewStyle().Foreground(lipgloss.Green)

// submitFlag adds the flag --no-submit to cmd.
func submitFlag(cmd *cobra.Command, no *bool) {
	cmd.Flags().BoolVar(no, "no-submit", false, "do not submit passed exercises to your class now; \"ddsctl class submit\" does it later")
}
