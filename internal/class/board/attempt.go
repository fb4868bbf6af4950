package board

import (
	"cmp"
	"time"

	"github.com/ddsctl/ddsctl/internal/class/attention"
)

// Attempt is an attempt at a task that the class has the evidence or the source of.
type Attempt struct {
	// Evidence is the digest by which the class returns it.
	Evidence string `json:"evidence"`
	// Received is the time at which it counts.
	Received time.Time `json:"received"`
	Passed   bool      `json:"passed"`
}

// failedAttempt is the source of an attempt that has not passed. The zero value means that there is none.
type failedAttempt struct {
	Attempt
	recorded time.Time // the Received of its record, which no import corrects
}

// addFailed keeps the newer attempt, by the same rule as the store.
func (r *result) addFailed(next failedAttempt) {
	last := r.lastFailed
	if cmp.Or(next.recorded.Compare(last.recorded), cmp.Compare(next.Evidence, last.Evidence)) > 0 {
		r.lastFailed = next
	}
}

// passSince returns the first pass with evidence that counts at a time or later, or nil.
func (r *result) passSince(at time.Time) *Attempt {
	for _, f := range r.facts {
		if f.passed && f.evidence != "" && !f.large && !f.received.Before(at) {
			return &Attempt{Evidence: f.evidence, Received: f.received, Passed: true}
		}
	}
	return nil
}

// partUntil returns the first attempt that has earned some points without passing until a time, or nil.
func (r *result) partUntil(until time.Time, points float64) *Attempt {
	for _, f := range r.facts {
		if f.part != "" && f.points >= points-limit && !f.received.After(until) {
			return &Attempt{Evidence: f.part, Received: f.received}
		}
	}
	return nil
}

// newest returns the newest pass with evidence, or else the newest other attempt. It returns nil if there is none.
func (r *result) newest() *Attempt {
	if r.proof.exists() && r.proof.Size == 0 {
		return &Attempt{Evidence: r.proof.Evidence, Received: r.received(), Passed: true}
	}

	newest := r.lastFailed.Attempt
	for _, f := range r.facts {
		if f.part != "" && f.received.After(newest.Received) {
			newest = Attempt{Evidence: f.part, Received: f.received}
		}
	}
	if newest.Evidence == "" {
		return nil
	}
	return &newest
}

// addAttempts names the attempt that has earned the grade of a task, and a later one. The task was passed at the time
// passed, and parts has the times until which a part of it counts instead.
func (b *Board) addAttempts(m *Mark, x versioned, r *result, passed time.Time, parts []time.Time) {
	if m.Graded = r.passSince(passed); m.Graded != nil && m.Evidence != "" {
		m.Evidence = m.Graded.Evidence
	}
	for _, until := range parts {
		m.Graded = r.partUntil(until, b.course.bestStep(m.Lab, x, r, until).value)
	}

	if newest := r.newest(); newest != nil && (m.Graded == nil || m.Graded.Evidence != newest.Evidence) {
		m.Later = newest
	}
}

// leftOutFinding returns the finding for points whose source lacks a file, unless a later pass has brought it.
func (b *Board) leftOutFinding(m Mark, r *result) (f attention.Finding, found bool) {
	isAccepted := b.isAccepted(place{m.Student, m.Lab, m.Exercise}, r.changed())
	if m.Graded == nil || b.course.Judged == nil || isAccepted {
		return f, false
	}
	if m.doubtful() { // accepting the gap would also accept the doubt
		return f, false
	}

	read := m.Graded
	if m.Later != nil && m.Later.Passed {
		read = m.Later
	}
	j, _ := b.course.Judged(m.Lab, m.Exercise, read.Evidence)
	f.Reason = attention.Reason{Kind: attention.Incomplete, Why: "the student's ddsctl could not send " + j.LeftOut}
	return f, j.LeftOut != ""
}
