//go:build unix

package program

import (
	"context"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// checkout is a folder with the module's source, with the program in bin.
func checkout(t *testing.T, self *Self) string {
	t.Helper()
	dir := t.TempDir()
	for name, text := range files {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600))
	}
	require.NoError(t, os.Mkdir(filepath.Join(dir, "bin"), 0o755))
	self.Path, self.Version, self.Published = filepath.Join(dir, "bin", "ddsctl"), devel, false
	put(t, self.Path, []byte("a program for macOS"))
	return dir
}

func TestAProgramFromACheckoutIsBuiltThere(t *testing.T) {
	f, self := installed(t)
	dir := checkout(t, self)
	for _, args := range [][]string{{"init", "--quiet"}, {"add", "."}, {"-c", "user.name=t", "-c", "user.email=t@ddsctl.invalid", "commit", "--quiet", "--message=All"}} {
		git := exec.CommandContext(t.Context(), "git", args...)
		git.Dir = dir
		out, err := git.CombinedOutput()
		require.NoError(t, err, "%s", out)
	}
	p, err := f.Get(t.Context(), "arm64", nil)
	require.NoError(t, err)
	require.Equal(t, Build, p.Source)

	self.Version = "v0.0.0-20260101000000-0123456789ab" // the version of another commit
	_, err = f.Get(t.Context(), "arm64", nil)
	require.ErrorContains(t, err, "has changed since ddsctl was built from it")
	self.Version = devel
	p, err = f.Get(t.Context(), "arm64", nil)
	require.NoError(t, err)
	require.Equal(t, Cache, p.Source)

	put(t, self.Path, []byte("a program that was built again"))
	digests.Clear() // simulate another process
	_, err = f.Look("arm64")
	require.Error(t, err, "the cached one is of an older build")

	require.NoError(t, os.Remove(filepath.Join(dir, "go.mod")))
	_, err = f.Get(t.Context(), "arm64", nil)
	require.ErrorContains(t, err, "the checkout that ddsctl was built from no longer exists")
}

// With a C compiler, `go install` links dynamically.
func TestAProgramThatIsLinkedDynamicallyIsNotUsedInContainers(t *testing.T) {
	f, self := installed(t)
	self.Path, self.Platform = "/bin/sh", "linux/"+runtime.GOARCH
	p, err := f.Get(t.Context(), runtime.GOARCH, nil)
	require.NoError(t, err)
	require.Equal(t, Build, p.Source)
}

func TestWhatOthersCanWriteIsNotRun(t *testing.T) {
	f, self := installed(t)
	dir := checkout(t, self)
	put(t, filepath.Join(dir, "bin", "ddsctl-linux-amd64"), release(t, version, "amd64"))
	for _, folder := range []string{dir, filepath.Join(dir, "bin")} {
		require.NoError(t, os.Chmod(folder, 0o777)) //nolint:gosec // the test needs a world-writable folder
	}
	_, err := f.Get(t.Context(), "amd64", nil)
	require.ErrorContains(t, err, "other users may write to its folder")
	require.ErrorContains(t, err, "no longer exists")
}

func TestAnInterruptedBuildLeavesNothing(t *testing.T) {
	f, _ := installed(t)
	bin := t.TempDir()
	put(t, filepath.Join(bin, "go"), []byte(`#!/bin/sh
case $1 in
env) echo '{}' ;;
*) mkdir -p "$GOPATH/bin" && echo half >"$GOPATH/bin/ddsctl" && echo compiling && trap 'exit 1' INT && while :; do sleep 0.1; done ;;
esac
`))
	t.Setenv("PATH", bin+":/usr/bin:/bin")
	ctx, cancel := context.WithCancel(t.Context())
	_, err := f.Get(ctx, "amd64", func(p engine.ImageProgress) {
		if strings.Contains(p.Text, "compiling") {
			cancel()
		}
	})
	require.ErrorIs(t, err, context.Canceled)
	left, err := os.ReadDir(f.Folder)
	require.NoError(t, err)
	require.Empty(t, left)
}

func TestABuildThatFailsShowsWhatGoSaid(t *testing.T) {
	f, self := installed(t)
	self.Version = "v1.9.9"
	_, err := f.Get(t.Context(), "amd64", nil)
	require.ErrorContains(t, err, "v1.9.9")
	require.ErrorContains(t, err, "no such file")
}
