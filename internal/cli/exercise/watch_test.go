package exercise

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestATaskThatIsWatchedForDaysIsReportedRarely(t *testing.T) {
	var reports pace
	start := time.Unix(1_800_000_000, 0)
	var minutes []int
	for at := start; at.Before(start.AddDate(0, 0, 7)); at = at.Add(3 * time.Second) {
		if reports.due(at) {
			minutes = append(minutes, int(at.Sub(start)/time.Minute))
		}
	}
	require.Equal(t, []int{0, 1, 3, 7, 15, 31, 63, 123}, minutes[:8])
	require.Less(t, len(minutes), 200)
}
