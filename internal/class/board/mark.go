package board

import (
	"cmp"
	"fmt"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

// mark returns a student's mark for an exercise.
func (b *Board) mark(s *student, lab, id string, r *result) Mark {
	a, _ := b.assigned.find(lab, id)
	return b.markIn(a, s, lab, id, r)
}

// markIn returns a student's mark under the rules of an assignment.
func (b *Board) markIn(a class.Assignment, s *student, lab, id string, r *result) Mark {
	x, known := b.course.marked(lab, id, r)
	m := Mark{Student: s.ID, Name: s.Name, Lab: lab, Exercise: id, Worth: x.Worth, Attempts: r.state.Attempts, Hints: r.state.Hints,
		Passed: r.state.Passed, Revealed: r.state.Revealed, Assignment: a.Name, LabVersion: x.version}
	if r.proof.Size == 0 { // otherwise the server does not have it
		m.Evidence = r.proof.Evidence
	}
	at, contested := b.provedAt(s, lab, id, r, a.DueFor(s.Student))
	if !at.IsZero() {
		m.Received = &at
	}
	if due := a.DueFor(s.Student); !due.IsZero() {
		m.Due = &due
	}
	first := x // passing it again in a later version does not change its share
	if then, _ := b.course.exerciseIn(lab, r.passed.LabVersion, id); known && then.Worth > 0 && r.solved(at) {
		first = then
	}
	m.Worth = first.Worth
	m.Points, m.Wrong = b.earned(lab, first, a, r, at)
	var parts []time.Time // the mark has points for what was done of a task until these times
	if x.Kind == Task && !r.solved(at) && m.Points > 0 {
		parts = append(parts, cmp.Or(r.revealed, never))
	}
	if m.Due != nil {
		inTime, ifLate := b.course.claimed(lab, first, r, *m.Due), cents(m.Points*float64(a.Late)/100)
		m.Points, m.Late = late(r, m.Points, inTime, at, *m.Due, a.Late)
		if m.Points > ifLate && (m.Late || !r.solved(at)) {
			parts = append(parts, *m.Due)
		}
	}
	if said := min(r.state.Points, float64(m.Worth)); cents(said) != m.Points {
		m.Claimed = &said
	}
	j := b.judged(s, lab, x, known, r, m.Points*float64(x.Worth)/float64(max(1, m.Worth)))
	j = j.and(contested)
	for _, until := range parts {
		j = j.and(b.judgedPart(s, lab, first, r, until))
	}
	m.Judged, m.Why, m.Unproved = j.Verdict, j.Why, j.unproved
	m.Regraded = r.regraded
	m.Comment = s.comments[exerciseID{lab, id}]
	if x.Kind == Task {
		b.addAttempts(&m, first, r, at, parts)
	}
	if m.Why == "" {
		m.Why = explain(r, m)
	}
	m.Accepted = j.Verdict.Doubtful() && b.isAccepted(place{s.ID, lab, id}, r.changed())
	m.Counts = known && b.counts(lab, id) && (!m.doubtful() || j.first)
	if set, is := b.setMark(s, exerciseID{lab, id}); is {
		b.overrule(&m, set, r)
	} else if known {
		b.course.convert(&m)
	}
	if a.Excuses(s.Student) {
		m.Excused, m.Counts, m.Late = true, false, false
		m.Why = cmp.Or(m.Why, "excused from "+a.Name)
	}
	return m
}

// doubtful reports whether the instructor still has to check a mark.
func (m Mark) doubtful() bool { return m.Judged.Doubtful() && !m.Accepted }

// WorkID identifies the work that a mark is for. It changes when the student submits other work.
func (m Mark) WorkID() string {
	return class.Digest(fmt.Appendf(nil, "%g %s %s %v", m.Points, m.Evidence, m.Judged, m.Later))[:16]
}

// ForStudent returns the mark as the student may see it: without the name of whoever submitted the same measurements.
func (m Mark) ForStudent() Mark {
	if m.Judged == class.Shared {
		m.Why = "another student has submitted the same measurements"
	}
	return m
}

// explain returns why a mark has other points than the student's machine reported, or "" if it has the same.
func explain(r *result, m Mark) string {
	const again = "graded again with the corrected answer key"
	switch {
	case m.Regraded && m.Passed != nil && m.Points < float64(m.Worth):
		return again + "; " + reason(r, m)
	case m.Regraded:
		return again
	case m.Claimed != nil:
		return reason(r, m)
	}
	return ""
}

// reason returns what has cost a mark its points.
func reason(r *result, m Mark) string {
	switch {
	case !r.revealed.IsZero() && !r.solved(*cmp.Or(m.Received, &r.revealed)):
		return "the answer was revealed before, at " + clock(r.revealed)
	case m.Late:
		return "it was submitted late"
	case m.Wrong > 0:
		return fmt.Sprintf("wrong answers before the right one: %d", m.Wrong)
	}
	return "hints were taken before"
}

// earned returns the points that a student has earned, without regard to the due time, and the number of wrong answers
// before the right one. at is when the exercise was passed.
func (b *Board) earned(lab string, x versioned, a class.Assignment, r *result, at time.Time) (points float64, wrong int) {
	most, solved := float64(x.Worth), r.passed
	costOf := func(hints float64) float64 { return x.costOf(lab, hints) * cmp.Or(solved.growth, r.best.growth, 1) }
	if solved.exists() && solved.LabVersion != x.version { // the class does not know that version
		solved.Points *= most / float64(solved.Worth)
	}
	if !r.solved(at) && x.Kind != Task {
		return 0, int(r.wrong.top())
	}
	if !r.solved(at) {
		// Points for a part of a task. After the answer was revealed, there are no more.
		points = b.course.claimed(lab, x, r, cmp.Or(r.revealed, r.best.received))
		return cents(max(0, min(points, most-costOf(r.hints.top())))), 0
	}
	// What the server knows from before the exercise was passed counts, even if the student has deleted it since.
	hints := r.hints.until(solved.received)
	if x.Kind == Task {
		return cents(max(0, min(solved.Points, most-costOf(hints)))), 0
	}
	wrong = int(r.wrong.until(solved.received))
	if x.Kind == Number {
		wrong = max(0, wrong-1) // the same number may have been right at the second measurement
	}
	if solved.Wrong != nil {
		wrong = max(wrong, *solved.Wrong)
	}
	if a.WrongCost == nil && a.Tries == 0 {
		return cents(max(0, min(solved.Points, most*progress.Share(wrong)-costOf(hints)))), wrong
	}
	if solved.Wrong == nil { // only the number of attempts is known
		wrong = max(wrong, solved.Attempts-1)
	}
	if a.Tries > 0 && wrong >= a.Tries {
		return 0, wrong
	}
	share := 1.0
	if a.WrongCost != nil {
		share -= float64(wrong**a.WrongCost) / 100
	}
	return cents(max(0, most*share-costOf(max(hints, float64(solved.paidHints()))))), wrong
}

// costOf returns the points that a number of hints cost.
func (x versioned) costOf(lab string, hints float64) float64 {
	if x.hintCost == nil || hints == 0 {
		return 0
	}
	return float64(x.hintCost(lab, x.ID, int(hints)))
}

// late reduces the points for what was submitted after the due time, by the server's clock. Points for a part of a task
// that was submitted in time remain.
func late(r *result, points, inTime float64, at, due time.Time, worth int) (float64, bool) {
	solved := r.solved(at)
	inTime = min(points, inTime)
	if solved && !at.After(due) || !solved && inTime == points {
		return points, false
	}
	if solved && !r.passed.received.After(due) {
		inTime = 0 // claimed on time, but the evidence arrived later
	}
	return max(inTime, cents(points*float64(worth)/100)), true
}

// limit is the difference up to which two numbers of points are equal.
const limit = 0.005
