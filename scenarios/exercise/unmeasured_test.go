package exercise

import (
	"context"
	"iter"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// stalling is a sandbox whose stream stays open, but delivers only its first Snapshots.
type stalling struct {
	sandbox
	delivered int
}

func (l *stalling) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		left := l.delivered
		for s, err := range l.sandbox.Snapshots(ctx) {
			left--
			if left >= 0 && !yield(s, err) {
				return
			}
		}
	}
}

func TestMissingSnapshotsNeitherFailNorPassATask(t *testing.T) {
	for name, lab := range map[string]Lab{
		"none":       &stalling{},
		"only a few": &stalling{delivered: 3},
		"no engine":  &sandbox{lost: true},
	} {
		result, _ := timed(t, lab, expecting(true, "max(errors) < 5%"), "", Options{})
		require.Equal(t, expect.Unknown, result.Verdict, name)
		require.Regexp(t, "no Snapshot arrived|engine not reachable", result.Checks[0].Why, name)
	}
}

func TestAProblemInOlderEvidenceStillFailsItsCheck(t *testing.T) {
	evidence := Evidence{Checks: []Sample{{Problem: `there is no node "redis-4"`}}}
	require.Equal(t, expect.Fails, Grade(expecting(true, "errors < 5%"), evidence).Verdict)
}

func TestMissingSnapshotsLeaveSurvivalUnknown(t *testing.T) {
	ex := format.Exercise{Do: &format.Do{Checks: []format.Check{{Survive: &format.Survive{}}}}}
	result, _ := timed(t, &stalling{}, ex, "", Options{})
	require.Equal(t, expect.Unknown, result.Verdict)
	require.Contains(t, result.Checks[0].Why, "did not see the lab")
}
