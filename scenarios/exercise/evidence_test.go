package exercise

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"math/rand/v2"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// largeLab has 100 nodes and links with requests, whose figures compress as badly as measured ones.
type largeLab struct{ sandbox }

func (l *largeLab) Snapshots(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
	random := rand.New(rand.NewPCG(1, 2))
	return func(yield func(telemetry.Snapshot, error) bool) {
		for s, err := range l.sandbox.Snapshots(ctx) {
			s.Traffic[0].Steady = &telemetry.Steady{Achieved: random.Float64()}
			for i := range 100 {
				r := &telemetry.Requests{Rate: random.Float64(), ErrorRate: new(random.Float64()),
					Latest: telemetry.Counts{Period: s.Window, Sent: 50, Ended: 50, Failed: 5}}
				for range 10 {
					r.Operations = append(r.Operations, telemetry.Operation{Name: "GET", Rate: random.Float64()})
					r.Latest.Histogram = append(r.Latest.Histogram, telemetry.Bucket{UpTo: random.Float64(), Count: 5})
				}
				s.Nodes = append(s.Nodes, telemetry.Node{Name: fmt.Sprint("leaf-", i), CPU: new(random.Float64())})
				s.Links = append(s.Links, telemetry.Link{From: "root", To: fmt.Sprint("leaf-", i), Requests: r,
					Forward: telemetry.LinkFlow{BytesPerSecond: random.Float64()}})
			}
			if !yield(s, err) {
				return
			}
		}
	}
}

func TestTheEvidenceOfALargeLabCanBeSubmitted(t *testing.T) {
	for text, links := range map[string]int{"errors < 1%": 0, "errors{to=leaf-7} == 10%": 1, "cpu{node=leaf-7} < 1": 0} {
		synctest.Test(t, func(t *testing.T) {
			ex := task()
			ex.Do.Checks = []format.Check{{Expect: text, Window: workload.Duration(20 * time.Second)}}
			evidence, err := Collect(t.Context(), &largeLab{}, ex, "", Options{})
			require.NoError(t, err)
			require.Equal(t, expect.Holds, Grade(ex, evidence).Verdict, text)

			require.Len(t, evidence.Checks[0].Snapshots[1].Links, links, text)
			require.Len(t, evidence.Checks[0].Snapshots[0].Nodes, 101, "copies are recognized by the nodes")
			encoded, err := json.Marshal(evidence)
			require.NoError(t, err)
			require.NotContains(t, string(encoded), `"steady"`)

			const submissionLimit = 64 << 10 // of a class, for compressed evidence
			var compressed bytes.Buffer
			w, err := gzip.NewWriterLevel(&compressed, gzip.BestCompression)
			require.NoError(t, err)
			_, err = w.Write(encoded)
			require.NoError(t, errors.Join(err, w.Close()))
			require.LessOrEqual(t, compressed.Len(), submissionLimit, text)
		})
	}
}
