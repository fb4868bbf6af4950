package server

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/history"
)

// common returns how many fingerprints two pieces of evidence have in common.
func common(a, b class.Judgement) int {
	n := 0
	for print := range strings.FieldsSeq(a.Measured) {
		if slices.Contains(strings.Fields(b.Measured), print) {
			n++
		}
	}
	return n
}

func judged(t *testing.T, text []byte) class.Judgement {
	p, err := class.Pack(text)
	require.NoError(t, err)
	j := JudgeEvidence(find(t), "cache", "which", p.Gzip, p.Digest)
	require.Equal(t, class.Confirmed, j.Verdict, j.Why)
	return j
}

func TestACopyIsRecognizedByItsMeasurements(t *testing.T) {
	at := time.Date(2026, 12, 20, 23, 59, 42, 407078808, time.UTC)
	measure := func(at time.Time, cpu float64) exercise.Evidence {
		sample := exercise.Sample{From: at.Add(time.Second), Snapshots: []telemetry.Snapshot{{Time: at, Nodes: []telemetry.Node{{Name: "redis", ID: "4f2a", CPU: &cpu}}}}}
		for i := range minHistory {
			sample.History = append(sample.History, history.Event{Time: at.Sub(time.Unix(0, 0)) + time.Duration(i)})
		}
		return exercise.Evidence{Version: 1, Lab: "cache", Exercise: "which", Time: at, Answer: "b", Checks: []exercise.Sample{sample}}
	}
	text := func(e exercise.Evidence) []byte {
		out, err := json.Marshal(e)
		require.NoError(t, err)
		return out
	}
	original := measure(at, 0.25)
	first := judged(t, text(original))
	require.Equal(t, at, first.Time)
	require.Len(t, strings.Fields(first.Measured), 4)
	require.Equal(t, first, judged(t, append(text(original), '\n', ' ')), "the layout does not matter")

	// Other times alone, or other figures alone, do not hide a copy.
	moved := measure(at, 0.25)
	moved.Time, moved.Checks[0].From = at.Add(time.Minute+1), at.Add(time.Minute+2)
	require.Equal(t, 2, common(first, judged(t, text(moved))))
	require.Equal(t, 3, common(first, judged(t, text(measure(at, 0.5)))))
	require.Zero(t, common(first, judged(t, text(measure(at.Add(time.Hour+7), 0.5)))), "measured independently")
}
