//go:build linux

package acceptance

import (
	"encoding/json"
	"os"
	"os/exec"
	"regexp"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/explore"
)

// The project in testdata/flaws has one flaw of each kind. A person who knows nothing about it has twenty minutes to find and confirm them.
func TestPlantedFlawsAreFound(t *testing.T) {
	if os.Getenv("DDSCTL_EXPLORE_TEST") == "" {
		t.Skip("takes twenty minutes: make explore-test")
	}
	client := dockerEngine(t)
	binary, err := built()
	require.NoError(t, err)
	t.Cleanup(func() { leftNothing(t, client, "flaws") })
	cmd := exec.Command(binary, "explore", repository+"testdata/flaws", "--restart", "--budget", "20m", "--skip", "loss,slow,pair", "-o", "json")
	cmd.Env = append(os.Environ(), "DOCKER_HOST="+client.Address(), "DDSCTL_NODE_BINARY="+binary)
	cmd.Stderr = os.Stderr
	began := time.Now()
	out, err := cmd.Output()
	require.NoError(t, err)
	t.Logf("took %v", time.Since(began))
	var result explore.Result
	require.NoError(t, json.Unmarshal(out, &result))
	for _, f := range result.Findings {
		t.Log(f.Text)
	}
	for _, flaw := range []string{
		`^articles is a single point of failure: without it, .* of readers fail`,
		`^suggestions is a single point of failure: without it, .* of readers fail`,
		`does not recover within .*: orders does not connect to ledger again`,
		`index.* of searchers fail.*Clients wait until their own time limit, because a service between them and index waits even longer`,
		`does not recover within .*: bank sends \d+ times as many requests as before, because failed ones are repeated`,
	} {
		found := false
		for _, f := range result.Findings {
			found = found || regexp.MustCompile(flaw).MatchString(f.Text)
		}
		require.True(t, found, flaw)
	}
}
