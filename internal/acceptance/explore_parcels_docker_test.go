//go:build linux

package acceptance

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/dev/replay"
)

// parcelsInNode returns a copy of the project with its libraries.
func parcelsInNode(t *testing.T) string {
	t.Helper()
	if os.Getenv("DDSCTL_EXPLORE_TEST") == "" {
		t.Skip("takes minutes: make explore-test")
	}
	folder := t.TempDir()
	require.NoError(t, os.CopyFS(folder, os.DirFS(repository+"testdata/parcels-node")))
	install := exec.CommandContext(t.Context(), "npm", "install", "--no-audit", "--no-fund", "--ignore-scripts")
	install.Dir = filepath.Join(folder, "app")
	out, err := install.CombinedOutput()
	require.NoError(t, err, "this test needs npm: %s", out)
	return folder
}

func TestPlantedFlawsOfParcelsInNodeDoNotShowWithoutAFault(t *testing.T) {
	folder := parcelsInNode(t)
	u := newUser(t, "parcels")
	t.Cleanup(func() { _ = u.command(context.Background(), "lab", "down", u.name, "-v").Run() })
	u.up(folder)
	require.Eventually(t, func() bool { // the kiosk and Caddy have no health checks
		out, _ := u.run("lab", "logs", u.name, "kiosk")
		return strings.Contains(out, "polling connected")
	}, time.Minute, time.Second)
	snapshots := u.watchFor(5 * time.Minute)
	assert.Empty(t, replay.MarksIn(snapshots), "marks without a fault")
	failed := map[string]uint64{}
	for _, s := range snapshots {
		for _, l := range s.Links {
			if l.Requests != nil && l.Requests.Latest.Failed > 0 {
				failed[l.From+"->"+l.To] += l.Requests.Latest.Failed
			}
		}
	}
	assert.Empty(t, failed, "failed requests on links")
	first, last := snapshots[1], snapshots[len(snapshots)-1]
	require.Len(t, last.Traffic, 2)
	for i, workload := range last.Traffic {
		assert.Greater(t, workload.TotalSucceeded, first.Traffic[i].TotalSucceeded+1000, workload.Workload)
		assert.Equal(t, first.Traffic[i].TotalFailed, workload.TotalFailed, workload.Workload)
	}
}

func TestPlantedFlawsOfParcelsInNodeAreNamedAndNoOtherService(t *testing.T) {
	const flags = "--hold 6s --recovery 10s --only rates,db,redis,nats,notifier --skip cut,delay,slow,loss,pair"
	// involved lists the nodes that a finding may name, by the node with the fault.
	involved := map[string][]string{
		"rates":    {"api"},
		"db":       {"api", "worker", "notifier"},
		"redis":    {"api", "worker"},
		"nats":     {"notifier"},
		"notifier": nil,
	}
	folder := parcelsInNode(t)
	for run := range 2 {
		t.Run(fmt.Sprint("run ", run+1), func(t *testing.T) {
			result, texts := exploreFolder(t, folder, "parcels-node", flags)
			assert.Regexp(t, `of track fail.*api waits for rates`, texts["pause rates"], "flaw A")
			assert.Contains(t, texts["kill db"], "worker exits with code 1", "flaw B")
			assert.Contains(t, texts["kill notifier"], `"every sender is notified" does not hold`, "flaw C")
			assert.Contains(t, texts["kill nats"], "notifier does not connect to nats again", "flaw D")
			assert.Contains(t, texts["kill redis"], "api waits for redis")
			for _, f := range result.Findings {
				for n := range strings.FieldsSeq("edge api rates worker notifier kiosk db redis nats") {
					if n != f.Trial.Target && !slices.Contains(involved[f.Trial.Target], n) {
						assert.NotRegexp(t, `\b`+n+`\b`, f.Text)
					}
				}
			}
		})
	}
}
