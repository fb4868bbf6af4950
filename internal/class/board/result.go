package board

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
)

// result is everything that a student has submitted for an exercise. The server's clock decides what was first. Adding
// the same claims in another order, or several times, gives the same result.
type result struct {
	// state combines all claims, so that it shows the best value of each figure.
	state class.Exercise
	// points are the points that were claimed so far, at any time.
	points rise
	// failed, wrong and hints are the tries, wrong answers and hints that were reported while the exercise was not passed
	// yet. Deleting the progress on the student's disk does not delete them here.
	failed, wrong, hints rise
	// revealed is when the server learned that the answer was revealed.
	revealed time.Time
	// passed is the first claim to have passed without the answer, and finished the first one of any kind.
	passed, finished claim
	// best is the first claim with the most points, if there are any.
	best claim
	// proof is the newest claim to have passed with evidence, and proofs contains when each piece of evidence was first
	// received.
	proof  claim
	proofs map[evidence]time.Time
	// facts are the different things that the claims say about points and evidence.
	facts []fact
	// lastFailed is the newest attempt that has not passed, and whose source was handed in.
	lastFailed failedAttempt
	// answers are those to a question with choices. unstored is the number of wrong ones, if some were only counted.
	answers  map[asked]answer
	unstored rise
	// regraded is set in a result that a corrected answer key has changed, and byKey if only that key has passed it.
	regraded, byKey bool
}

// evidence is a piece of evidence. Only the digest was submitted if it is too large.
type evidence struct {
	digest string
	large  bool
}

// claim is the state of an exercise in one submission. The zero value means that there is none.
type claim struct {
	class.Exercise
	received time.Time
	key      string
	answers  []class.Answer
	growth   float64   // the factor that has scaled its points to today's worth, or 0
	stored   time.Time // as in class.Record
	trusted  bool      // as in class.Record
	file     *fromFile // nil if the server received it
}

// piece returns the evidence that a claim names. Its digest is "" if there is none.
func (c claim) piece() evidence {
	if c.Passed == nil {
		return evidence{digest: c.Part}
	}
	return evidence{c.Evidence, c.Size > 0}
}

// isBetterProof reports whether the evidence of a claim replaces that of another. The newest one counts, but evidence
// that the class cannot see does not take away a mark.
func (c claim) isBetterProof(other claim) bool {
	isUnseen := func(c claim) bool { return c.Size > 0 && !c.trusted }
	if other.exists() && isUnseen(c) != isUnseen(other) {
		return isUnseen(other)
	}
	return other.before(c)
}

func (c claim) exists() bool { return !c.received.IsZero() }

func (c claim) before(other claim) bool { return c.compare(other) < 0 }

func (c claim) compare(other claim) int {
	return cmp.Or(c.received.Compare(other.received), strings.Compare(c.key, other.key))
}

// paidHints returns the number of hints that were taken before the exercise was passed, as far as the claim tells.
func (c claim) paidHints() int {
	if i := slices.IndexFunc(c.answers, func(a class.Answer) bool { return a.Right }); i >= 0 {
		return c.answers[i].Hints
	}
	return c.Hints
}

// add adds a claim.
func (r *result) add(c claim) {
	r.addFact(factOf(c))
	r.state = class.Merge(r.state, c.Exercise)
	r.points.add(c.received, c.Points)
	r.addAnswers(c)
	if c.Points > r.best.Points || c.Points > 0 && c.Points == r.best.Points && c.before(r.best) {
		r.best = c
	}
	if c.Revealed != nil && (r.revealed.IsZero() || c.received.Before(r.revealed)) {
		r.revealed = c.received
	}
	if c.Evidence != "" && c.Passed != nil {
		r.addProof(evidence{c.Evidence, c.Size > 0}, c.received)
		if c.isBetterProof(r.proof) {
			r.proof = c
		}
	}
	if c.Passed == nil {
		r.failed.add(c.received, float64(c.Attempts))
		r.hints.add(c.received, float64(c.Hints))
		if c.Wrong != nil {
			r.wrong.add(c.received, float64(*c.Wrong))
		}
		return
	}
	if !r.finished.exists() || c.before(r.finished) {
		r.finished = c
	}
	if c.Revealed == nil && (!r.passed.exists() || c.before(r.passed)) {
		r.passed = c
	}
}

// addProof notes when a piece of evidence was first received.
func (r *result) addProof(piece evidence, received time.Time) {
	if first, known := r.proofs[piece]; known && !received.Before(first) {
		return
	}
	if r.proofs == nil {
		r.proofs = map[evidence]time.Time{}
	}
	r.proofs[piece] = received
}

// received returns when the evidence of the proof first arrived.
func (r *result) received() time.Time { return r.proofs[evidence{r.proof.Evidence, r.proof.Size > 0}] }

// solved reports whether the student has passed the exercise without its answer, if the passing was proved at a time.
func (r *result) solved(at time.Time) bool {
	return r.passed.exists() && (r.revealed.IsZero() || at.Before(r.revealed))
}

// rise is a value that only rises: each step is higher and later than the one before.
type rise []step

type step struct {
	at    time.Time
	value float64
}

// add records a value that was reported at a time.
func (r *rise) add(at time.Time, value float64) {
	if value <= 0 || r.until(at) >= value {
		return
	}
	kept := slices.DeleteFunc(*r, func(s step) bool { return !s.at.Before(at) && s.value <= value })
	i, _ := slices.BinarySearchFunc(kept, at, func(s step, t time.Time) int { return s.at.Compare(t) })
	*r = slices.Insert(kept, i, step{at, value})
}

// until returns the highest value that was reported until a time.
func (r rise) until(at time.Time) float64 {
	value := 0.0
	for _, s := range r {
		if s.at.After(at) {
			break
		}
		value = s.value
	}
	return value
}

// top returns the highest value of all.
func (r rise) top() float64 {
	if len(r) == 0 {
		return 0
	}
	return r[len(r)-1].value
}
