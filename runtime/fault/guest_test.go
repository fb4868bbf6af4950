package fault

import (
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/hint"
)

func TestAStressThatDoesNotStartLeavesNothingBehind(t *testing.T) {
	w := newWorld()
	_, err := w.injector().Inject(t.Context(), Spec{Kind: "stress", Targets: []string{"redis"}, Params: Params{"memory": "65m"}})
	require.ErrorContains(t, err, "does not give the node another 65m")
	require.Empty(t, w.files)
	w.noShell = true
	spec := Spec{Kind: "stress", Targets: []string{"redis"}, Params: Params{"io": "1"}}
	w.fail["guest"] = errors.New("no space")
	_, err = w.injector().Inject(t.Context(), spec)
	require.ErrorContains(t, err, "exit code 1")
	require.Empty(t, w.files)
	require.Empty(t, w.records)

	clear(w.fail)
	w.fail["copy to r3"] = errors.New("container rootfs is marked read-only")
	_, err = w.injector().Inject(t.Context(), spec)
	require.ErrorContains(t, err, "read-only")
	require.Contains(t, hint.Of(err), "read_only")
	require.Empty(t, w.files, "it is over on the other nodes, too")
	require.Empty(t, w.records)
}

func TestAStressEndsWithItsNode(t *testing.T) {
	w := newWorld()
	w.noShell = true
	faults, err := w.injector().Inject(t.Context(), Spec{Kind: "stress", Targets: []string{"redis-1"}, Params: Params{"cpu": "1"}})
	require.NoError(t, err)
	require.Equal(t, "yes", faults[0].Verified)
	w.now = w.now.Add(time.Second)
	require.NoError(t, w.RestartContainer(t.Context(), "r1", nil))
	faults, err = w.injector().List(t.Context())
	require.NoError(t, err)
	require.Equal(t, "no", faults[0].Verified)
	_, err = w.injector().HealAll(t.Context())
	require.NoError(t, err)
	require.Empty(t, w.records)
}

func TestAStressThatCannotWorkIsRefused(t *testing.T) {
	for text, params := range map[string]Params{
		"needs --cpu, --memory or --io": {},
		`cpu "0" is not a number`:       {"cpu": "0"},
		`io "x" is not a number`:        {"io": "x"},
		"is not a size":                 {"memory": "much"},
		"is not an absolute path":       {"io": "1", "path": "data"},
		"limited to 64MiB":              {"memory": "64m"},
	} {
		w := newWorld()
		w.nodes["r2"].MemoryBytes = 64 << 20
		_, err := w.injector().Inject(t.Context(), Spec{Kind: "stress", Targets: []string{"redis-2"}, Params: params})
		require.ErrorContains(t, err, text)
		require.Empty(t, w.did)
	}
}

func TestADNSFaultThatMeansNothingIsRefused(t *testing.T) {
	for text, params := range map[string]Params{
		"needs --delay or --fail": {"name": "db"},
		"must be one of nxdomain": {"fail": "slowly"},
		"must be a name":          {"fail": "timeout", "name": "db[1-3]"},
		"is longer than":          {"delay": "1h"},
	} {
		require.ErrorContains(t, Spec{Kind: "dns", Targets: []string{"a"}, Params: params}.Validate(), text)
	}
}
