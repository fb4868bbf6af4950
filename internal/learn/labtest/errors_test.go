package labtest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

func TestASolutionThatFailsNamesHowItsRequestsFailed(t *testing.T) {
	sample := func(rates map[string]float64) exercise.Sample {
		return exercise.Sample{Snapshots: []telemetry.Snapshot{{Traffic: []telemetry.Traffic{{Errors: rates}}}}}
	}
	e := exercise.Evidence{Checks: []exercise.Sample{
		sample(map[string]float64{"refused": 90}), sample(map[string]float64{"reset": 1, "timeout": 19}),
	}}
	r := exercise.Result{Checks: []exercise.Check{{Verdict: expect.Holds}, {Verdict: expect.Fails}}}
	require.Equal(t, "\nthe most frequent kind of failed request: timeout", commonestError(r, e))
	r.Checks[1].Verdict = expect.Holds
	require.Empty(t, commonestError(r, e))
}
