//go:build unix

package acceptance

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/exit"
)

// gatewayPassword is in the .env of testdata/trial/gateway.txtar.
const gatewayPassword = "plum-Tiger-4471"

// textsIn returns the contents of all files in a folder.
func textsIn(t *testing.T, dir string) (all string) {
	entries, err := os.ReadDir(dir)
	require.NoError(t, err)
	require.NotEmpty(t, entries)

	for _, entry := range entries {
		text, err := os.ReadFile(filepath.Join(dir, entry.Name()))
		require.NoError(t, err)
		all += string(text)
	}
	return all
}

func TestNothingThatExploreWritesHasTheProjectsPassword(t *testing.T) {
	e, shared := engineerWith(t, "gateway", "gateway"), t.TempDir()

	out, said, code := e.try("explore", e.dir, "--only", "kill db", "--hold", "3s", "-o", "junit",
		"--html", filepath.Join(shared, "page.html"), "--save", shared, "--show-logs")
	require.Equal(t, exit.Done, code, said)

	written := textsIn(t, shared)
	for _, report := range []string{out, written} {
		require.Contains(t, report, "cannot reach shop:xxxxx@tcp(db:8000)/shop with xxxxx")
	}
	require.NotContains(t, out+said+written, gatewayPassword)
}

func TestAReportHasNoPasswordFromAMountedFileOrARow(t *testing.T) {
	e, shared := engineerWith(t, "mounted", "mounted-passwords"), t.TempDir()
	rows := []byte("user,password\n")
	for i := 1; i <= 10_002; i++ {
		rows = fmt.Appendf(rows, "u%d,Row-%05d-walrus\n", i, i)
	}
	e.commit("users.csv", string(rows))
	require.NoError(t, os.Chmod(e.dir, 0o755)) // it is mounted

	explore := func(flags ...string) string {
		out, said, code := e.try(append([]string{"explore", e.dir, "--only", "kill db", "--hold", "3s",
			"--html", filepath.Join(shared, "report.html")}, flags...)...)
		require.Equal(t, exit.Done, code, said)
		return out + said + textsIn(t, shared)
	}

	private := explore()
	require.Contains(t, private, "status 500")
	require.Contains(t, private, "The log is in ")
	require.NotRegexp(t, "plum|heron|otter|lemur|walrus", private)

	require.Contains(t, explore("--show-logs"), "config xxxxx u10000,xxxxx u10001,xxxxx")
}

func TestAnExperimentDescribesAResponseAndDoesNotQuoteIt(t *testing.T) {
	e := engineerWith(t, "account", "gateway")
	e.commit("app/web.py", strings.Replace(e.read("app/web.py"), `502, b"no database"`, `200, b"please try later"`, 1))

	out, said, _ := e.try("experiment", e.dir, "--before", "base", "--fault", "pause db", "-o", "markdown")
	require.Contains(t, out, "healthy: status 200, 55 B\ninstead: status 200, 16 B", said)
	require.NotRegexp(t, "okafor|Birch|"+gatewayPassword, out+said)

	file := regexp.MustCompile(`differ are in (\S+),`).FindStringSubmatch(said)
	require.NotNil(t, file, said)
	kept, err := os.ReadFile(file[1])
	require.NoError(t, err)
	require.Contains(t, string(kept), "mira.okafor@example.org")
}
