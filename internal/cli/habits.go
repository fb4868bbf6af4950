package cli

import (
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console/exit"
)

// habitualFlags are flags of Compose and kubectl that ask for what ddsctl does anyway. opposite is our flag for the
// contrary, if there is one.
var habitualFlags = []struct{ command, name, shorthand, opposite string }{
	{"lab up", "detach", "d", ""},
	{"lab up", "wait", "", "no-wait"},
	{"lab exec", "interactive", "i", ""},
	{"lab exec", "tty", "t", "no-tty"},
}

// habitualNames are what other tools call our commands.
var habitualNames = map[string][]string{
	"lab list":     {"search", "find"},
	"lab show":     {"describe"},
	"lab export":   {"config"},
	"fault":        {"chaos"},
	"fault inject": {"add"},
}

// addHabits lets a tree accept or recognize what users of other tools type.
func addHabits(root *cobra.Command) {
	find := func(path string) *cobra.Command {
		cmd, _, _ := root.Find(strings.Fields(path)) // the root accepts any words
		return cmd
	}

	for _, habit := range habitualFlags {
		cmd := find(habit.command)
		on := cmd.Flags().BoolP(habit.name, habit.shorthand, true, "this is the default")
		flag := cmd.Flags().Lookup(habit.name)
		flag.Hidden = true

		checkArgs := cmd.Args
		cmd.Args = func(cmd *cobra.Command, args []string) error {
			if !*on {
				return exit.Usagef("--%s cannot be turned off (see `%s --help`)", habit.name, cmd.CommandPath())
			}
			if flag.Changed && cmd.Flags().Changed(habit.opposite) {
				return exit.Usagef("use either --%s or --%s, not both", habit.name, habit.opposite)
			}
			return checkArgs(cmd, args)
		}
	}

	for path, names := range habitualNames {
		cmd := find(path)
		cmd.SuggestFor = append(cmd.SuggestFor, names...)
	}
	command.Instead(root, "get",
		"`ddsctl lab list` lists labs, `ddsctl lab status` nodes, and `ddsctl fault list` faults")
	command.Instead(root, "compare",
		"`ddsctl experiment` compares designs, and `ddsctl traffic compare` compares saved traffic reports")
	for _, name := range []string{"demo", "replay"} {
		command.Instead(root, name, "`ddsctl learn --replay` plays a recorded lesson, "+
			"and `ddsctl dash --replay LAB` shows a recording in the dashboard; neither needs Docker")
	}
}
