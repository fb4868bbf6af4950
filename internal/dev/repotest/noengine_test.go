package repotest

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// machineWith simulates a user's machine whose engine answers or is silent. Its ddsctl prints how it was called.
func machineWith(docker string) map[string]string {
	return map[string]string{
		"uname": system("Darwin"), "id": person, "docker": docker, "curl": silent,
		"ddsctl": echoesCall,
	}
}

const (
	echoesCall    = `echo "called $* [$DDSCTL_TEST_WITHOUT_ENGINE]"`
	findsNoEngine = `echo "error: cannot reach the container engine at unix:///here.sock" >&2; exit 3`
)

// machineWhoseDdsctl simulates a machine without Docker's client, on which `ddsctl lab status` runs a script.
func machineWhoseDdsctl(status string) map[string]string {
	machine := machineWith(silent)
	machine["ddsctl"] = `if [ "$*" = "lab status" ]; then ` + status + "; fi; " + echoesCall
	return machine
}

func TestTheReadmesCommandsSayWhatIsMissingAndGoOn(t *testing.T) {
	words, err := runScript(t, ".ci/setup --engine-optional", machineWith(silent))
	require.NoError(t, err, words)
	require.Contains(t, words, "install Docker Desktop")

	withoutGo := machineWith(silent)
	withoutGo["go"] = "exit 1"
	words, err = runScript(t, ".ci/setup --engine-optional", withoutGo)
	require.Error(t, err, words)
}

func TestTheCheckOfAnEngineThatHangsEndsAndSaysWhatItWaitsFor(t *testing.T) {
	words, err := runScript(t, ".ci/setup --check-engine", machineWith("exec sleep 3600"), "DDSCTL_ENGINE_PATIENCE=6")
	require.Error(t, err, words)
	require.Regexp(t, `(?s)^waiting for the container engine.*no container engine`, words)

	words, err = runScript(t, ".ci/lab ddsctl topz", machineWhoseDdsctl("sleep 6; "+findsNoEngine))
	require.NoError(t, err, words)
	require.Regexp(t, `(?s)^waiting for the container engine.*called dash --replay topz.*cannot reach`, words)
}

func TestMakeLabShowsTheRecordingOnlyWithoutAnEngine(t *testing.T) {
	words, err := runScript(t, ".ci/lab ddsctl topz", machineWhoseDdsctl(findsNoEngine))
	require.NoError(t, err, words)
	require.Regexp(t, `(?s)called dash --replay topz.*No live lab was started.*here.sock.*install Docker Desktop`,
		words)
	require.NotContains(t, words, "lab up")

	// Only ddsctl finds this engine, as it does Podman's on macOS. Its status also fails if no lab is running.
	for _, status := range []string{"exit 0", "exit 1"} {
		words, err = runScript(t, ".ci/lab ddsctl topz", machineWhoseDdsctl(status))
		require.NoError(t, err, words)
		require.Contains(t, words, "called lab up topz")
		require.NotContains(t, words, "recording")
	}
}

func TestMakeTestSkipsTheDockerTestsOnlyWithoutAnEngine(t *testing.T) {
	const unset = "DDSCTL_TEST_WITHOUT_ENGINE="
	words, err := runScript(t, ".ci/tests/engine-optional ddsctl test", machineWith(answers), unset)
	require.NoError(t, err, words)
	require.Equal(t, "called test []", strings.TrimSpace(words))

	words, err = runScript(t, ".ci/tests/engine-optional ddsctl test", machineWith(silent), unset)
	require.NoError(t, err, words)
	require.Regexp(t, `(?s)^called test \[1\].*The Docker tests were skipped[^\n]*\n$`, words)

	words, err = runScript(t, ".ci/tests/engine-optional false", machineWith(silent))
	require.Error(t, err, words)
}
