package expect

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func TestPacketsToASharedAddressCountForEachOfItsNodes(t *testing.T) {
	run := Run{Start: time.Unix(0, 0), End: time.Unix(1, 0), Snapshots: []telemetry.Snapshot{{Time: time.Unix(1, 0),
		Nodes: []telemetry.Node{{Name: "app"}, {Name: "nginx", NetworkOf: "app"}},
		Links: []telemetry.Link{{From: "client", To: "nginx", Forward: telemetry.LinkFlow{PacketsPerSecond: 30}}, {From: "nginx", To: "app", Loopback: true}}}}}
	for text, want := range map[string]Verdict{
		"link_packets{from=client,to=app} == 30/s": Holds, "link_packets{to=nginx} == 30/s": Holds, "link_packets{from=nginx,to=app} < 1/s": Unknown,
	} {
		e, err := Compile(text)
		require.NoError(t, err)
		require.Equal(t, want, e.Judge(run).Verdict, text)
	}
}
