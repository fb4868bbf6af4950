package compose_test

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/compose"
	"github.com/ddsctl/ddsctl/lib/ostest"
)

// mounted loads a project in dir that mounts a path, and returns what the engine would be asked to mount.
func mounted(t *testing.T, dir, source string, options compose.Options) (string, error) {
	text := fmt.Sprintf("services: {web: {image: a, volumes: [{type: bind, source: '%s', target: /x}]}}", source)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "compose.yaml"), []byte(text), 0o600))
	loaded, err := load(t, dir, options)
	if err != nil {
		return "", err
	}
	return loaded.Project.Services["web"].Volumes[0].Source, nil
}

func TestAMountOutsideTheLabNeedsTrustInEverySpelling(t *testing.T) {
	dir := folder(t, map[string]string{"data/x": ""})
	outside := []string{"/", "/etc", "//etc", `C:\`, "c:/Users", dir + "2", dir + "/../other"}
	if runtime.GOOS == "windows" {
		outside = append(outside, `..\other`, "C:other", strings.ToUpper(filepath.Dir(dir)), "NUL", "data:stream")
	}
	for _, source := range outside {
		_, err := mounted(t, dir, source, compose.Options{})
		require.ErrorContains(t, err, "refused unless the lab is trusted", source)
	}
}

func TestAMountInsideTheLabNeedsNoTrustInAnySpelling(t *testing.T) {
	dir := folder(t, map[string]string{"data/x": ""})
	want, err := filepath.EvalSymlinks(filepath.Join(dir, "data"))
	require.NoError(t, err)
	inside := []string{"./data", "../My Shop/data", filepath.Join(dir, "data")}
	if runtime.GOOS == "windows" { // Compose joins \data to the project's folder
		inside = append(inside, `.\data`, `\data`, strings.ToUpper(filepath.Join(dir, "data")))
	}
	for _, source := range inside {
		got, err := mounted(t, dir, source, compose.Options{})
		require.NoError(t, err, source)
		require.Equal(t, want, got)
	}
}

func TestALinkInsideTheLabIsMountedAsItsTarget(t *testing.T) {
	dir := folder(t, map[string]string{"data/x": ""})
	ostest.Symlink(t, "data", filepath.Join(dir, "inner"))
	want, err := filepath.EvalSymlinks(filepath.Join(dir, "data"))
	require.NoError(t, err)
	got, err := mounted(t, dir, "./inner", compose.Options{})
	require.NoError(t, err)
	require.Equal(t, want, got)
}

func TestATrustedLabMountsAPathOfTheEngineAsItIsWritten(t *testing.T) {
	got, err := mounted(t, folder(t, map[string]string{"x": ""}), "/var/log", compose.Options{Trust: true})
	require.NoError(t, err)
	require.Equal(t, "/var/log", got)
}

func TestAShellScriptWithWindowsLineEndingsGetsAWarning(t *testing.T) {
	const project = `
services: {web: {image: a, configs: [start, page], volumes: ["./job.sh:/job.sh"]}}
configs: {start: {file: ./start}, page: {file: ./page.html}}
`
	warnings := func(end string) (texts []string) {
		dir := folder(t, map[string]string{"compose.yaml": project,
			"start": "#!/bin/sh" + end, "job.sh": "true" + end, "page.html": "<p>" + end})
		loaded, err := load(t, dir, compose.Options{})
		require.NoError(t, err)
		for _, w := range loaded.Warnings {
			texts = append(texts, w.Text)
		}
		return texts
	}
	const why = " has the line endings of Windows (CRLF), which a shell in a container cannot read: save it with LF"
	require.ElementsMatch(t, []string{"start" + why, "job.sh" + why}, warnings("\r\n"))
	require.Empty(t, warnings("\n"))
}
