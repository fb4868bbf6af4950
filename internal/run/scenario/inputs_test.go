package scenario

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/redact"
	"github.com/ddsctl/ddsctl/scenarios/library"
	"github.com/ddsctl/ddsctl/scenarios/record"
	"github.com/ddsctl/ddsctl/scenarios/report"
)

func TestAScenarioGetsItsSecretsAndItsRecordHasNone(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(dir, "tests"), 0o700))
	for name, text := range map[string]string{"compose.yaml": "services: {web: {image: web}}", "users.csv": "user\nSECRET-1", "tests/a.yaml": `
version: 1
title: tokens
lab: ..
workloads:
  - target: http://web/{user}?api_key=SECRET-2
    csv: users.csv
    mix: [{operation: request, headers: {Authorization: "Bearer SECRET-3", X-A: "${A}"}}]
phases:
  - {name: steady, for: 3s, traffic: [{mix: [{headers: {X-B: "${B}", Cookie: a=SECRET-4}}]}]}
`} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	found, err := library.Open(filepath.Join(dir, "tests", "a.yaml"))
	require.NoError(t, err)
	runs := &scenarioRuns{ws: workspace.New(workspace.Config{}, console.New(nil, io.Discard, io.Discard)), found: found}
	options := labs.Options{Environment: map[string]string{"A": "SECRET-5", "B": "SECRET-6"}}
	lab, err := labs.Open(t.Context(), "sharded-redis", options)
	require.NoError(t, err)
	found.Scenario.Workloads[0].CSV = ""
	require.Contains(t, hint.Of(runs.bind(lab)), "cannot read your environment")
	found.Scenario.Workloads[0].CSV = "users.csv"

	lab, err = labs.Open(t.Context(), dir, options)
	require.NoError(t, err)
	require.NoError(t, runs.bind(lab))
	require.Contains(t, found.Scenario.Workloads[0].Inputs.CSV, "SECRET-1")
	require.Equal(t, map[string]string{"B": "SECRET-6"}, found.Scenario.Phases[0].Traffic[0].Change().Variables)

	run := record.Record{Script: string(found.Text), Steps: []record.Step{{Text: `curl -H "Authorization: Bearer SECRET-7"`, Output: "SECRET-5 SECRET-6"}}}
	run.SetTraffic(found.Scenario.Workloads)
	hideSecrets(&run, &redact.Filter{}, found.Scenario.Traffic())
	var files strings.Builder
	require.NoError(t, run.Encode(&files))
	require.NoError(t, report.HTML(&files, run))
	require.Contains(t, files.String(), "Bearer xxxxx")
	require.NotRegexp(t, `SECRET-\d`, files.String())
}
