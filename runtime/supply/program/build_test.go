//go:build unix

package program

import (
	"context"
	"debug/buildinfo"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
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

// commit makes a folder a git repository with all its files.
func commit(t *testing.T, dir string) {
	t.Helper()
	run(t, dir, "git", "init", "--quiet")
	run(t, dir, "git", "add", ".")
	run(t, dir, "git", "-c", "user.name=t", "-c", "user.email=t@ddsctl.invalid", "commit", "--quiet", "--message=All")
}

func run(t *testing.T, dir string, command ...string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), command[0], command[1:]...)
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, "%v: %s", command, out)
}

// The shell that starts a lab has neither GOPRIVATE nor the git settings of the installation. Its module proxy and its
// checksum database know nothing.
func TestAProgramInstalledFromALocalGitURLIsBuiltWithoutTheNetwork(t *testing.T) {
	const private = "github.com/ddsctl/private"
	f, self := installed(t)
	repository := t.TempDir()
	put(t, filepath.Join(repository, "go.mod"), []byte("module "+private+"\n\ngo 1.24\n"))
	put(t, filepath.Join(repository, "main.go"), []byte(`package main; import _ "`+tool+`/library"; func main() {}`))
	run(t, repository, "go", "get", tool+"@"+version)
	commit(t, repository)
	run(t, repository, "env", "GOBIN="+filepath.Dir(self.Path), "GOPRIVATE="+private, "GIT_CONFIG_COUNT=1",
		"GIT_CONFIG_KEY_0=url.file://"+repository+".insteadOf", "GIT_CONFIG_VALUE_0=https://"+private,
		"go", "install", "-trimpath", private+"@HEAD")
	require.NoError(t, os.RemoveAll(repository))
	info, err := buildinfo.ReadFile(filepath.Join(filepath.Dir(self.Path), "private"))
	require.NoError(t, err)
	self.Module, self.Package, self.Version = private, private, info.Main.Version

	network := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		t.Errorf("the build asked for %s", r.URL)
		http.NotFound(w, r)
	}))
	defer network.Close()
	t.Setenv("GOPROXY", network.URL)
	t.Setenv("GOSUMDB", "sum.golang.org "+network.URL)
	t.Setenv("GOPATH", t.TempDir()) // holds the state of the checksum database
	p, err := f.Get(t.Context(), runtime.GOARCH, nil)
	require.NoError(t, err)
	require.Equal(t, Build, p.Source)
}

// `go install ./cmd/ddsctl` puts the program outside the checkout.
func TestAProgramFindsItsCheckoutFromAnotherFolder(t *testing.T) {
	f, self := installed(t)
	dir := checkout(t, self)
	self.Path = filepath.Join(t.TempDir(), "ddsctl")
	put(t, self.Path, []byte("a program that is linked dynamically"))
	self.Source = tool + "/runtime/supply/program/self.go"
	_, err := f.Get(t.Context(), runtime.GOARCH, nil)
	require.ErrorContains(t, err, "-trimpath")
	require.Contains(t, hint.Of(err), "make build")

	self.Source = filepath.Join(dir, "runtime", "supply", "program", "self.go")
	p, err := f.Get(t.Context(), runtime.GOARCH, nil)
	require.NoError(t, err)
	require.Equal(t, Build, p.Source)
}

func TestUntrackedFilesDoNotChangeACheckoutButNewSourcesDo(t *testing.T) {
	f, self := installed(t)
	dir := checkout(t, self)
	commit(t, dir)
	built := filepath.Join(t.TempDir(), "ddsctl")
	run(t, dir, "go", "build", "-trimpath", "-buildvcs=true", "-o", built, self.Package)
	info, err := buildinfo.ReadFile(built)
	require.NoError(t, err)
	self.Version = info.Main.Version
	require.True(t, self.pinned(), self.Version)

	put(t, filepath.Join(dir, ".DS_Store"), nil)
	require.NoError(t, os.Mkdir(filepath.Join(dir, "my-program"), 0o755))
	put(t, filepath.Join(dir, "my-program", "main.go"), []byte("package main"))
	source := filepath.Join(dir, "library", "more.go")
	put(t, source, []byte("package library"))
	_, err = f.Get(t.Context(), runtime.GOARCH, nil)
	require.ErrorContains(t, err, "has changed since ddsctl was built from it")

	require.NoError(t, os.Remove(source))
	p, err := f.Get(t.Context(), runtime.GOARCH, nil)
	require.NoError(t, err)
	require.Equal(t, Build, p.Source)
}

func TestAProgramFromACheckoutIsBuiltThere(t *testing.T) {
	f, self := installed(t)
	dir := checkout(t, self)
	commit(t, dir)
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
	require.Contains(t, hint.Of(err), "make build")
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
		require.NoError(t, os.Chmod(folder, 0o777))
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
*) echo half >ddsctl && echo compiling && trap 'exit 1' INT && while :; do sleep 0.1; done ;;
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
	require.Contains(t, hint.Of(err), "CGO_ENABLED=0 go install example.com/tool/cmd/ddsctl@v1.9.9")
}
