package command

import (
	"slices"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// WarnOfRepeats makes a command warn about each flag that takes one value, and gets different ones in args. args are
// the words after the command's name. A flag that obeys every repetition must be a pflag.SliceValue.
func WarnOfRepeats(cmd *cobra.Command, args []string) {
	before(cmd, func() {
		for _, name := range overridden(cmd.Flags(), args) {
			// The values are left out, because they can be secrets.
			consoleOf(cmd).Warn("--" + name + " takes one value, but was given several: only the last one is used")
		}
	})
}

// overridden returns the flags for which a later value in args replaces a different one. It changes no value.
func overridden(flags *pflag.FlagSet, args []string) (names []string) {
	first := map[string]string{}
	// This cannot fail, because cobra has parsed the same words.
	_ = flags.ParseAll(args, func(flag *pflag.Flag, value string) error {
		_, collects := flag.Value.(pflag.SliceValue)
		earlier, repeated := first[flag.Name]
		switch {
		case !repeated:
			first[flag.Name] = value
		case !collects && value != earlier && !slices.Contains(names, flag.Name):
			names = append(names, flag.Name)
		}
		return nil
	})
	return names
}
