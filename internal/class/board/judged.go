package board

import (
	"fmt"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
)

// judgement is the judgement on a mark. first is set if other students have submitted the same measurements later: the
// mark is doubtful, but its points count. unproved is as in Mark.
type judgement struct {
	class.Judgement
	first    bool
	unproved string
}

// and combines two judgements on the points of one mark. The one that does more to the points prevails.
func (j judgement) and(other judgement) judgement {
	if other.weight() > j.weight() {
		return other
	}
	return j
}

func (j judgement) weight() int {
	switch {
	case j.Verdict.Doubtful() && !j.first:
		return 4
	case j.Verdict.Doubtful():
		return 3
	case j.unproved != "":
		return 2
	case j.Verdict == class.Pending:
		return 1
	}
	return 0
}

func overclaimed(points float64, j class.Judgement) judgement {
	const words = "the submission claims %g points, and the evidence is worth %g"
	return verdict(class.Contradicted, words, cents(points), cents(j.Points))
}

func verdict(v class.Verdict, words string, args ...any) judgement {
	return judgement{Verdict: v, Why: fmt.Sprintf(words, args...)}
}

// judged returns whether the evidence confirms a result. The verdict is empty if there is nothing to confirm or
// evidence is not judged.
func (b *Board) judged(s *student, lab string, x versioned, known bool, r *result, points float64) judgement {
	switch {
	case r.byKey:
		return judgement{Verdict: class.Confirmed}
	case r.regraded && !r.finished.exists():
		return judgement{}
	case !r.finished.exists() && (known && r.state.Points < float64(x.Worth) || r.state.Points == 0):
		return judgement{}
	case !known && x.version != "":
		return verdict(class.Unknown, "this server has no exercise %s in version %s of %s", x.ID, x.version, lab)
	case !known && b.course.Covers(lab+"/"+x.ID), r.proof.Size > 0 && b.course.replaced(lab, x.version, *r.proof.Passed, r.received()):
		return notOurs(lab)
	case !known:
		return verdict(class.Unknown, "this server's catalogue has no exercise %s in %s", x.ID, lab)
	case b.course.Judged == nil:
		return judgement{}
	case !r.finished.exists():
		return verdict(class.Contradicted, "the submission claims all points, but the exercise was not passed")
	case (!r.proof.exists() || r.proof.Size > 0) && x.Varies && b.personal(lab, x.ID):
		return verdict(class.Unproved, "the question is personal, and without evidence the server cannot tell whose question was answered")
	case !r.proof.exists():
		return unproved(x.Exercise, r)
	case r.proof.Size > 0 && x.Kind == Choice:
		return verdict(class.Unproved, "the evidence of such an exercise is never too large to submit")
	case r.proof.Size > 0:
		return b.large(s, lab, x.Exercise, r)
	}
	j, done := b.course.judgedToday(lab, x.ID, r.proof.Evidence)
	switch foreign := b.foreign(place{s.ID, lab, x.ID}, j); {
	case !done:
		return judgement{Verdict: class.Pending}
	case j.Verdict != class.Confirmed:
		return judgement{Judgement: j}
	case j.LabVersion != x.version:
		return verdict(class.Contradicted, "the evidence belongs to another version of the lab")
	case b.course.replaced(lab, x.version, j.Time, r.received()):
		return notOurs(lab)
	case foreign != "":
		return verdict(class.Contradicted, "%s", foreign)
	case points > j.Points+limit:
		return overclaimed(points, j)
	case b.early(s, j.Time):
		return verdict(class.Early, "the evidence is older than the class")
	}
	if shared := b.shares(s, lab, x.ID, r.proof.Evidence, j); shared.why != "" {
		return shared.judgement(j.Points)
	}
	return judgement{Judgement: j}
}

func notOurs(lab string) judgement {
	return verdict(class.Unknown, "it was not passed in the class's version of %s: start that with `ddsctl lab up %[1]s`, and pass it again", lab)
}

// large judges an exercise whose evidence is too large to submit. The class has only its digest, which anybody can
// invent. So the points count only if its record is trusted.
func (b *Board) large(s *student, lab string, x Exercise, r *result) judgement {
	proof := r.proof
	if b.early(s, *proof.Passed) {
		return verdict(class.Early, "it was passed before the class existed")
	}
	isTrusted := r.isTrusted(proof.Evidence)
	if shared := b.shares(s, lab, x.ID, proof.Evidence, class.Judgement{}); shared.why != "" {
		shared.first = shared.first && isTrusted
		return shared.judgement(0)
	}
	j := verdict(class.Unproved, "the submission says that the evidence has %d KiB, which is too large to submit; "+
		"ask the student for the file with the SHA-256 %s", proof.Size>>10, proof.Evidence)
	if isTrusted {
		j.Verdict, j.unproved = class.Large, j.Why
	}
	return j
}

// unproved judges a passed exercise without evidence. A trusted one keeps its points if the evidence might have
// been too large.
func unproved(x Exercise, r *result) judgement {
	if x.Kind != Choice && r.finished.Wrong == nil && r.isTrusted("") {
		j := verdict(class.Large, "there is no evidence, and an older ddsctl gave the points because it might have "+
			"been too large")
		j.unproved = j.Why
		return j
	}
	return verdict(class.Unproved, "the submission claims a pass, but has no evidence")
}

// early reports whether something happened before the class existed, according to the student's clock. A submission
// cannot be older than the student's membership, so one that is shows how far the clock is behind.
func (b *Board) early(s *student, at time.Time) bool {
	if at.IsZero() {
		return false
	}
	if behind := s.Joined.Sub(s.clock); behind > 0 && !s.clock.IsZero() {
		at = at.Add(behind)
	}
	return at.Before(b.made)
}
