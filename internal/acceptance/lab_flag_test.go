package acceptance

import (
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/cli"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/workspace"
)

// eachCommand calls visit for every command, with its name without "ddsctl".
func eachCommand(visit func(name string, cmd *cobra.Command)) {
	var walk func(cmd *cobra.Command)
	walk = func(cmd *cobra.Command) {
		for _, sub := range cmd.Commands() {
			visit(strings.TrimPrefix(sub.CommandPath(), "ddsctl "), sub)
			walk(sub)
		}
	}
	walk(cli.Root(workspace.New(workspace.Config{}, console.New(nil, io.Discard, io.Discard))))
}

func TestEveryCommandForARunningLabTakesTheLabFlag(t *testing.T) {
	optionalLab := regexp.MustCompile(`\[(LAB|PROJECT)(\|DIR)?\]`)
	notRunning := []string{"attach"} // a project that is no lab yet
	found := 0
	eachCommand(func(name string, cmd *cobra.Command) {
		if optionalLab.MatchString(cmd.Use) && !cmd.HasSubCommands() && !slices.Contains(notRunning, name) {
			found++
			assert.NotNil(t, cmd.Flag("lab"), "`ddsctl %s` has no --lab", name)
		}
	})
	require.Greater(t, found, 20)
}
