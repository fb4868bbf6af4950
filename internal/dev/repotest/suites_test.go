package repotest

import (
	"os/exec"
	"regexp"
	"runtime"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// runMake runs make in the repository, without the options of a make that has started the tests.
// It chooses the engine, because even `make -n` would build and start the current Docker.
func runMake(t *testing.T, args ...string) (string, error) {
	if _, err := exec.LookPath("make"); err != nil || runtime.GOOS == "windows" {
		t.Skip("needs make and bash")
	}

	cmd := exec.CommandContext(t.Context(), "make", append(args, "ENGINE=machine")...)
	cmd.Dir = root
	cmd.Env = append(cmd.Environ(), "MAKEFLAGS=", "MAKELEVEL=")
	out, err := cmd.CombinedOutput()
	return string(out), err
}

func TestEverySuiteIsListedWithItsTime(t *testing.T) {
	listed, err := runMake(t, "suites")
	require.NoError(t, err, listed)

	targets := regexp.MustCompile(`(?m)^([\w-]+)-test:`).FindAllStringSubmatch(read(t, root+"/Makefile"), -1)
	require.NotEmpty(t, targets)
	for _, target := range targets {
		assert.Regexp(t, `(?m)^  `+target[1]+` +(\d+ (min|h)|a few min|unknown) +\w`, listed)
	}
}

func TestTheHelpLeadsToTheSuitesInsteadOfListingThem(t *testing.T) {
	for _, target := range []string{"help", "help-all"} {
		help, err := runMake(t, target)
		require.NoError(t, err, help)
		assert.Contains(t, help, "  make suites ")
		assert.NotRegexp(t, `(?m)^  make \w+-test `, help)
	}
}

func TestASuiteRunsWhatItsTargetRuns(t *testing.T) {
	direct, err := runMake(t, "-n", "labs-test", "incidents-test", "LABS=topz")
	require.NoError(t, err, direct)
	require.Contains(t, direct, `DDSCTL_LABS="topz"`)

	chosen, err := runMake(t, "-n", "suites", "RUN=labs,incidents-test", "LABS=topz")
	require.NoError(t, err, chosen)
	assert.Contains(t, chosen, direct)

	refused, err := runMake(t, "-n", "suites", "RUN=labs,lesons")
	require.Error(t, err)
	assert.Contains(t, refused, "there is no suite lesons; `make suites` lists them")
	assert.NotContains(t, refused, "TestLabs")
}
