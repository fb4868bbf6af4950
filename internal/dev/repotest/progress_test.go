package repotest

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/supply/program"
)

// slowGo is a compiler that prints nothing, and ends after the output of make has two reminders.
const slowGo = `for _ in $(seq 6000); do
	[ "$(grep -c '^still ' "$LOG")" -lt 2 ] || exit "$CODE"
	/bin/sleep 0.01
done`

// makeWith runs make with other programs in place of go and sleep, and returns its output.
func makeWith(t *testing.T, goScript, sleepScript, code string, args ...string) (string, error) {
	t.Helper()
	if _, err := exec.LookPath("make"); err != nil || runtime.GOOS == "windows" {
		t.Skip("needs make and bash")
	}
	dir := t.TempDir()
	programs := map[string]string{"go": goScript, "sleep": sleepScript, "uname": `echo "${SYSTEM:-Linux}"`}
	for name, script := range programs {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte("#!/bin/sh\n"+script+"\n"), 0o755))
	}
	log, err := os.Create(filepath.Join(dir, "log"))
	require.NoError(t, err)
	defer log.Close()
	cmd := exec.CommandContext(t.Context(), "make", args...)
	cmd.Dir = root
	cmd.Stdout = log
	cmd.Stderr = log
	cmd.Env = append(os.Environ(), "PATH="+dir+":"+os.Getenv("PATH"), "LOG="+log.Name(), "CODE="+code)
	cmd.Env = append(cmd.Env, "MAKEFLAGS=", "MAKELEVEL=0") // as if no other make had started the test
	err = cmd.Run()
	return read(t, log.Name()), err
}

func TestALongBuildSaysHowLongItTakesAndThatItGoesOn(t *testing.T) {
	words, err := makeWith(t, slowGo, "exit 0", "0", "build")
	require.NoError(t, err, words)
	require.Regexp(t, `^compiling ddsctl: .*minutes.*\n(still compiling ddsctl \(\d+ s so far\)\n){2,}$`, words)

	words, err = makeWith(t, slowGo, "exit 0", "1", "build")
	require.Error(t, err, words)
}

func TestABuildSumsUpItsDownloadsAndKeepsItsErrors(t *testing.T) {
	const downloads = `printf 'go: downloading %s v1.0.0\n' a b c >&2; echo main.go: undefined >&2; exit "$CODE"`
	words, err := makeWith(t, downloads, "exit 1", "0", "build")
	require.NoError(t, err, words)
	require.Equal(t, "main.go: undefined\ndownloaded 3 Go modules\n", words)

	words, err = makeWith(t, downloads, "exit 1", "1", "build")
	require.Error(t, err, words)
}

func TestAQuickBuildSaysNothing(t *testing.T) {
	words, err := makeWith(t, "exit 0", "exec /bin/sleep 30", "0", "build")
	require.NoError(t, err)
	require.Empty(t, words)
}

func TestOutsideLinuxTheBuildIncludesTheProgramForContainers(t *testing.T) {
	const tells = `[ "$1" != env ] || exec echo arm64; echo "GOOS=${GOOS:-} $*"; [ -z "$GOOS" ] || exit "$CODE"`
	const own = `^GOOS= build .* bin/ddsctl ./cmd/ddsctl\n`
	for system, builds := range map[string]string{
		"Linux":  own + "$",
		"Darwin": own + `GOOS=linux build .* bin/` + program.BesideName("arm64") + " ",
	} {
		words, err := makeWith(t, tells, "exit 1", "0", "build", "SYSTEM="+system)
		require.NoError(t, err, words)
		require.Regexp(t, builds, words)
	}
	words, err := makeWith(t, tells, "exit 1", "1", "build", "SYSTEM=Darwin")
	require.Error(t, err, words)
}

func TestALoopFailsAtItsFirstErrorWithTheMakeOfMacOS(t *testing.T) {
	const oldMake = ".SHELLFLAGS=-c" // make 3.81 always passes this
	const failsOnce = `[ "$GOOS" != linux ] || exit "$CODE"`
	words, err := makeWith(t, failsOnce, "", "0", oldMake, "vet")
	require.NoError(t, err, words)
	words, err = makeWith(t, failsOnce, "", "1", oldMake, "vet")
	require.Error(t, err, words)
}
