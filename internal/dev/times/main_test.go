package main

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/lesson/timing"
)

func TestTheShortestPassingRunReplacesATime(t *testing.T) {
	keys, err := catalogueKeys(t.Context())
	require.NoError(t, err)
	file := func(text string) string {
		path := filepath.Join(t.TempDir(), "file.json")
		require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
		return path
	}
	table := file(fmt.Sprintf(`{
		"deadlines/pass-on": {"key": %q, "seconds": 3},
		"deadlines/overload": {"key": %q, "seconds": 14},
		"deadlines/fitting": {"key": "of an earlier version", "seconds": 15}}`,
		keys["deadlines/pass-on"], keys["deadlines/overload"]))
	first := file(`{"lab": "deadlines", "findings": [
		{"step": "pass-on", "kind": "untouched", "verdict": "holds"},
		{"step": "pass-on", "kind": "solution", "verdict": "holds", "seconds": 21},
		{"step": "A healthy chain", "kind": "commands", "verdict": "holds", "seconds": 4}]}`)
	second := file(`{"lab": "deadlines", "findings": [
		{"step": "pass-on", "kind": "solution", "verdict": "holds", "seconds": 40},
		{"step": "A healthy chain", "kind": "commands", "verdict": "fails", "seconds": 1},
		{"step": "Work in vain", "kind": "commands", "verdict": "holds", "seconds": 30},
		{"step": "Work in vain", "kind": "claim", "verdict": "fails"}]}`)
	require.NoError(t, run(t.Context(), []string{table, first, file(""), second}))
	require.Error(t, run(t.Context(), []string{table, file("not JSON")}))

	want, got := timing.Table{}, timing.Table{}
	for step, seconds := range map[string]int{"pass-on": 21, "overload": 14, "A healthy chain": 4} {
		want["deadlines/"+step] = timing.Entry{Key: keys["deadlines/"+step], Seconds: seconds}
	}
	require.NoError(t, read(table, &got))
	require.Equal(t, want, got)
}
