package dash

import (
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

func TestADashboardKeepsTheRecentPastOfItsLabs(t *testing.T) {
	past := newDashPast()
	past.folder = t.TempDir()
	now := time.Date(2026, 1, 2, 12, 0, 0, 0, time.UTC)
	for i := range 3 * pastSnapshots {
		require.NoError(t, past.add(telemetry.Snapshot{Time: now.Add(time.Duration(i) * time.Second), Project: "shop", Nodes: []telemetry.Node{{Name: "web", ID: "c1"}}}))
	}
	end := now.Add((3*pastSnapshots - 1) * time.Second)
	past.save(end)

	next := newDashPast()
	next.folder = past.folder
	same := []engine.Container{{ID: "c1"}}
	list := next.of("shop", same, end.Add(time.Minute))
	require.Len(t, list, pastSnapshots)
	require.True(t, end.Equal(list[pastSnapshots-1].Time))
	require.Empty(t, next.of("shop", []engine.Container{{ID: "c2"}}, end), "a lab that was started again has a new history")
	require.Empty(t, next.of("shop", same, end.Add(2*pastAge)))
	require.Empty(t, next.of("other", same, end))

	latest := telemetry.Snapshot{Time: end.Add(time.Second), Project: "shop", Nodes: []telemetry.Node{{Name: "web", ID: "c1"}}}
	require.NoError(t, next.add(latest))
	require.Equal(t, append(list, latest), next.of("shop", same, latest.Time), "a lab that is opened again continues where it was left")

	require.NoError(t, os.WriteFile(next.file("shop"), []byte("damaged"), 0o600))
	newer := newDashPast()
	newer.folder = past.folder
	require.Empty(t, newer.of("shop", same, end))
	newer.save(time.Now().Add(2 * pastAge))
	require.NoFileExists(t, next.file("shop"))
}
