package docker

import (
	"archive/tar"
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"testing"
	"testing/fstest"

	"github.com/moby/moby/api/types/build"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// The streams in testdata are what Docker 20.10.24 sent for a Dockerfile of two stages.
func followFile(t *testing.T, name string) (id string, said []string, err error) {
	stream, openErr := os.Open(filepath.Join("testdata", name))
	require.NoError(t, openErr)
	defer func() { _ = stream.Close() }()
	id, err = follow(stream, "i", engine.StageBuild, func(p engine.ImageProgress) { said = append(said, p.Text) })
	return id, said, err
}

func TestTheStepsOfBuildKitAreReported(t *testing.T) {
	id, said, err := followFile(t, "buildkit.jsonl")
	require.NoError(t, err)
	require.Equal(t, "sha256:615b876082f8f3ccd9cfb965c1d4ab6936fa38c8db8f7700619a70cc2e257cf3", id)
	require.Equal(t, []string{
		"[base 1/2] FROM docker.io/library/debian:trixie-slim",
		"[base 2/2] RUN --mount=type=cache,target=/var/cache/x echo built && echo twice (cached)",
		"[stage-1 1/1] RUN echo last words",
		"last words",
		"Successfully tagged eng-try:latest",
	}, said)

	_, _, err = followFile(t, "buildkit-fails.jsonl")
	require.ErrorContains(t, err, "exit code: 7")
	require.ErrorContains(t, err, "\n  last words", "what the command wrote is part of the error")
}

func FuzzTrace(f *testing.F) {
	f.Add([]byte("\x0a\x07\x0a\x01a\x1a\x02[b\x1a\x04\x22\x02hi"))
	f.Fuzz(func(t *testing.T, message []byte) {
		aux, err := json.Marshal(message)
		require.NoError(t, err)
		trace{}.lines(reportIn(aux))
	})
}

func TestTheBuilderIsChosenAsDockersClientDoes(t *testing.T) {
	for _, c := range []struct {
		name, os, recommended, variable string
		want                            build.BuilderVersion
	}{
		{name: "an old engine recommends nothing and has it", os: "linux", want: build.BuilderBuildKit},
		{name: "DOCKER_BUILDKIT=0", os: "linux", recommended: "2", variable: "0", want: build.BuilderV1},
		{name: "Windows containers", os: "windows", recommended: "1", want: build.BuilderV1},
		{name: "Windows containers with BuildKit", os: "windows", recommended: "2", want: build.BuilderBuildKit},
		{name: "DOCKER_BUILDKIT=1", os: "windows", variable: "true", want: build.BuilderBuildKit},
	} {
		t.Run(c.name, func(t *testing.T) {
			asked := make(chan string, 1)
			mux := http.NewServeMux()
			mux.HandleFunc("/_ping", func(w http.ResponseWriter, _ *http.Request) {
				w.Header().Set("Api-Version", "1.44")
				w.Header().Set("Ostype", c.os)
				w.Header().Set("Builder-Version", c.recommended)
			})
			mux.HandleFunc("POST /v1.44/build", func(w http.ResponseWriter, r *http.Request) {
				asked <- r.URL.Query().Get("version")
				_, _ = io.Copy(io.Discard, r.Body)
				_, _ = io.WriteString(w, `{"errorDetail":{"message":"dockerfile parse error line 2: unknown instruction: ECHO"}}`)
			})
			client, err := New(t.Context(), Options{Host: "unix://" + serve(t, mux), Home: t.TempDir(),
				Environment: variables(map[string]string{"DOCKER_BUILDKIT": c.variable})})
			require.NoError(t, err)
			defer func() { _ = client.Close() }()
			_, err = client.BuildImage(t.Context(), engine.BuildSpec{Tag: "i", Context: fstest.MapFS{"Dockerfile": {}}}, nil)
			require.ErrorContains(t, err, "unknown instruction")
			require.Equal(t, string(c.want), <-asked)
			if c.want == build.BuilderV1 {
				require.Contains(t, hint.Of(err), "needs BuildKit")
			} else {
				require.Contains(t, hint.Of(err), "syntax=docker/dockerfile:1")
			}
		})
	}
	c, err := New(t.Context(), Options{Host: "unix:///none", Home: t.TempDir(), Environment: variables(map[string]string{"DOCKER_BUILDKIT": "perhaps"})})
	require.NoError(t, err)
	_, err = c.BuildImage(context.Background(), engine.BuildSpec{}, nil)
	require.ErrorContains(t, err, `DOCKER_BUILDKIT is "perhaps"`)
}

func TestAFileKeepsItsModeInTheBuildContext(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("Windows has no Unix file modes")
	}
	dir := t.TempDir()
	for name, mode := range map[string]os.FileMode{"secret": 0o600, "program": 0o755} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), nil, mode))
		require.NoError(t, os.Chmod(filepath.Join(dir, name), mode))
	}
	require.NoError(t, os.Mkdir(filepath.Join(dir, "private"), 0o700))
	ostest.Symlink(t, "secret", filepath.Join(dir, "link"))
	require.Equal(t, map[string]int64{"secret": 0o600, "program": 0o755, "private/": 0o700, "link": 0o777}, modes(t, os.DirFS(dir), runtime.GOOS))
}

func TestFilesFromWindowsAreExecutableInTheBuildContext(t *testing.T) {
	onDisk := struct{}{}
	folder := fstest.MapFS{ // with the modes that Go reports on Windows
		"entrypoint.sh": {Mode: 0o666, Sys: onDisk},
		"read-only":     {Mode: 0o444, Sys: onDisk},
		"folder":        {Mode: fs.ModeDir | 0o777, Sys: onDisk},
		"embedded":      {Mode: 0o444},
	}
	require.Equal(t, map[string]int64{"entrypoint.sh": 0o755, "read-only": 0o555, "folder/": 0o755, "embedded": 0o644}, modes(t, folder, "windows"))
	require.Equal(t, map[string]int64{"entrypoint.sh": 0o666, "read-only": 0o444, "folder/": 0o777, "embedded": 0o644}, modes(t, folder, "darwin"))
}

func offeredModes(t *testing.T, folder fs.FS, goos string) map[string]int64 {
	files, err := list(folder, goos)
	require.NoError(t, err)
	found := map[string]int64{}
	for _, file := range files {
		name := file.stat.Path
		if file.stat.IsDir() {
			name += "/"
		}
		found[name] = int64(file.stat.Mode & 0o777)
	}
	return found
}

func modes(t *testing.T, folder fs.FS, goos string) map[string]int64 {
	var archive bytes.Buffer
	require.NoError(t, pack(&archive, folder, goos))
	found := map[string]int64{}
	for r := tar.NewReader(&archive); ; {
		header, err := r.Next()
		if errors.Is(err, io.EOF) {
			require.Equal(t, found, offeredModes(t, folder, goos), "BuildKit gets the same as the classic builder")
			return found
		}
		require.NoError(t, err)
		found[header.Name] = header.Mode
	}
}
