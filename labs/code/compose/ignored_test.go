package compose_test

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/compose"
	"github.com/ddsctl/ddsctl/labs/code/diag"
)

// withoutEffect uses every ignored key of the table, each in a line of its own.
const withoutEffect = `
services:
  web:
    image: a
    pull_policy: daily
    pull_refresh_after: 5h
    credential_spec: {file: a.json}
    isolation: default
    cpu_count: 2
    cpu_percent: 50
    build:
      context: .
      isolation: default
      cache_to: [a]
      no_cache_filter: [a]
      provenance: "true"
      sbom: "true"
    deploy:
      mode: global
      endpoint_mode: vip
      labels: {a: b}
      placement: {constraints: [node.role == manager]}
      rollback_config: {parallelism: 1}
      update_config: {parallelism: 1}
      restart_policy:
        condition: any
        delay: 5s
        window: 5s
      resources:
        reservations:
          cpus: "0.5"
          generic_resources: [{discrete_resource_spec: {kind: a, value: 1}}]
configs:
  c:
    content: x
    labels: {a: b}
secrets:
  s:
    environment: X
    labels: {a: b}
    driver_opts: {a: b}
`

func TestWhatHasNoEffectIsToldWithItsLine(t *testing.T) {
	dir := folder(t, map[string]string{"compose.yaml": withoutEffect})
	loaded, err := load(t, dir, compose.Options{Environment: map[string]string{"X": "x"}})
	require.NoError(t, err)
	lines := strings.Split(withoutEffect, "\n")
	checked := 0
	for _, key := range compose.Keys() {
		if key.Support != compose.Ignored {
			continue
		}
		checked++
		word := key.Path[strings.LastIndex(key.Path, ".")+1:]
		require.True(t, slices.ContainsFunc(loaded.Warnings, func(w diag.Problem) bool {
			return w.Severity == diag.Warning && strings.Contains(lines[w.Line-1], word+":") && strings.HasSuffix(w.Text, word+" has no effect: "+key.Note)
		}), "%s: %v", key.Path, loaded.Warnings)
	}
	require.Len(t, loaded.Warnings, checked+2, "pull_policy and deploy.mode")
	file := filepath.Join(dir, "compose.yaml")
	require.Contains(t, loaded.Notes, file+":19: deploy.mode: global means replicated: only Swarm uses it")
}

func TestOneNoteNamesAllLines(t *testing.T) {
	text := "services:\n"
	for i := range 3 {
		text += fmt.Sprintf("  s%d:\n    image: a\n    deploy: {placement: {max_replicas_per_node: 1}}\n", i)
	}
	dir := folder(t, map[string]string{"compose.yaml": text})
	loaded, err := load(t, dir, compose.Options{})
	require.NoError(t, err)
	file := filepath.Join(dir, "compose.yaml") + ":"
	require.Equal(t, []string{file + "4, " + file + "7, " + file + "10: deploy.placement has no effect: only Swarm uses it"}, loaded.Notes)
}

func TestARawFileWithVariablesIsReadAsItIs(t *testing.T) {
	dir := folder(t, map[string]string{"compose.yaml": "services: {a: {image: a, env_file: [{path: x.env, format: raw}]}}",
		"x.env": "\ufeffA='$B'\n# comment\n\n  C=d \nFROM_OUTSIDE\nUNKNOWN\n"})
	loaded, err := load(t, dir, compose.Options{Environment: map[string]string{"FROM_OUTSIDE": "1"}})
	require.NoError(t, err)
	have := map[string]string{}
	for name, value := range loaded.Project.Services["a"].Environment {
		have[name] = *value
	}
	require.Equal(t, map[string]string{"A": "'$B'", "C": "d ", "FROM_OUTSIDE": "1"}, have)
	_, err = load(t, folder(t, map[string]string{"compose.yaml": "services: {a: {image: a, env_file: [{path: x.env, format: raw}]}}", "x.env": "\nA B=c"}), compose.Options{})
	require.ErrorContains(t, err, `x.env:2: "A B" is not the name of a variable`)
}
