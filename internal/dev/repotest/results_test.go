package repotest

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const stamp = `\d{4}-\d\d-\d\d`

// withResults runs a script that can use .ci/lib/results, in the root of the checkout.
func withResults(t *testing.T, script string, args ...string) string {
	t.Helper()
	if runtime.GOOS != "linux" {
		t.Skip("needs the bash and sed of Linux, on which these scripts run")
	}
	args = append([]string{"-euo", "pipefail", "-c", ". .ci/lib/results; " + script, "bash"}, args...)
	cmd := exec.CommandContext(t.Context(), "bash", args...)
	cmd.Dir = root
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, string(out))
	return string(out)
}

func TestAPartialRunKeepsTheOtherRowsWithTheirDates(t *testing.T) {
	page := func(rows string) string {
		return "| b | outside |\n\n<!-- runs: made by a test -->\n\n| name | when |\n| --- | --- |\n" + rows +
			"\n<!-- runs end -->\n\nMore text.\n"
	}
	file := filepath.Join(t.TempDir(), "page.md")
	require.NoError(t, os.WriteFile(file, []byte(page("| a | May |\n| b | May |\n| b2 | May |\n")), 0o600))
	withResults(t, `put_rows "$1" runs "$2"`, file, "| c | June |\n| b | June & \\1 |")
	assert.Equal(t, page("| a | May |\n| b | June & \\1 |\n| b2 | May |\n| c | June |\n"), read(t, file))
}

func TestEveryResultHasItsDate(t *testing.T) {
	dated := regexp.MustCompile(`\| ` + stamp + `[^|]*\|`)
	for _, table := range []string{
		"get_table .ci/platforms/runs.txt runs", "get_table .ci/platforms/engines.txt engines",
		"cat .ci/kubernetes/labs.txt",
	} {
		rows := withResults(t, table+" | tail -n +3")
		require.NotEmpty(t, rows, table)
		for row := range strings.Lines(rows) {
			assert.Regexp(t, dated, row, table)
		}
	}
	kernels := withResults(t, "get_table .ci/platforms/kernels.txt kernels")
	assert.Regexp(t, `\n\| when \|( `+stamp+`[^|]*\|){3}\n`, kernels)
}
