package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/workspace"
)

// completeInDashboard returns the completions of a line, and what has been printed past the dashboard.
func completeInDashboard(t *testing.T, line string) (completions, overScreen string) {
	terminal, err := os.Create(filepath.Join(t.TempDir(), "stderr"))
	require.NoError(t, err)
	before := os.Stderr
	os.Stderr = terminal
	defer func() { os.Stderr = before }()

	var out strings.Builder
	args := append([]string{cobra.ShellCompNoDescRequestCmd}, strings.Split(line, " ")...)
	require.NoError(t, execute(t.Context(), workspace.Config{}, console.New(strings.NewReader(""), &out, &out), args))

	require.NoError(t, terminal.Close())
	printed, err := os.ReadFile(terminal.Name())
	require.NoError(t, err)
	return out.String(), string(printed)
}

func TestAMistypedFlagPrintsNothingOverTheDashboard(t *testing.T) {
	for _, line := range []string{
		"lab list --nope ", "lab list --nope x ", "lab list --nope=", "lab list -Z ", "lab list -ojson ",
		"lab list --output --", "lab list --output --output ", "lab up --trust=perhaps ", "nope --nope ",
	} {
		_, overScreen := completeInDashboard(t, line)
		assert.Empty(t, overScreen, line)
	}
}

func TestTheDashboardCompletesCommandsFlagsAndValues(t *testing.T) {
	for line, want := range map[string]string{
		"la": "lab\n", "lab li": "list\n", "lab list --out": "--output\n", "lab list -o ": "json\n",
		"lab list --output=": "json\n", "lab up --trust sharded-r": "sharded-redis", "help la": "lab\n",
	} {
		completions, overScreen := completeInDashboard(t, line)
		assert.Contains(t, completions, want, line)
		assert.Empty(t, overScreen, line)
	}
}
