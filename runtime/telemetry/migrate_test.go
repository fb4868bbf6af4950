package telemetry

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAStoredDelayHasItsAmounts(t *testing.T) {
	const ms = time.Millisecond
	for stored, want := range map[string][2]time.Duration{
		`"kind": "delay", "detail": "100ms"`:                         {100 * ms, 0},
		`"kind": "delay", "detail": "100ms, port 80"`:                {100 * ms, 0},
		`"kind": "delay", "detail": "1.5s ±10ms uniform, port 80"`:   {1500 * ms, 10 * ms},
		`"kind": "delay", "detail": "reworded", "delay_ns": 2000000`: {2 * ms, 0},
		`"kind": "slow-close", "detail": "5s"`:                       {},
	} {
		var s Snapshot
		require.NoError(t, json.Unmarshal([]byte(`{"faults": [{`+stored+`}]}`), &s))
		delay, jitter := s.Faults[0].Delays()
		assert.Equal(t, want, [2]time.Duration{delay, jitter}, stored)
	}
}
