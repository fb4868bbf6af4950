package cli

import (
	"io"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/workspace"
)

const repeatWarning = " takes one value, but was given several: only the last one is used"

// parseOnly runs a command line without the command's work, and returns the command and its standard error.
func parseOnly(args ...string) (*cobra.Command, string, error) {
	var stderr strings.Builder
	root := Root(workspace.New(workspace.Config{}, console.New(nil, io.Discard, &stderr)))
	root.PersistentPreRun = nil
	cmd := setCommandLine(root, args)
	cmd.Args = cobra.ArbitraryArgs
	cmd.RunE = func(*cobra.Command, []string) error { return nil }
	err := root.Execute()
	return cmd, stderr.String(), err
}

// twoValues returns two different values that a flag accepts.
func twoValues(t *testing.T, flag *pflag.Flag) [2]string {
	t.Helper()
	for _, pair := range [][2]string{{"true", "false"}, {"1", "2"}, {"1s", "2s"}, {"table", "json"}, {"10%", "20%"}} {
		if flag.Value.Set(pair[0]) == nil && flag.Value.Set(pair[1]) == nil {
			return pair
		}
	}
	t.Fatalf("add two values for --%s", flag.Name)
	return [2]string{}
}

func TestNoRepeatedFlagIsLostSilently(t *testing.T) {
	checked := 0
	var walk func(*cobra.Command)
	walk = func(cmd *cobra.Command) {
		if isRole(cmd.CommandPath()) {
			return
		}
		for _, sub := range cmd.Commands() {
			walk(sub)
		}
		args := strings.Fields(cmd.CommandPath())[1:]
		given := map[string][2]string{}
		add := func(flag *pflag.Flag) {
			values := twoValues(t, flag)
			given[flag.Name] = values
			args = append(args, "--"+flag.Name+"="+values[0], "--"+flag.Name+"="+values[1])
		}
		cmd.LocalFlags().VisitAll(add)
		cmd.InheritedFlags().VisitAll(add)
		parsed, stderr, err := parseOnly(args...)
		require.NoError(t, err, cmd.CommandPath())
		for name, values := range given {
			checked++
			warned := strings.Contains(stderr, "--"+name+repeatWarning)
			list, collects := parsed.Flags().Lookup(name).Value.(pflag.SliceValue)
			obeyed := collects && slices.Equal(list.GetSlice(), values[:])
			assert.NotEqual(t, obeyed, warned, "%s must either obey each --%s, or warn", cmd.CommandPath(), name)
		}
	}
	walk(Root(workspace.New(workspace.Config{}, console.New(nil, io.Discard, io.Discard))))
	require.Greater(t, checked, 500)
}

func TestTheLastValueWinsAndOnlyALostOneGetsAWarning(t *testing.T) {
	cmd, stderr, err := parseOnly("explore", "-o", "json", "--seed=1", "--simulated", "--output=yaml", "--seed", "1")
	require.NoError(t, err)
	require.Equal(t, "warning: --output"+repeatWarning+"\n", stderr)
	require.Equal(t, "yaml", cmd.Flags().Lookup("output").Value.String())

	cmd, stderr, err = parseOnly("lab", "exec", "-u", "a", "db", "--", "psql", "-u", "b")
	require.NoError(t, err)
	require.Empty(t, stderr, "the second flag belongs to psql")
	require.Subset(t, cmd.Flags().Args(), []string{"db", "psql", "-u", "b"})
}

func TestTheDashboardMayRepeatAFlag(t *testing.T) {
	args := []string{"version", "-o", "yaml", "-o", "json"}
	var stdout, stderr strings.Builder
	require.NoError(t, execute(t.Context(), workspace.Config{}, console.New(nil, &stdout, &stderr), args))
	require.True(t, strings.HasPrefix(stdout.String(), "{"), stdout.String())
	require.Empty(t, stderr.String())

	require.Zero(t, Run(t.Context(), args, nil, io.Discard, &stderr))
	require.Contains(t, stderr.String(), "--output"+repeatWarning)
}

func TestAnUnknownLabBeforeAnExerciseIsNamed(t *testing.T) {
	noEngine := "--host=unix://" + filepath.Join(t.TempDir(), "none.sock")
	for _, line := range []string{"answer quiz q1 a", "show quiz q1", "check quiz q1", "hint quiz q1"} {
		var stderr strings.Builder
		args := append([]string{"exercise", noEngine}, strings.Fields(line)...)
		require.Equal(t, 2, Run(t.Context(), args, nil, io.Discard, &stderr), line)
		require.Regexp(t, `lab.*quiz.*; if "quiz" is not meant as a lab`, stderr.String(), line)
		require.NotContains(t, stderr.String(), "arg(s)", line)
	}
}
