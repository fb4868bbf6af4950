// Package command contains the flags, argument checks and completions that several commands share.
package command

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/console/exit"
)

// UnknownSubcommand is the action of a command that only groups others: it prints the help, or an error if there is an
// unknown argument.
func UnknownSubcommand(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return cmd.Help()
	}
	text := fmt.Sprintf("unknown command %q for %q", args[0], cmd.CommandPath())
	if advice := cmd.Annotations[instead+args[0]]; advice != "" {
		return exit.Usagef("%s: %s", text, advice)
	}
	return exit.AsUsage(&MistakeError{Err: errors.New(text), Command: cmd, Words: args})
}

// MistakeError is an unknown subcommand or a wrong flag.
type MistakeError struct {
	Err     error
	Command *cobra.Command
	// Words are the unknown subcommand and the arguments after it, or nil for a flag.
	Words []string
	// Meant are the suggestions. They are added by the caller that has the whole command line.
	Meant []string
}

func (e *MistakeError) Error() string {
	text := e.Err.Error()
	if len(e.Meant) > 0 {
		text += fmt.Sprintf("; did you mean %s?", strings.Join(e.Meant, " or "))
	}
	return fmt.Sprintf("%s (see `%s --help`)", text, e.Command.CommandPath())
}

func (e *MistakeError) Unwrap() error { return e.Err }

// instead starts the keys of the annotations that Instead adds.
const instead = "instead of "

// Instead sets the advice for a subcommand that people expect in a group, but that it does not have.
func Instead(group *cobra.Command, name, advice string) {
	if group.Annotations == nil {
		group.Annotations = map[string]string{}
	}
	group.Annotations[instead+name] = advice
}

// WhichTest ends the help of the three commands that are easy to confuse.
const WhichTest = `

To choose between experiment, scenario and explore, see
docs/glossary.md#experiment-scenario-or-explore.`

// Group returns a command that only groups others.
func Group(use, short, long string, commands ...*cobra.Command) *cobra.Command {
	cmd := &cobra.Command{Use: use, Short: short, Long: long, Args: cobra.ArbitraryArgs, RunE: UnknownSubcommand,
		SuggestionsMinimumDistance: 2}
	cmd.AddCommand(commands...)
	return cmd
}

// Positional wraps cobra's validation of positional arguments, so that errors are reported as usage errors.
func Positional(check cobra.PositionalArgs) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if err := check(cmd, args); err != nil {
			return exit.Usagef("%w: use `%s` (see `%s --help`)", err, strings.TrimSuffix(cmd.UseLine(), " [flags]"), cmd.CommandPath())
		}
		return nil
	}
}
