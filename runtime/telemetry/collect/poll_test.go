package collect_test

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry/collect"
)

// limited is a lab whose containers have a CPU limit, and that counts the commands in them.
type limited struct {
	*lab
	nanoCPUs int64
	commands chan struct{}
}

func (l limited) Detail(context.Context, string) (engine.Detail, error) {
	return engine.Detail{Phase: engine.PhaseRunning, NanoCPUs: l.nanoCPUs}, nil
}

func (l limited) Exec(_ context.Context, _ string, spec engine.ExecSpec) (int, error) {
	if strings.Contains(strings.Join(spec.Command, " "), "varnishstat") {
		l.commands <- struct{}{}
	}
	return 0, nil
}

func TestNoCommandReadsTheStatisticsOfAStarvedNode(t *testing.T) {
	for nanoCPUs, isRead := range map[int64]bool{0: true, 5e8: true, 1e7: false} {
		synctest.Test(t, func(t *testing.T) {
			l, o := limited{newLab(t), nanoCPUs, make(chan struct{}, 100)}, options()
			cache := o.Components["redis"]
			cache.Kind = "varnish"
			o.Components["redis"] = cache
			ticks := 0
			for _, err := range collect.Watch(t.Context(), l, o) {
				require.NoError(t, err)
				ticks++
				if ticks == stepTicks {
					break
				}
			}
			l.sessions.Wait()
			assert.Equal(t, isRead, len(l.commands) > 0, "with a limit of %d", nanoCPUs)
		})
	}
}
