package feed

import (
	"fmt"
	"reflect"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/ostest"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/due"
	"github.com/ddsctl/ddsctl/tui/history"
)

var start = time.Date(2026, 1, 2, 12, 0, 0, 0, time.UTC)

func TestTheHistoryKeepsEveryRequestInAFractionOfItsSize(t *testing.T) {
	const each = 200
	snapshot := func(n int) telemetry.Snapshot {
		s := telemetry.Snapshot{Time: start.Add(time.Duration(n) * time.Second)}
		for i := range time.Duration(each) {
			s.Exchanges = append(s.Exchanges,
				telemetry.Exchange{Time: s.Time.Add(-i), Duration: i, From: "a", To: "b", Failed: i%7 == 0})
		}
		s.Traffic = []telemetry.Traffic{{Due: &due.Report{Timed: make([]due.Group, each)}}}
		s.Links = []telemetry.Link{{Requests: &telemetry.Requests{Due: s.Traffic[0].Due}}}
		if n%10 == 0 {
			s.Exchanges[1].Trace = fmt.Sprint(n)
		}
		return s
	}
	var line timeline
	before := ostest.LiveHeap()
	for n := range 3 * history.Keep {
		line.add(snapshot(n))
	}
	unpacked := int64(history.Keep * each * reflect.TypeFor[telemetry.Exchange]().Size())
	require.Less(t, ostest.LiveHeap()-before, unpacked/4)
	require.NotNil(t, line.latest[0].Traffic[0].Due, "the chart of a prediction needs it")
	require.NotNil(t, line.latest[0].Links[0].Requests.Due)
	require.Len(t, line.all, history.Keep)
	for i, s := range line.all {
		require.True(t, slices.Equal(snapshot(2*history.Keep+i).Exchanges, line.archive.Requests(s)), "Snapshot %d", i)
	}
}
