package board

import (
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
)

// never is later than all submissions.
var never = time.Date(9999, 1, 1, 0, 0, 0, 0, time.UTC)

// judgedPart judges the points that were claimed for a task until a time, as far as they count without a pass. They
// need evidence that was received by then.
func (b *Board) judgedPart(s *student, lab string, x versioned, r *result, until time.Time) judgement {
	claimed := b.course.bestStep(lab, x, r, until).value
	if claimed == 0 || b.course.Judged == nil {
		return judgement{}
	}
	found := verdict(class.Unproved, "there is no evidence for the points of a task that was done in part; "+
		"with an older ddsctl, the student must update it, and check the task again")
	isTrusted := false
	for _, f := range r.facts {
		if f.received.After(until) || f.points < claimed-limit {
			continue
		}
		isTrusted = isTrusted || (f.trusted && f.part == "")
		digest := f.part
		if f.passed && !f.large {
			digest = f.evidence
		}
		if digest == "" {
			continue
		}
		if found = b.judgedPiece(s, lab, x.ID, digest, claimed); !found.Verdict.Doubtful() {
			return found
		}
	}
	if isTrusted {
		return judgement{unproved: "an older ddsctl gave points for a part of the task without evidence"}
	}
	return found
}

// judgedPiece judges whether a piece of evidence earns some points, even if it does not pass.
func (b *Board) judgedPiece(s *student, lab, id, digest string, points float64) judgement {
	j, done := b.course.judgedToday(lab, id, digest)
	switch {
	case !done:
		return judgement{Verdict: class.Pending}
	case j.Verdict == class.Missing, j.Verdict == class.Unknown:
		return judgement{Judgement: j}
	case points > j.Points+limit:
		return overclaimed(points, j)
	case b.early(s, j.Time):
		return verdict(class.Early, "the evidence is older than the class")
	}
	if shared := b.shares(s, lab, id, digest, j); shared.why != "" {
		return shared.judgement(j.Points)
	}
	return judgement{}
}
