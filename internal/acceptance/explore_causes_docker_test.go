//go:build linux

package acceptance

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/explore"
)

// exploreFolder explores a project with --restart, and returns the result and the text of each weak point by its fault.
func exploreFolder(t *testing.T, folder, project, flags string) (explore.Result, map[string]string) {
	t.Helper()
	if os.Getenv("DDSCTL_EXPLORE_TEST") == "" {
		t.Skip("takes minutes: make explore-test")
	}
	client := dockerEngine(t)
	binary, err := built()
	require.NoError(t, err)
	t.Cleanup(func() { leftNothing(t, client, project) })
	cmd := exec.Command(binary, append([]string{"explore", folder, "--restart", "--budget", "15m", "-o", "json"}, strings.Fields(flags)...)...)
	cmd.Env = append(os.Environ(), "DOCKER_HOST="+client.Address(), "DDSCTL_NODE_BINARY="+binary)
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	require.NoError(t, err)
	var result explore.Result
	require.NoError(t, json.Unmarshal(out, &result))
	texts := map[string]string{}
	for _, f := range result.Findings {
		t.Log(f.Text, f.Logs)
		texts[f.Trial.Words()] = f.Text
		i := slices.IndexFunc(result.Outcomes, func(o explore.Outcome) bool { return o.Words() == f.Trial.Words() })
		require.True(t, result.Outcomes[i].Repeated, f.Text)
	}
	require.Empty(t, result.Stopped)
	require.Empty(t, result.Untried)
	return result, texts
}

func TestPlantedFlawsOfAShopAreNamedUntilTheyAreFixed(t *testing.T) {
	const shop, flags = repository + "testdata/shop", "--hold 5s --recovery 15s --only db,redis,api-1 --skip cut,delay,slow,loss,pair"
	var flawed explore.Result
	for run := range 3 {
		t.Run(fmt.Sprint("run ", run+1), func(t *testing.T) {
			var texts map[string]string
			flawed, texts = exploreFolder(t, shop, "explore-shop", flags)
			require.Regexp(t, `does not recover within 15 s: api-1 and api-2 do not connect to db again$`, texts["kill db"])
			require.Regexp(t, `\(timeout.*api-1 and api-2 wait for redis for at least`, texts["pause redis"])
			// An order is stored before its job is queued, so it is never shipped if the queue is down.
			require.Regexp(t, `does not recover within 15 s: worker exits with code 1 and stays down\. `+
				`Afterwards, "every stored order is shipped" does not hold \(measured: \d+\)$`, texts["kill redis"])
		})
	}
	t.Run("fixed", func(t *testing.T) {
		folder := t.TempDir()
		require.NoError(t, os.CopyFS(folder, os.DirFS(shop)))
		for _, file := range []string{"app.py", "worker.py"} {
			require.NoError(t, os.Rename(filepath.Join(folder, "fixed", file), filepath.Join(folder, file)))
		}
		fixed, texts := exploreFolder(t, folder, "explore-shop", flags)
		for fault, text := range texts {
			require.NotRegexp(t, `does not recover|exits|does not hold|waits? for redis`, text, fault)
		}
		require.NotContains(t, texts["pause redis"], " fail")
		if flawed.Outcomes == nil {
			return // it was run alone
		}
		var better []string
		for _, c := range fixed.Since(flawed).Changes {
			if !c.Worse {
				better = append(better, c.Trial.Words()+": "+c.About)
			}
		}
		t.Log("better:", better)
		require.Subset(t, better, []string{"kill db: recovery", "pause redis: browse", "kill redis: worker"})
	})
}

func TestPlantedFlawsOfAParcelServiceAreNamed(t *testing.T) {
	_, texts := exploreFolder(t, repository+"testdata/parcels", "parcels", "--hold 4s --recovery 10s --only tariffs,carrier,store --skip cut,pause,slow,loss,pair")
	require.Regexp(t, `does not recover within 10 s: tariffs answers with status 500$`, texts["kill tariffs"])
	require.Regexp(t, `users notice nothing.*: tracker does not connect to carrier again$`, texts["kill carrier"])
	require.Contains(t, texts["delay labels->store"], "labels exits with code 1 and is restarted")
}
