package cli

import (
	"slices"

	"github.com/spf13/cobra"
)

// openEnded lists the commands whose normal end is Ctrl-C, with the flags that decide it. They exit as if they had
// ended by themselves. Every other command that is interrupted ends with its signal. `traffic run` is not listed: its
// length can come from a file, so it sets Console.OpenEnded itself.
var openEnded = map[string]func(*cobra.Command) bool{
	"ddsctl class serve":    always,
	"ddsctl dash":           lacks("snapshot"),
	"ddsctl design":         lacks("once"),
	"ddsctl exercise watch": always,
	"ddsctl implement":      lacks("once"),
	"ddsctl lab logs":       has("follow"),
	"ddsctl lab watch":      lacks("once", "until"),
	"ddsctl learn":          always,
	"ddsctl lecture":        always,
	"ddsctl tap":            lacks("for"),
	"ddsctl traffic show":   has("watch"),
}

// isOpenEnded reports whether Ctrl-C is the normal end of a command whose flags are parsed.
func isOpenEnded(cmd *cobra.Command) bool {
	applies, listed := openEnded[cmd.CommandPath()]
	return isRole(cmd.CommandPath()) || (listed && applies(cmd))
}

func always(*cobra.Command) bool { return true }

func has(name string) func(*cobra.Command) bool {
	return func(cmd *cobra.Command) bool {
		flag := cmd.Flags().Lookup(name)
		return flag.Value.String() != flag.DefValue
	}
}

func lacks(names ...string) func(*cobra.Command) bool {
	return func(cmd *cobra.Command) bool {
		return !slices.ContainsFunc(names, func(name string) bool { return has(name)(cmd) })
	}
}
