package cli

import (
	"cmp"
	"context"
	"slices"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
)

// executeLine runs the command line that a tree was given. Unlike cobra, it prints no help for an unknown command.
func executeLine(ctx context.Context, root *cobra.Command, line []string) error {
	root.InitDefaultHelpCmd()
	helpCommand, _, _ := root.Find([]string{"help"})
	printHelp := root.HelpFunc()

	var unknown error
	root.SetHelpFunc(func(cmd *cobra.Command, args []string) {
		words := cmd.Flags().Args() // in `ddsctl --help lab`, cobra takes the command for an argument
		if helpCommand.CalledAs() != "" && cmd != helpCommand {
			cmd, words = root, helpCommand.Flags().Args()
			line = slices.Concat(words, []string{"--help"})
		}

		meant, rest, _ := cmd.Find(words) // only a root without a check of its arguments returns an error
		if len(rest) > 0 && !takesArguments(meant) {
			unknown = command.UnknownSubcommand(meant, rest)
			return
		}
		meant.InitDefaultHelpFlag()
		printHelp(meant, args)
	})

	err := root.ExecuteContext(ctx)
	return withSuggestions(cmp.Or(unknown, err), line)
}

// takesArguments reports whether a word after a command can be something other than a subcommand.
func takesArguments(cmd *cobra.Command) bool {
	isGroup := cmd.SuggestionsMinimumDistance > 0
	return !isGroup && (cmd.Use != cmd.Name() || isRole(cmd.CommandPath()))
}
