package expect

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func TestExpectationsAddUpTheRequestsOnLinks(t *testing.T) {
	run := Run{Start: time.Unix(0, 0), End: time.Unix(2, 0), Totals: []telemetry.Traffic{{Completed: 10}}}
	link := func(to string, sent, failed uint64, seconds float64, errors *float64) telemetry.Link {
		return telemetry.Link{From: "root", To: to, Requests: &telemetry.Requests{ErrorRate: errors, Latest: telemetry.Counts{Period: time.Second,
			Sent: sent, Ended: sent, Failed: failed, Histogram: []telemetry.Bucket{{UpTo: seconds, Count: sent}}}}}
	}
	encrypted := link("reset", 500, 1, 0.001, new(0.002))
	encrypted.Requests.Protocol = telemetry.ProtocolTLS
	for i, second := range []telemetry.Link{link("shard-2", 10, 0, 0.001, new(0.0)), link("shard-2", 90, 25, 2, new(0.2))} {
		run.Snapshots = append(run.Snapshots, telemetry.Snapshot{Time: time.Unix(int64(i+1), 0),
			Nodes: []telemetry.Node{{Name: "shard-1", Service: "shard"}, {Name: "shard-2", Service: "shard"}},
			Links: []telemetry.Link{link("shard-1", 50, 0, 0.001, new(0.0)), second, link("tls", 5, 0, 0.001, nil),
				encrypted, {From: "root", To: "unread"}}})
	}
	for text, want := range map[string]Verdict{
		"errors{from=root,to=shard-2} == 25%": Holds, "errors{to=shard} == 12.5%": Holds, "errors{to=shard-2} < 1%": Fails,
		"rate{to=shard} == 100/s": Holds, "max(rate{to=shard-2}) == 90/s": Holds, "p99{to=shard} == 2s": Holds, "p50{to=shard} == 1ms": Holds,
		"errors{to=tls} < 1%": Unknown, "errors{to=unread} < 1%": Unknown, "rate{to=unread} < 1/s": Unknown, "p99{to=unread} < 1s": Unknown,
	} {
		e, err := Compile(text)
		require.NoError(t, err)
		require.False(t, e.OfTraffic(), text)
		require.Equal(t, want, e.Judge(run).Verdict, text)
	}
	e, err := Compile("errors{to=reset} < 1%")
	require.NoError(t, err)
	require.Equal(t, Unknown, e.Judge(run).Verdict, "the other replies may be errors")
	_, err = Compile("errors{workload=a,to=b} < 1%")
	require.ErrorContains(t, err, "without other labels")
}

func TestRequestsOnALinkFromBeforeAWindowDoNotCount(t *testing.T) {
	run := Run{Start: time.Unix(0, 5e8), End: time.Unix(2, 0)}
	for i, failed := range []uint64{10, 0} {
		counts := telemetry.Counts{Period: time.Second, Sent: 10, Ended: 10, Failed: failed}
		run.Snapshots = append(run.Snapshots, telemetry.Snapshot{Time: time.Unix(int64(i+1), 0),
			Links: []telemetry.Link{{From: "web", To: "db", Requests: &telemetry.Requests{ErrorRate: new(0.5), Latest: counts}}}})
	}
	e, err := Compile("errors{to=db} == 0%")
	require.NoError(t, err)
	require.Equal(t, Holds, e.Judge(run).Verdict)
}
