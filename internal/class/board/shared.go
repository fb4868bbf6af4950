package board

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
)

// sharing finds students who have submitted the same measurements. It includes measurements that were replaced by newer
// ones: a student whose evidence was copied can measure again, and the copy stays a copy.
type sharing struct {
	mu sync.RWMutex // several pages may read a board at the same time
	// todo lists evidence whose fingerprints are not known yet.
	todo map[proof]owner
	// owners contains who has submitted a measurement, and suspects the students who have one in common with others.
	owners   map[measured][]owner
	suspects map[place]bool
}

// place is an exercise of a student.
type place struct{ student, lab, exercise string }

// proof is a piece of evidence of a student.
type proof struct {
	place
	evidence
}

// measured is one fingerprint of the measurements for an exercise.
type measured struct{ lab, exercise, fingerprint string }

// owner is a student who has submitted a measurement.
type owner struct {
	student string // the ID
	// stored is when the class first had it. sent is zero if it came only in files: their times are the students' own
	// claims, and the order of imports is chance, so a file is never first.
	stored, sent time.Time
	// ownClock is set if an older ddsctl has imported it, and has taken its time from the file.
	ownClock bool
}

func ownerOf(r class.Record) owner {
	if r.Import != nil && !r.Stored.IsZero() {
		return owner{student: r.Student, stored: r.Stored}
	}
	ownClock := r.Stored.IsZero() && r.Received.Equal(r.Time)
	return owner{student: r.Student, stored: r.Received, sent: r.Received, ownClock: ownClock}
}

// with combines two submissions of one student. o may be the zero value.
func (o owner) with(other owner) owner {
	other.stored, other.sent = earliest(o.stored, other.stored), earliest(o.sent, other.sent)
	other.ownClock = other.ownClock || o.ownClock
	return other
}

func (o owner) compare(other owner) int {
	return cmp.Or(o.stored.Compare(other.stored), strings.Compare(o.student, other.student))
}

// isBefore reports whether o has sent a measurement before the class had it from another student.
func (o owner) isBefore(other owner) bool {
	o.stored = o.sent
	return !o.sent.IsZero() && o.compare(other) < 0
}

// add queues a piece of evidence.
func (s *sharing) add(p proof, by owner) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.todo == nil {
		s.todo = map[proof]owner{}
	}
	s.todo[p] = s.todo[p].with(by)
}

// update adds the fingerprints of evidence that has been judged since the last call.
func (s *sharing) update(judged func(lab, exercise, digest string) (class.Judgement, bool)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if judged == nil || len(s.todo) == 0 {
		return
	}
	if s.owners == nil {
		s.owners, s.suspects = map[measured][]owner{}, map[place]bool{}
	}
	maps.DeleteFunc(s.todo, func(p proof, by owner) bool {
		if p.large {
			s.own(p, by, p.digest)
			return true
		}
		j, done := judged(p.lab, p.exercise, p.digest)
		if !done || j.Verdict == class.Missing { // it may still arrive
			return false
		}
		if j.Seed != "" && (j.Seed != seedOf(p.place) || j.Verdict != class.Confirmed) {
			return true // it earns nothing, and must not cast doubt on the student whose question it answers
		}
		for _, print := range fingerprints(p.digest, j) {
			s.own(p, by, print)
		}
		return true
	})
}

func (s *sharing) own(p proof, by owner, fingerprint string) {
	at := measured{p.lab, p.exercise, fingerprint}
	list := s.owners[at]
	if i := slices.IndexFunc(list, func(o owner) bool { return o.student == p.student }); i < 0 {
		s.owners[at] = append(list, by)
	} else {
		list[i] = list[i].with(by)
	}
	if list = s.owners[at]; len(list) > 1 {
		for _, o := range list {
			s.suspects[place{o.student, p.lab, p.exercise}] = true
		}
	}
}

