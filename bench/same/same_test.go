package main

import (
	"bytes"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/compose/composetest"
	"github.com/ddsctl/ddsctl/runtime/supply/program/programtest"
)

// dockerCompose returns the command for Docker Compose, and skips the test if it is not installed.
func dockerCompose(t *testing.T) string {
	t.Helper()
	compose := composetest.Command(t.Context())
	if compose == nil {
		t.Skip("Docker Compose is not installed, so nothing was compared; `bench/install.sh docker-compose` builds it")
	}
	return strings.Join(compose, " ")
}

// ddsctl builds ddsctl and returns its path.
func ddsctl(t *testing.T) string {
	t.Helper()
	binary, err := programtest.Build(t.Context(), t.TempDir())
	require.NoError(t, err)
	return binary
}

// TestDockerComposeLoadsTheSameProjects compares the projects in the top-level testdata.
func TestDockerComposeLoadsTheSameProjects(t *testing.T) {
	var out, say bytes.Buffer
	code := run(t.Context(), []string{"-compose", dockerCompose(t), "-ddsctl", ddsctl(t), "../../testdata/projects"}, &out, &say)
	require.Zero(t, code, "%s%s", out.String(), say.String())
	require.Contains(t, out.String(), "| "+string(refused)+" | 0 | 0 |", "ddsctl supports all of them")
}

// TestEachOutcomeIsRecognized uses scripts instead of Docker Compose and ddsctl.
func TestEachOutcomeIsRecognized(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("needs a shell")
	}
	const project = "echo 'services: {web: {image: a, ports: [{target: 80}]}}'"
	for want, scripts := range map[outcome][2]string{
		loadsSame:   {project, "echo '# a comment'; echo 'services: {web: {ports: [{host_ip: 127.0.0.1, target: 80}], image: a}}'"},
		different:   {project, "echo 'services: {web: {image: b}}'"},
		needsTrust:  {project, `case "$*" in *export*) ` + project + ` ;; *) echo 'compose.yaml:1:2: add --trust' >&2; exit 1; esac`},
		refused:     {project, "echo 'error: compose.yaml:2:35: models is not supported' >&2; exit 1"},
		refusedOnly: {project, "echo 'error: something is wrong' >&2; exit 1"},
		bothRefuse:  {"exit 1", "exit 1"},
		crashed:     {project, "echo 'panic: runtime error' >&2; exit 2"},
	} {
		t.Run(string(want), func(t *testing.T) {
			dir := t.TempDir()
			for i, name := range []string{"compose", "ddsctl"} {
				require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte("#!/bin/sh\n"+scripts[i]+"\n"), 0o700))
			}
			c := comparison{compose: []string{filepath.Join(dir, "compose")}, ddsctl: filepath.Join(dir, "ddsctl")}
			have, why := c.outcome(t.Context(), load{folder: dir})
			require.Equal(t, want, have, why)
		})
	}
}

func TestProjectsAreFoundBelowAFolder(t *testing.T) {
	root := t.TempDir()
	for _, name := range []string{"a/compose.yaml", "a/compose.override.yaml", "a/compose.prod.yml", "a/other.yaml", "b/c/docker-compose.yml", ".git/compose.yaml",
		"d/arguments", "d/deploy/compose.yaml"} {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(root, name)), 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(root, name), []byte("--file deploy/compose.yaml"), 0o600))
	}
	found, err := loads(root)
	require.NoError(t, err)
	var names []string
	for _, l := range found {
		below := strings.TrimPrefix(l.String(), root+string(filepath.Separator))
		names = append(names, filepath.ToSlash(below))
	}
	require.Equal(t, []string{"a --file compose.prod.yml", "a", "b/c", "d --file deploy/compose.yaml"}, names)
}

func TestADifferenceIsToldUnlessItIsKnown(t *testing.T) {
	var out bytes.Buffer
	c := comparison{out: &out}
	same := map[string]string{"shop-web-1 image": "a", "shop-web-1 ports": "0.0.0.0:80->80/tcp"}
	require.False(t, c.tell("shop", compare(same, map[string]string{"shop-web-1 image": "a", "shop-web-1 ports": "127.0.0.1:80->80/tcp"})))
	require.Contains(t, out.String(), "shop: known shop-web-1 ports")
	require.Contains(t, out.String(), "shop: no differences")
	out.Reset()
	require.True(t, c.tell("shop", compare(same, map[string]string{"shop-web-1 image": "b", "shop-web-1 ports": "0.0.0.0:80->80/tcp", "volume shop_x": "{}"})))
	require.Equal(t, "shop: DIFFERS shop-web-1 image: docker compose a, ddsctl b\nshop: DIFFERS volume shop_x: docker compose nothing, ddsctl {}\n", out.String())
	require.True(t, c.tell("shop", compare(map[string]string{"a file /x": `0644 0:0 "one"`}, map[string]string{"a file /x": `0644 0:0 "two"`})))
}
