package fault

import (
	"context"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

type oneFault struct {
	telemetry.Fault
	healed bool
}

func (l *oneFault) Faults(context.Context) ([]telemetry.Fault, error) {
	return []telemetry.Fault{l.Fault}, nil
}

func (l *oneFault) Heal(context.Context, ...string) error {
	l.healed = true
	return nil
}

func TestOnlyAFaultThatTheTrafficRefusesIsTakenBack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for _, f := range []telemetry.Fault{{}, {Hits: 2}, {Refused: "the link is encrypted"}} {
			lab := &oneFault{Fault: f}
			faults, err := checkTraffic(t.Context(), lab, make([]telemetry.Fault, 1))
			require.Equal(t, f.Refused != "", lab.healed)
			if lab.healed {
				require.ErrorContains(t, err, f.Refused)
			} else {
				require.Equal(t, []telemetry.Fault{f}, faults)
			}
		}
	})
}
