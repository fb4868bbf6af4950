package cli

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/learn/course"
)

// welcomeText must fit into 80 columns and 24 rows.
const welcomeText = rootSummary + `

Open the live dashboard, choose a lab, and break it with a key:

  ddsctl dash

%s

  ddsctl learn

You can also:
  ddsctl implement              write one program of a lab, and test it
  ddsctl design                 design a system within a budget
  ddsctl incident               be on call, and find a hidden fault
  ddsctl lab up sharded-redis   start a lab without its lesson
  ddsctl attach                 watch and break your own Compose project
  ddsctl class                  teach a class, or join one
  ddsctl doctor                 check whether this machine can run labs
  ddsctl --help                 list all commands
`

// welcome is the action of ddsctl without a known command.
func welcome(root *cobra.Command, args []string) error {
	if len(args) > 0 {
		return command.UnknownSubcommand(root, args)
	}
	next, err := course.Invitation(root.Context())
	if err != nil {
		next = "Your progress cannot be read. This command shows why:"
	}
	_, err = fmt.Fprintf(root.OutOrStdout(), welcomeText, next)
	return err
}

// flagError returns the error for a wrong flag. In `ddsctl up -d`, the mistake is the command before it.
func flagError(cmd *cobra.Command, err error) error {
	if words := cmd.Flags().Args(); cmd.HasSubCommands() && len(words) > 0 && cmd.SuggestionsMinimumDistance > 0 {
		return command.UnknownSubcommand(cmd, words) // the flag belongs to the command that was meant
	}
	return exit.AsUsage(&command.MistakeError{Err: err, Command: cmd})
}
