package collect_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/ready"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/collect"
)

// slowStarter is a lab in which commands fail for the first two seconds.
type slowStarter struct{ *lab }

func (l slowStarter) Exec(context.Context, string, engine.ExecSpec) (int, error) {
	if time.Since(l.since) < 2*time.Second {
		return 1, nil
	}
	l.count("passed")
	return 0, nil
}

func TestANodeIsReadyOnceItsHealthcheckPassesAlthoughTheEngineStillWaits(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newLab(t)
		l.state.Containers[0].Health = engine.HealthStarting
		o := options()
		o.Healthchecks = map[string]ready.Probe{"redis": {Kind: ready.Command, Command: []string{"ping"}}}
		var seen []telemetry.Health
		for s, err := range collect.Watch(t.Context(), slowStarter{l}, o) {
			require.NoError(t, err)
			seen = append(seen, node(s, "redis").Health)
			if len(seen) == stepTicks {
				break
			}
		}
		l.sessions.Wait()
		require.Equal(t, telemetry.HealthStarting, seen[2])
		require.Equal(t, telemetry.HealthReady, seen[6])
		require.Equal(t, 1, l.times("passed"), "from then on, only the engine checks")
	})
}
