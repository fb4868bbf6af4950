package play

import (
	"context"
	"iter"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// slowSource is a lab with a source that is silent until a time, and then in the given state.
type slowSource struct {
	*sandbox
	source telemetry.Source
	until  time.Time
}

func (l slowSource) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	return func(yield func(telemetry.Snapshot, error) bool) {
		for s, err := range l.sandbox.Snapshots(ctx) {
			for _, name := range []string{telemetry.SourceEngine, telemetry.SourceRequests, "traffic"} {
				if name != l.source.Name {
					s.Sources = append(s.Sources, telemetry.Source{Name: name, State: "ok"})
				} else if s.Time.After(l.until) {
					s.Sources = append(s.Sources, l.source)
				}
			}
			if !yield(s, err) {
				return
			}
		}
	}
}

func TestARunStartsWhenItsRequestsAreMeasuredOrCannotBe(t *testing.T) {
	for _, source := range []telemetry.Source{
		{Name: "traffic", State: "ok"},
		{Name: "traffic", State: telemetry.SourceAbsent, Text: "there is no client"},
		{Name: telemetry.SourceRequests, State: "ok"},
	} {
		synctest.Test(t, func(t *testing.T) {
			lab := slowSource{newSandbox(), source, time.Now().Add(10 * time.Second)}
			run, err := Run(t.Context(), lab, decode(t, shardLoss), Options{})
			require.NoError(t, err)
			require.True(t, run.Start.After(lab.until), "%+v", source)
		})
	}
}
