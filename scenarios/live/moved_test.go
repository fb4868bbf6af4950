package live

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

func TestAMovedCopyMustServeEveryRequestOnceItHasStarted(t *testing.T) {
	type lab func(second int, n *telemetry.Node, users *telemetry.Traffic)
	failing := func(when func(second int) bool) lab {
		return func(second int, _ *telemetry.Node, users *telemetry.Traffic) {
			if when(second) {
				users.Failed = 1
			}
		}
	}
	stray := errors.New("it calls the old subnet")

	for name, c := range map[string]struct {
		lab   lab
		calls error
		why   string
	}{
		"healthy":      {lab: failing(func(int) bool { return false })},
		"slow start":   {lab: failing(func(s int) bool { return s < 35 })},
		"broken":       {lab: failing(func(int) bool { return true }), why: "requests of users fail"},
		"intermittent": {lab: failing(func(s int) bool { return s%5 == 0 }), why: "requests of users fail"},
		"hanging": {
			lab: func(_ int, _ *telemetry.Node, users *telemetry.Traffic) { users.TotalSucceeded = 0 },
			why: "no request of users has succeeded",
		},
		"crashed": {
			lab: func(_ int, n *telemetry.Node, _ *telemetry.Traffic) { n.Health = telemetry.HealthDown },
			why: "node web is down",
		},
		"healthy, but stray": {lab: failing(func(int) bool { return false }), calls: stray},
		"broken and stray":   {lab: failing(func(int) bool { return true }), calls: stray},
	} {
		synctest.Test(t, func(t *testing.T) {
			seen := observe.New(observe.RealTime{})
			done := make(chan struct{})
			go func() {
				defer close(done)
				for second := 1; second < 100; second++ {
					time.Sleep(time.Second + time.Millisecond)
					s := telemetry.Snapshot{
						Time: time.Now(), Nodes: []telemetry.Node{{Name: "web", Health: telemetry.HealthReady}},
						Traffic: []telemetry.Traffic{{Workload: "users", Asked: 5, TotalSent: 5, TotalSucceeded: 4}},
					}
					c.lab(second, &s.Nodes[0], &s.Traffic[0])
					seen.Add(s)
				}
			}()

			why, err := whyUnhealthy(t.Context(), seen, []string{"users"}, func() error { return c.calls })
			<-done
			require.Equal(t, []any{c.why, c.calls}, []any{why, err}, name)
		})
	}
}
