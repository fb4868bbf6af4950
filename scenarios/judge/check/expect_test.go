package check

import (
	"context"
	"iter"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

func TestAConditionIsMetOnlyByWhatWasMeasuredAfterTheCall(t *testing.T) {
	for name, c := range map[string]struct {
		condition string
		rates     []float64     // one for each second
		late      time.Duration // how much older than a Snapshot its traffic is
		verified  string
		want      string // in the error; "" if the condition is met
	}{
		"at last":            {condition: "achieved > 5/s", rates: []float64{0, 0, 9}},
		"never":              {condition: "achieved > 5/s", rates: []float64{2, 2}, want: "measured 2"},
		"long enough":        {condition: "achieved > 5/s for 2s", rates: []float64{0, 9, 9}},
		"no Snapshot":        {condition: "achieved < 5/s", want: "nothing was measured"},
		"an effective fault": {condition: "achieved > 5/s", rates: []float64{9}, verified: "yes"},
		"not long enough": {
			condition: "achieved > 5/s for 2s", rates: []float64{9, 4, 9}, want: "did not stay true",
		},
		"only before": {
			condition: "achieved > 5/s", rates: []float64{9, 2}, late: time.Second, want: "measured 2",
		},
		"a gap": {
			condition: "achieved > 5/s", rates: []float64{2}, want: "ddsctl did not see the lab for 59s",
		},
		"no traffic": {
			condition: "achieved{workload=other} < 5/s", rates: []float64{0, 0}, want: "nothing was measured",
		},
		"a blunt fault": {
			condition: "achieved > 5/s", rates: []float64{9}, verified: "no", want: "cut api->db has no effect",
		},
	} {
		lab := observe.SourceFunc(func(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
			return func(yield func(telemetry.Snapshot, error) bool) {
				for _, rate := range c.rates {
					since := time.Now()
					time.Sleep(time.Second)
					s := telemetry.Snapshot{Time: time.Now(), Window: time.Second,
						Traffic: []telemetry.Traffic{{Workload: "api", Since: since.Add(-c.late), Achieved: rate}}}
					if c.verified != "" {
						s.Faults = []telemetry.Fault{{Kind: "cut", Target: "api->db", Verified: c.verified}}
					}
					yield(s, nil)
				}
				<-ctx.Done()
			}
		})
		t.Run(name, func(t *testing.T) {
			var err error
			synctest.Test(t, func(t *testing.T) {
				seen := observe.Watch(t.Context(), lab, observe.Options{})
				defer seen.Close()
				err = Expect(t.Context(), seen, c.condition, time.Minute)
			})
			if c.want == "" {
				require.NoError(t, err)
			} else {
				require.ErrorContains(t, err, c.want)
			}
		})
	}
}
