package watch

import (
	"bytes"
	"context"
	"encoding/json"
	"iter"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/console/output"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

// rampingUp is a lab whose rate rises by one request in each second, until its engine fails after a minute.
func rampingUp(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		for rate := range 60 {
			traffic := []telemetry.Traffic{{Workload: "api", Since: time.Now(), Achieved: float64(rate)}}
			if stoppable.Sleep(ctx, time.Second) != nil {
				return
			}
			yield(telemetry.Snapshot{Time: time.Now(), Window: time.Second, Traffic: traffic}, nil)
		}
		yield(telemetry.Snapshot{}, engine.ErrUnreachable)
	}
}

func TestTheExitCodeShowsWhetherAConditionWasMet(t *testing.T) {
	const short, long = 10 * time.Second, 5 * time.Minute
	for name, c := range map[string]struct {
		condition           string
		within, interrupted time.Duration
		code                int
		message             string
	}{
		"in time":       {"achieved > 5/s", short, time.Hour, exit.Done, ""},
		"too late":      {"achieved > 20/s", short, time.Hour, exit.Unmet, "does not reach achieved > 20/s"},
		"a wrong label": {"achieved{workload=web} < 5/s", short, time.Hour, exit.Unmet, "nothing was measured"},
		"no engine":     {"achieved > 99/s", long, time.Hour, exit.Unreachable, engine.ErrUnreachable.Error()},
		"interrupted":   {"achieved > 99/s", short, 3 * time.Second, exit.Failed, "deadline"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var stdout, stderr bytes.Buffer
				con := console.New(nil, &stdout, &stderr)
				con.Format = output.JSON
				ctx, cancel := context.WithTimeout(t.Context(), c.interrupted)
				defer cancel()

				err := Until(ctx, con, observe.SourceFunc(rampingUp), c.condition, c.within)
				require.Equal(t, c.code, exit.Code(err))
				if c.message != "" {
					require.ErrorContains(t, err, c.message)
				}
				hasVerdict := c.code == exit.Done || c.code == exit.Unmet
				require.Equal(t, hasVerdict, json.Valid(stdout.Bytes()), "the last Snapshot is printed once")
			})
		})
	}
}
