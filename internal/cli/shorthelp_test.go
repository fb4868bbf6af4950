package cli

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// flagLine matches the line that describes a flag.
var flagLine = regexp.MustCompile(`(?m)^  (?:-\w,|   ) --([a-z-]+)`)

// flagsInHelp runs a command with a help flag, and returns the flags that it describes.
func flagsInHelp(t *testing.T, cmd *cobra.Command, help string) []string {
	t.Helper()
	var out, errs strings.Builder
	args := append(strings.Fields(cmd.CommandPath())[1:], help)
	require.Zero(t, Run(t.Context(), args, nil, &out, &errs), errs.String())
	var names []string
	for _, match := range flagLine.FindAllStringSubmatch(out.String(), -1) {
		names = append(names, match[1])
	}
	return names
}

func TestTheShortHelpHasFewFlagsAndTheLongHelpAll(t *testing.T) {
	for _, cmd := range visibleCommands() {
		short, long := flagsInHelp(t, cmd, "-h"), flagsInHelp(t, cmd, "--help")
		assert.LessOrEqual(t, len(short), shortList, "add flags of %s to rareFlags", cmd.CommandPath())
		cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
			assert.Equal(t, !f.Hidden, slices.Contains(long, f.Name), "%s --%s", cmd.CommandPath(), f.Name)
			_, required := f.Annotations[cobra.BashCompOneRequiredFlag]
			if required || strings.Contains(f.Usage, "(required)") || strings.Contains(cmd.Use, "--"+f.Name) {
				assert.Contains(t, short, f.Name, "%s needs this flag", cmd.CommandPath())
			}
		})
	}
}

func TestEveryRareFlagExists(t *testing.T) {
	commands := visibleCommands()
	for path, names := range rareFlags {
		for name := range strings.FieldsSeq(names) {
			assert.True(t, slices.ContainsFunc(commands, func(cmd *cobra.Command) bool {
				return strings.HasPrefix(cmd.CommandPath()+" ", path+" ") && cmd.LocalFlags().Lookup(name) != nil
			}), "no command of %s has --%s", path, name)
		}
	}
}
