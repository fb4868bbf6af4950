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
	mu sync.Mutex // several pages may read a board at the same time
	// todo lists evidence whose fingerprints are not known yet.
	todo map[proof]owner
	// holders contains who has submitted a measurement, and suspects the students who have one in common with others.
	holders  map[measured]*holders
	suspects map[place]bool
}

// holders are the records of the students who have submitted one measurement.
type holders struct {
	all []owner
	// later has the positions in all by record, except for the first. Most measurements have only one.
	later map[string]int
	// earliest has the positions of the first two students in one version of the roster, and of the changes since.
	earliest []int
	roster   int
}

// position returns the position of a record in all.
func (h *holders) position(record string) (int, bool) {
	if len(h.all) > 0 && h.all[0].student == record {
		return 0, true
	}
	i, found := h.later[record]
	return i, found
}

func (h *holders) add(by owner) {
	i, found := h.position(by.student)
	if !found {
		i = len(h.all)
		h.all = append(h.all, owner{})
	}
	h.all[i] = h.all[i].with(by)

	if i > 0 {
		if h.later == nil {
			h.later = map[string]int{}
		}
		h.later[by.student] = i
	}
	if h.earliest != nil {
		h.earliest = append(h.earliest, i)
	}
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
	// ownClock is as in class.Record.
	ownClock bool
}

func ownerOf(r class.Record) owner {
	if r.Import != nil && !r.Trusted {
		return owner{student: r.Student, stored: r.Stored}
	}
	return owner{student: r.Student, stored: r.Received, sent: r.Received, ownClock: r.OwnClock}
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
	if s.holders == nil {
		s.holders, s.suspects = map[measured]*holders{}, map[place]bool{}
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
	h := s.holders[at]
	if h == nil {
		h = &holders{}
		s.holders[at] = h
	}

	h.add(by)
	if len(h.all) > 1 {
		s.suspects[p.place] = true
		s.suspects[place{h.all[0].student, p.lab, p.exercise}] = true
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
	return judgement{Verdict: class.Shared, Points: points, Why: s.why, first: s.first}
}

// shares finds out whether other students have submitted the same measurements as a student.
func (b *Board) shares(s *student, lab, exercise, digest string, j class.Judgement) share {
	if b.whole != nil {
		return b.whole.shares(s, lab, exercise, digest, j)
	}
	b.shared.mu.Lock()
	defer b.shared.mu.Unlock()
	if !b.inAnyRecord(place{s.ID, lab, exercise}, func(p place) bool { return b.shared.suspects[p] }) {
		return share{}
	}

	var measurements []*holders
	var others []owner
	for _, print := range fingerprints(digest, j) {
		if h := b.shared.holders[measured{lab, exercise, print}]; h != nil {
			measurements = append(measurements, h)
			others = append(others, b.firstTwo(h)...)
		}
	}
	others = slices.DeleteFunc(others, func(o owner) bool { return o.student == s.ID })

	me, isMine := b.ownerAmong(measurements, s.ID)
	if !isMine || len(others) == 0 {
		return share{}
	}
	other, _ := b.ownerAmong(measurements, slices.MinFunc(others, owner.compare).student)
	return shareOf(me, other, b.students[other.student].Name)
}

// firstTwo returns the first two students who have submitted a measurement. It remembers them, because a whole class
// may share one measurement, and each student's row asks for it.
func (b *Board) firstTwo(h *holders) []owner {
	positions := h.earliest
	if positions == nil || h.roster != b.roster {
		positions = make([]int, len(h.all))
		for i := range positions {
			positions[i] = i
		}
	}

	type candidate struct {
		owner
		position int
	}
	var candidates []candidate
	for _, i := range positions {
		o := h.all[i]
		o.student = b.personID(o.student)
		if _, there := b.Student(o.student); there {
			candidates = append(candidates, candidate{o, i})
		}
	}
	slices.SortFunc(candidates, func(x, y candidate) int { return x.compare(y.owner) })

	var first []owner
	h.earliest, h.roster = nil, b.roster
	for _, c := range candidates {
		if len(first) == 0 || (len(first) == 1 && c.student != first[0].student) {
			first, h.earliest = append(first, c.owner), append(h.earliest, c.position)
		}
	}
	return first
}

// ownerAmong combines the submissions of some measurements in all records of a student. It returns false if there are
// none.
func (b *Board) ownerAmong(measurements []*holders, id string) (all owner, found bool) {
	who, there := b.Student(id)
	if !there {
		return all, false
	}

	for _, record := range who.Records() {
		for _, h := range measurements {
			if i, has := h.position(record); has && b.personID(record) == id {
				all, found = all.with(h.all[i]), true
			}
		}
	}
	all.student = id
	return all, found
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