// fingerprints returns what identifies the measurements of a piece of evidence. Without measurements, it is the digest.
func fingerprints(digest string, j class.Judgement) []string {
	if j.Measured == "" {
		return []string{digest}
	}
	return strings.Fields(j.Measured)
}

// share describes measurements that several students have submitted. why is "" if they are only one student's.
type share struct {
	why string
	// first is set if the class knows that this student was first, and undecided if it does not know who was.
	first, undecided bool
}

func (s share) judgement(points float64) judgement {
	return judgement{Judgement: class.Judgement{Verdict: class.Shared, Points: points, Why: s.why}, first: s.first}
}

// shares finds out whether other students have submitted the same measurements as a student.
func (b *Board) shares(s *student, lab, exercise, digest string, j class.Judgement) share {
	if b.whole != nil {
		return b.whole.shares(s, lab, exercise, digest, j)
	}
	b.shared.mu.RLock()
	defer b.shared.mu.RUnlock()
	if !b.inAnyRecord(place{s.ID, lab, exercise}, func(p place) bool { return b.shared.suspects[p] }) {
		return share{}
	}
	owners := map[string]owner{}
	for _, print := range fingerprints(digest, j) {
		for _, o := range b.shared.owners[measured{lab, exercise, print}] {
			o.student = b.personID(o.student)
			if _, there := b.Student(o.student); there {
				owners[o.student] = owners[o.student].with(o)
			}
		}
	}
	me, isMine := owners[s.ID]
	delete(owners, s.ID)
	if !isMine || len(owners) == 0 {
		return share{}
	}
	other := slices.MinFunc(slices.Collect(maps.Values(owners)), owner.compare)
	return shareOf(me, other, b.students[other.student].Name)
}

func shareOf(me, other owner, name string) (s share) {
	switch {
	case me.isBefore(other):
		s.first = true
		s.why = fmt.Sprintf("%s submitted the same measurements later, at %s; this student was first, at %s",
			name, clock(other.stored), clock(me.sent))
	case other.isBefore(me):
		s.why = fmt.Sprintf("%s submitted the same measurements first, at %s; this student did at %s",
			name, clock(other.sent), clock(me.stored))
	default:
		return share{why: name + " has the same measurements, and files cannot show who made them", undecided: true}
	}
	if me.ownClock || other.ownClock {
		s.why += "; an older ddsctl took a time from a file, so the order proves nothing"
	}
	return s
}

func clock(t time.Time) string { return t.UTC().Format("2006-01-02 15:04:05 UTC") }

// provedAt returns when the class first received evidence that holds. Without such evidence, it is when the exercise
// was first reported as passed, or zero if it was not.
//
// A student whose evidence was copied may have measured again, after the due time or after looking at the answer. The
// earlier time then applies, with a doubt for the instructor to decide.
func (b *Board) provedAt(s *student, lab, exercise string, r *result, due time.Time) (time.Time, judgement) {
	var proved, contested time.Time
	var doubt share
	for piece, received := range r.proofs {
		if b.course.Judged == nil || piece.large {
			continue
		}
		j, _ := b.course.Judged(lab, exercise, piece.digest)
		if j.Verdict != class.Confirmed || b.early(s, j.Time) || b.foreign(place{s.ID, lab, exercise}, j) != "" ||
			b.course.replaced(lab, j.LabVersion, j.Time, received) {
			continue
		}
		shared := b.shares(s, lab, exercise, piece.digest, j)
		switch {
		case shared.why == "" || shared.first:
			proved = earliest(proved, received)
		case shared.undecided && earliest(contested, received).Equal(received):
			contested, doubt = received, shared
		}
	}
	isBetween := func(t time.Time) bool { return !contested.IsZero() && !t.Before(contested) && t.Before(proved) }
	if isBetween(due) || isBetween(r.revealed) {
		return contested, doubt.judgement(0)
	}
	return latest(proved, r.finished.received), judgement{}
}
