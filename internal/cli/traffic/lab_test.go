package traffic

import (
	"context"
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/lib/hint"
	trafficclient "github.com/ddsctl/ddsctl/scenarios/traffic/client"
)

// showing is a traffic client that starts nothing, and shows these workloads.
type showing struct {
	trafficclient.Caller
	statuses string
}

func (s showing) Call(_ context.Context, method string, _, reply any) error {
	if method != trafficclient.MethodShow {
		return nil
	}
	return json.Unmarshal([]byte(s.statuses), reply)
}

func TestStartSaysWhyItStartsNothing(t *testing.T) {
	var out strings.Builder
	con := console.New(nil, &out, &out)
	err := nothingToStart(t.Context(), con, trafficclient.Dial(showing{statuses: `[]`}))
	require.ErrorContains(t, err, "has no workloads")
	require.Contains(t, hint.Of(err), "--target")
	require.NoError(t, nothingToStart(t.Context(), con, trafficclient.Dial(showing{statuses: `[
		{"workload": {"name": "a"}, "state": "running"}, {"workload": {"name": "b"}, "state": "idle", "own": true}]`})))
	require.Contains(t, out.String(), "already running: a\n")
	require.Contains(t, out.String(), "ddsctl traffic start b\n")
}

func TestShowPrintsNoSecrets(t *testing.T) {
	c := trafficclient.Dial(showing{statuses: `[{"inputs": {"variables": {"A": "SECRET"}}, "state": "idle",
		"workload": {"name": "a", "target": "http://ada:SECRET@web/", "mix": [{"headers": {"Cookie": "a=SECRET"}}]}}]`})
	for _, format := range []output.Format{output.Table, output.JSON} {
		for _, names := range [][]string{nil, {"a"}} {
			var out strings.Builder
			con := console.New(nil, &out, &out)
			con.Format = format
			require.NoError(t, trafficShow(t.Context(), con, c, names, false))
			require.Contains(t, out.String(), "idle")
			require.NotContains(t, out.String(), "SECRET")
		}
	}
}

func TestShowPrintsNoLatencyThatWasNotMeasured(t *testing.T) {
	c := trafficclient.Dial(showing{statuses: `[
		{"workload": {"name": "refused"}, "now": {"achieved": 20}},
		{"workload": {"name": "ended"}, "report": {"achieved": 20}},
		{"workload": {"name": "served"}, "now": {"achieved": 20, "latency": {"count": 9, "p50": 1, "p99": 2}}}]`})
	var out strings.Builder
	con := console.New(nil, &out, &out)
	con.Format = output.Table

	require.NoError(t, trafficShow(t.Context(), con, c, nil, false))

	require.Regexp(t, `refused .*/s +- +- `, out.String())
	require.Regexp(t, `ended .*/s +- +- `, out.String())
	require.Regexp(t, `served .*/s +1.00 s +2.00 s `, out.String())
}
