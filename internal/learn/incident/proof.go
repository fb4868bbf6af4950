package incident

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
	"github.com/ddsctl/ddsctl/scenarios/judge/work"
)

// disproof returns why the users' answers at a time are not the ones from before the incident, or "". It compares the
// work on all links with the healthy lab, checks the proofs, and compares a sample of responses. If nodes is nil, it
// leaves out the sample and all commands. Figures that are missing count as a failure, because a link without requests
// has none.
func (m *monitor) disproof(ctx context.Context, proofs []cases.Proof, nodes check.Nodes, at time.Time) string {
	healthy := m.seen.Between(m.healthy.Time.Add(-restTime), m.healthy.Time)
	if lacking := work.Compare(healthy, m.seen.Between(at.Add(-2*window), at)); lacking != "" {
		return lacking
	}
	for _, p := range proofs {
		if p.Command == nil {
			e, _ := expect.Compile(p.Expect) // it was validated
			if !check.Hold(e.Judge(m.before(at, 2*window))) {
				return p.Alert
			}
			continue
		}
		if nodes == nil {
			continue
		}
		if r := check.Judge(*p.Command, check.Run(ctx, nodes, *p.Command)); !check.Hold(r) {
			return fmt.Sprintf("%s (got %q)", p.Alert, cmp.Or(r.Measured, r.Why))
		}
	}
	if nodes == nil {
		return ""
	}
	defer m.hold(ctx)()
	return m.responses.disproof(ctx, m.system)
}

// objection returns why a lab whose metrics are back does not count as repaired, or "".
func (s *session) objection(ctx context.Context, now time.Time) string {
	if edited := s.editedCost(ctx); edited != "" {
		return edited
	}
	return s.disproof(ctx, s.Proofs, s.system, now)
}

// proven reports whether the users get right answers. If not, it warns the learner once.
func (s *session) proven(ctx context.Context, now time.Time) bool {
	if now.Sub(s.disproved) < window/2 { // a command takes time, in which the prompt waits
		return false
	}
	before := s.wrongAnswers
	if s.wrongAnswers = s.objection(ctx, now); s.wrongAnswers == "" {
		return true
	}
	s.disproved = now
	if before == "" && ctx.Err() == nil {
		why := "the answers are wrong"
		if s.costWasEdited {
			why = "a simulated cost was edited"
		}
		s.note("the metrics are back, but " + why)
		s.page(now, s.verdict(now))
	}
	return false
}

// verdict describes the users, and does not call them content while their answers are wrong.
func (s *session) verdict(now time.Time) string {
	if s.wrongAnswers == "" || s.complaints(now, content) != "" {
		return s.report(now)
	}
	objection := "the metrics look good, but " + s.wrongAnswers + "."
	if s.costWasEdited {
		return objection
	}
	return objection +
		" Users need the right answer, not only a quick status 200: repair the cause instead of hiding it."
}
