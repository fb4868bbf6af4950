package sample

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/judge/response"
)

func TestOnlyWorkloadsThatReadAreSampled(t *testing.T) {
	web := workload.Targets{"http://web/"}
	require.True(t, onlyReads(workload.Spec{Target: web}))
	require.True(t, onlyReads(workload.Spec{Target: web, Mix: []workload.Operation{{Path: "/1"}, {Body: "x"}}}))
	require.False(t, onlyReads(workload.Spec{Target: web, Mix: []workload.Operation{{Body: "x"}}}))
	require.False(t, onlyReads(workload.Spec{Target: web, Mix: []workload.Operation{{Method: "DELETE"}}}))
	require.False(t, onlyReads(workload.Spec{Target: web, Steps: []workload.Operation{{}}}))
	require.False(t, onlyReads(workload.Spec{Target: workload.Targets{"redis://cache"}}))
}

// respondsAfter is a lab whose responses take this long.
type respondsAfter time.Duration

func (d respondsAfter) SendNext(ctx context.Context, _ string, _ int) (string, error) {
	time.Sleep(time.Duration(d))
	response.ProbeOf(ctx).Reply = &response.Reply{Status: 200}
	return "", nil
}

func TestASlowLabStillGivesEnoughResponsesForAComparison(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		plan := Plan{Size: 32, Time: 5 * time.Second, Pause: 100 * time.Millisecond}
		require.Len(t, plan.read(t.Context(), respondsAfter(time.Millisecond), "shop"), plan.Size)
		require.Len(t, plan.read(t.Context(), respondsAfter(2*time.Second), "shop"), MinHealthy)
	})
}
