package cli

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/exit"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/study"
)

// welcomeText must fit into 80 columns and 24 rows.
const welcomeText = rootLong + `

%s

  ddsctl learn

You can also:

  ddsctl implement              write a pattern yourself, and test it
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
		return unknownCommand(root, args)
	}
	next, err := study.Invitation(root.Context())
	if err != nil {
		next = "Your progress cannot be read. This command shows why:"
	}
	_, err = fmt.Fprintf(root.OutOrStdout(), welcomeText, next)
	return err
}

// composeWords maps commands of Docker Compose to those of `ddsctl lab` that have another name.
var composeWords = map[string]string{"ps": "status", "start": "up", "stop": "down"}

// unknownCommand returns the error for a word that is no command. If the word is a command of some groups, such as
// "up", the error names them.
func unknownCommand(root *cobra.Command, args []string) error {
	var meant []string
	for _, group := range root.Commands() {
		for _, cmd := range group.Commands() {
			isLab := group.Name() == "lab"
			matches := cmd.Name() == args[0] || isLab && cmd.Name() == composeWords[args[0]]
			switch name := "`" + cmd.CommandPath() + "`"; {
			case !matches || group.Hidden || cmd.Hidden:
			case isLab: // the most likely one
				meant = append([]string{name}, meant...)
			default:
				meant = append(meant, name)
			}
		}
	}
	if len(meant) == 0 {
		return command.UnknownSubcommand(root, args)
	}
	return exit.Usagef("unknown command %q for %q; did you mean %s?", args[0], root.Name(), strings.Join(meant, " or "))
}

// flagError returns the error for a wrong flag. In `ddsctl up -d`, the mistake is the command before it.
func flagError(cmd *cobra.Command, err error) error {
	if words := cmd.Flags().Args(); !cmd.HasParent() && len(words) > 0 {
		return unknownCommand(cmd, words)
	} else if cmd.HasSubCommands() && len(words) > 0 && cmd.SuggestionsMinimumDistance > 0 {
		return command.UnknownSubcommand(cmd, words) // the flag belongs to the command that was meant
	}
	return exit.Usagef("%w (see `%s --help`)", err, cmd.CommandPath())
}
