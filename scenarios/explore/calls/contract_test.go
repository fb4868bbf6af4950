package calls

import (
	"context"
	"iter"
	"testing"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/trial/trialtest"
)

type (
	disturbed struct {
		*trialtest.Lab
		inner
	}
	inner struct{ *shop }
)

func (d disturbed) Tap(ctx context.Context, _ telemetry.Tap) iter.Seq2[telemetry.Snapshot, error] {
	return d.Snapshots(ctx)
}

func TestASweepKeepsTheContractOfTrials(t *testing.T) {
	trialtest.Contract(t, func(t *testing.T, lab *trialtest.Lab) (expect.Verdict, string) {
		fake := newShop(func(p *process) error { return p.call("payments", "GET /price", func() {}) })
		defer fake.work.Wait()

		r, err := Run(t.Context(), disturbed{lab.Around(fake, fake.Snapshots), inner{fake}}, Options{
			Actions: []Action{{Name: "buy", Workload: "buyers"}},
			Select:  func(all []Try) ([]Try, error) { return all[:1], nil },
		})
		if err != nil {
			return expect.Unknown, err.Error()
		}
		return r.Outcomes[0].Verdict, r.Outcomes[0].Why
	})
}
