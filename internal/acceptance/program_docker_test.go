package acceptance

import (
	"compress/gzip"
	"encoding/json"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/runtime/doctor"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/supply/program"
	"github.com/ddsctl/ddsctl/runtime/supply/program/programtest"
)

// forMac makes the linker produce a ddsctl that takes itself for a program of macOS: it cannot use itself in containers.
const forMac = "-X github.com/ddsctl/ddsctl/runtime/supply/program.elsewhere=darwin/arm64"

// startsWithProgram starts a lab, and expects the program for its containers to come from the source that the doctor announces.
func (u *user) startsWithProgram(lab, announced string) {
	u.t.Helper()
	u.t.Setenv("XDG_CACHE_HOME", u.t.TempDir())
	require.Contains(u.t, u.programSource(), announced)
	up := u.command(u.t.Context(), "lab", "up", lab, "--name", u.name, "--free-ports") // it may take as long as a build
	words, err := up.CombinedOutput()
	require.NoError(u.t, err, "%s", words)
	require.NotContains(u.t, string(words), "without ddsctl's helpers")
	nodes := workspace.Lab{State: u.state()}.Nodes()
	require.NotEmpty(u.t, nodes)
	for _, node := range nodes {
		require.Equal(u.t, engine.PhaseRunning, node.Phase, node.Name)
	}
	require.Contains(u.t, u.programSource(), filepath.Join("ddsctl", "programs"), "it is kept in the cache")
}

func (u *user) programSource() string {
	u.t.Helper()
	out, _ := u.run("doctor", "--no-wire", "-o", "json")
	var results []doctor.Result
	require.NoError(u.t, json.Unmarshal([]byte(out), &results))
	for _, r := range results {
		if r.Check == "program for containers" {
			return r.Text
		}
	}
	return ""
}

func TestALabStartsFromAReleaseArchiveForAnotherSystem(t *testing.T) {
	u := newUser(t, "archive")
	folder := t.TempDir()

	// Both programs must have one version. A linker flag avoids the binary of `make build`, which names its commit.
	linux, err := programtest.Build(t.Context(), t.TempDir(), "-s")
	require.NoError(t, err)
	u.binary, err = programtest.Build(t.Context(), folder, forMac)
	require.NoError(t, err)

	name := filepath.Join(folder, program.BesideName(runtime.GOARCH)+program.PackedSuffix)
	pack(t, linux, name)
	t.Setenv("PATH", "") // there is no Go
	u.startsWithProgram("topz", name)
	u.run("lab", "down", u.name)
}

// pack compresses a program as .ci/release/pack does for a release, but in a hurry.
func pack(t *testing.T, program, into string) {
	t.Helper()
	from, err := os.Open(program)
	require.NoError(t, err)
	defer from.Close()
	to, err := os.Create(into)
	require.NoError(t, err)
	packed, err := gzip.NewWriterLevel(to, gzip.BestSpeed)
	require.NoError(t, err)
	_, err = io.Copy(packed, from)
	require.NoError(t, err)
	require.NoError(t, packed.Close())
	require.NoError(t, to.Close())
}

// TestInstall installs ddsctl with a C compiler from a local git URL, and uses it outside the checkout, in a shell that
// has neither the settings of the installation nor a module proxy. It takes minutes: `make install-test`.
func TestInstall(t *testing.T) {
	if os.Getenv("DDSCTL_INSTALL_TEST") == "" {
		t.Skip("make install-test")
	}
	const module = "github.com/ddsctl/ddsctl"
	base := newUser(t, "install")
	published := publish(t)
	proxy := "file://" + filepath.Join(goEnv(t, "GOMODCACHE"), "cache", "download") + "," + goEnv(t, "GOPROXY")
	t.Setenv("GOMODCACHE", t.TempDir())      // contains only what the installation downloads
	t.Setenv("GOCACHE", goEnv(t, "GOCACHE")) // its default depends on XDG_CACHE_HOME
	t.Setenv("GOPROXY", "off")
	for name, flags := range map[string][]string{"linked dynamically": nil, "for another system": {"-ldflags=" + forMac}} {
		t.Run(name, func(t *testing.T) {
			u := *base
			u.t = t
			folder := t.TempDir()
			args := slices.Concat([]string{"install", "-trimpath", "-modcacherw"}, flags, []string{module + "/cmd/ddsctl@HEAD"})
			install := exec.CommandContext(t.Context(), "go", args...)
			install.Env = append(os.Environ(), "CGO_ENABLED=1", "GOBIN="+folder, "GOPROXY="+proxy, "GOPRIVATE="+module,
				"GIT_CONFIG_COUNT=1", "GIT_CONFIG_KEY_0=url.file://"+published+".insteadOf", "GIT_CONFIG_VALUE_0=https://"+module)
			out, err := install.CombinedOutput()
			require.NoError(t, err, "%s", out)
			u.binary = filepath.Join(folder, "ddsctl")

			t.Chdir(t.TempDir())
			u.startsWithProgram("sharded-redis", "built with Go")
			frame, _ := u.run("dash", u.name, "--snapshot", "-")
			require.Contains(t, frame, "redis-2")
			u.run("fault", "inject", "delay", u.name, "twemproxy->redis-2", "--delay", "20ms") // needs the wire
			faults, _ := u.run("fault", "list", u.name)
			require.Contains(t, faults, "delay")
			u.run("lab", "down", u.name)
		})
	}
}

// goEnv returns a setting of the go command.
func goEnv(t *testing.T, name string) string {
	t.Helper()
	out, err := exec.CommandContext(t.Context(), "go", "env", name).Output()
	require.NoError(t, err)
	return strings.TrimSpace(string(out))
}

// publish returns a new git repository with this checkout's files. The same files have the same commit.
func publish(t *testing.T) string {
	t.Helper()
	published := t.TempDir()
	files, err := filepath.Abs(repository)
	require.NoError(t, err)
	git := func(args ...string) {
		cmd := exec.CommandContext(t.Context(), "git", args...)
		cmd.Dir = files
		cmd.Env = append(os.Environ(), "GIT_DIR="+filepath.Join(published, ".git"), "GIT_WORK_TREE="+files, "GIT_CONFIG_GLOBAL="+os.DevNull,
			"GIT_AUTHOR_NAME=test", "GIT_AUTHOR_EMAIL=test@ddsctl.invalid", "GIT_AUTHOR_DATE=2026-01-01T00:00:00Z",
			"GIT_COMMITTER_NAME=test", "GIT_COMMITTER_EMAIL=test@ddsctl.invalid", "GIT_COMMITTER_DATE=2026-01-01T00:00:00Z")
		out, err := cmd.CombinedOutput()
		require.NoError(t, err, "git %v: %s", args, out)
	}
	git("init", "--quiet")
	git("add", "--all")
	git("commit", "--quiet", "--message", "The files of this checkout")
	return published
}
