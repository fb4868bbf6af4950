package incident

import (
	"context"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
)

// record adds what the monitor has seen of a case to a recording.
func (m *monitor) record(to *recording.Recorder) {
	to.Add(m.seen.Since(time.Time{})...)
	moments := recording.Incident{Healthy: m.healthy.Time, Felt: m.posed, Mended: m.repaired, Sign: m.signBasis}
	to.Note(recording.Note{Incident: &moments})
}

// Replay judges a recorded case again, by the rules for a running one. All results hold for a case that passed its
// CheckCase.
func Replay(ctx context.Context, c cases.Case, snapshots []telemetry.Snapshot, at recording.Incident) []expect.Result {
	m := &monitor{seen: observe.Recorded(snapshots), goals: c.Goals}
	m.healthy.Time = at.Healthy
	m.users = usersOf(m.before(at.Healthy, restTime))
	result := func(text string, holds bool, moment time.Time) expect.Result {
		r := expect.Result{Text: text, Verdict: expect.Fails, Measured: m.report(moment)}
		if holds {
			r.Verdict = expect.Holds
		}
		return r
	}
	sign := at.Sign.Judge(ctx, c.Sign.Check())
	sign.Text = signHolds
	results := []expect.Result{
		result("the users are content before it", len(m.users) > 0 && !m.felt(at.Healthy), at.Healthy),
		result(faultIsFelt, m.felt(at.Felt) && !m.mended(at.Felt), at.Felt),
		sign,
	}
	if c.Remedy != nil {
		helps := m.mended(at.Mended) && m.disproof(ctx, c.Proofs, nil, at.Mended) == ""
		results = append(results, result(remedyHelps, helps, at.Mended))
	}
	return results
}
