package reduce

import (
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/ostest"
)

// printing returns a planner that prints these merges.
func printing(t *testing.T, merges ...string) []string {
	ostest.NeedsUnix(t, "a Unix shell")
	return []string{"sh", "-c", `echo "$0"`, strings.Join(merges, "\n")}
}

func TestANewPlannerAppliesToTheRunsThatHaveNoResultYet(t *testing.T) {
	folder, input := t.TempDir(), filepath.Join(t.TempDir(), "text")
	require.NoError(t, os.WriteFile(input, []byte("a\nb\na\nc\n"), 0o600))
	c, server := begin(t, folder, Options{Input: input, Shards: 4})
	for range 2 {
		_, err := c.Order()
		require.NoError(t, err)
	}
	require.NoError(t, do(t, server, "run-1.0-1"))
	server.Close()

	chain := printing(t, "0-1 1-2", "0-2 2-3", "0-3 3-4")
	_, server = begin(t, folder, Options{Input: input, Shards: 4, Planner: chain})
	for part := range strings.FieldsSeq("1-2 2-3 3-4 0-2 2-4 0-4") {
		require.NoError(t, do(t, server, "run-1."+part))
	}
	require.NoError(t, do(t, server, "run-2.0-1"))
	server.Close()

	_, server = begin(t, folder, Options{Input: input, Shards: 4})
	code, _ := ask(t, http.MethodGet, server.URL+"/api/v1/items/run-2.2-4")
	require.Equal(t, http.StatusNotFound, code, "a chain has no such step")
	for part := range strings.FieldsSeq("1-2 2-3 3-4 0-2 0-3 0-4") {
		require.NoError(t, do(t, server, "run-2."+part))
	}

	_, runs := ask(t, http.MethodGet, server.URL+"/runs")
	require.Regexp(t, `"run-1","state":"done".*"levels":2.*"run-2","state":"done".*"levels":3`, runs)
	_, result := ask(t, http.MethodGet, server.URL+"/result")
	require.Equal(t, "a 2\nb 1\nc 1\n", result)
}

func TestTheCoordinatorDoesNotStartWithAPlanThatWouldMiscount(t *testing.T) {
	for want, planner := range map[string][]string{
		"2 results are left":                  printing(t, "0-1 1-2"),
		"cannot merge 0-1 and 2-3":            printing(t, "0-1 2-3"),
		"cannot merge 1-2: it does not exist": printing(t, "0-1 1-2", "1-2 2-3"),
		"cannot merge 0-2: it does not exist": printing(t, "0-2 2-3", "0-1 1-2"),
		"cannot merge 3-4: it does not exist": printing(t, "0-1 1-2", "0-2 2-3", "0-3 3-4"),
		`"hello" is not the name of a part`:   printing(t, "hello"),
		"exit status 1\nno plan for 3 shards": {"sh", "-c", `echo "no plan for $0 shards" >&2; exit 1`},
	} {
		_, err := New(Options{Shards: 3, Planner: planner, Folder: t.TempDir(), Keep: 1, Patience: time.Minute})
		require.ErrorContains(t, err, want)
	}
}
