package command

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/console"
)

// Excludes makes a command warn about the others if they are given together with flag, because they have no effect.
func Excludes(cmd *cobra.Command, flag string, others ...string) {
	before(cmd, func() {
		if given(cmd, flag) {
			Unused(cmd, "with --"+flag, others...)
		}
	})
}

// Needs makes a command warn that a flag has no effect if it is given without at least one of the others.
func Needs(cmd *cobra.Command, flag string, others ...string) {
	before(cmd, func() {
		if !slices.ContainsFunc(others, cmd.Flags().Changed) {
			Unused(cmd, "without --"+strings.Join(others, " or --"), flag)
		}
	})
}

// Unused warns about each of the flags that was given. when describes the case in which they have no effect.
// It is not an error, because scripts that pass such a flag must keep working.
func Unused(cmd *cobra.Command, when string, flags ...string) {
	con := consoleOf(cmd)
	for _, flag := range flags {
		if given(cmd, flag) {
			con.Warn("--" + flag + " has no effect " + when)
		}
	}
}

func consoleOf(cmd *cobra.Command) *console.Console {
	con := console.New(cmd.InOrStdin(), cmd.OutOrStdout(), cmd.ErrOrStderr())
	con.NoColor, _ = cmd.Flags().GetBool("no-color") // false if the command has no such flag
	return con
}

// given reports whether a flag asks for something. One with its default value, such as -o table, does not.
func given(cmd *cobra.Command, name string) bool {
	flag := cmd.Flags().Lookup(name)
	return flag.Changed && flag.Value.String() != flag.DefValue
}

// before adds a check that runs before the command.
func before(cmd *cobra.Command, check func()) {
	earlier := cmd.PreRun
	cmd.PreRun = func(cmd *cobra.Command, args []string) {
		if earlier != nil {
			earlier(cmd, args)
		}
		check()
	}
}
