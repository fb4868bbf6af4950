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
		"ddsctl": `echo "called $* [$DDSCTL_TEST_WITHOUT_ENGINE]"`,
	}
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
	words, err := runScript(t, ".ci/lab ddsctl topz", machineWith("exec sleep 3600"), "DDSCTL_ENGINE_PATIENCE=6")
	require.NoError(t, err, words)
	require.Regexp(t, `(?s)^waiting for the container engine.*called dash --replay topz.*no container engine`, words)
}

func TestMakeLabShowsTheRecordingOnlyWithoutAnEngine(t *testing.T) {
	words, err := runScript(t, ".ci/lab ddsctl topz", machineWith(silent))
	require.NoError(t, err, words)
	require.Regexp(t, `(?s)called dash --replay topz.*No live lab was started.*install Docker Desktop`, words)
	require.NotContains(t, words, "lab up")

	words, err = runScript(t, ".ci/lab ddsctl topz", machineWith(answers))
	require.NoError(t, err, words)
	require.Contains(t, words, "called lab up topz")
	require.NotContains(t, words, "recording")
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
