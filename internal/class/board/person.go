package board

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
)

// person returns the student who has a record, with the work in all of that student's records. It returns nil if there
// is no such student. Submissions stay with their record, so a merge can be undone.
func (b *Board) person(id string) *student {
	s := b.students[b.personID(id)]
	switch {
	case s == nil || !s.there:
		return nil
	case s.Merged == "":
		return s
	}
	all := newStudent()
	all.Student, all.there = s.Student, true
	for _, record := range s.Records() {
		if other := b.students[record]; other != nil {
			all.absorb(other)
		}
	}
	return all
}

// personID returns the ID of the student whom a record belongs to.
func (b *Board) personID(record string) string {
	if s := b.students[record]; s != nil {
		return cmp.Or(s.MergedInto, record)
	}
	return record
}

// people returns all students, also the dropped ones, in any order.
func (b *Board) people() (list []*student) {
	for id, s := range b.students {
		if s.there && s.MergedInto == "" {
			list = append(list, b.person(id))
		}
	}
	return list
}

// absorb adds the work in another record. If the instructor has set a mark in both, that of s stays.
func (s *student) absorb(other *student) {
	s.Joined = earliest(s.Joined, other.Joined)
	s.clock = earliest(s.clock, other.clock)
	if other.last.After(s.last) {
		s.last = other.last
	}
	maps.Copy(s.seen, other.seen)
	for x, mark := range other.set {
		s.set[x] = cmp.Or(s.set[x], mark)
	}
	for x, comment := range other.comments {
		if _, has := s.comments[x]; !has {
			s.comments[x] = comment
		}
	}
	for lab, done := range other.labs {
		for id, r := range done {
			s.result(lab, id).absorb(r)
		}
	}
}

// absorb adds another result, as if its claims had been added.
func (r *result) absorb(other *result) {
	for _, c := range []claim{other.passed, other.finished, other.best, other.proof} {
		if c.exists() {
			r.add(c)
		}
	}
	r.state = class.Merge(r.state, other.state)
	r.revealed = earliest(r.revealed, other.revealed)
	for to, from := range map[*rise]rise{
		&r.points: other.points, &r.failed: other.failed, &r.wrong: other.wrong, &r.hints: other.hints,
		&r.unstored: other.unstored,
	} {
		for _, s := range from {
			to.add(s.at, s.value)
		}
	}
	for piece, received := range other.proofs {
		r.addProof(piece, received)
	}
	for _, f := range other.facts {
		r.addFact(f)
	}
	r.addFailed(other.lastFailed)
	for _, a := range other.answers {
		r.addAnswer(a)
	}
}

// earliest returns the earlier of two times, of which zero means never.
func earliest(a, b time.Time) time.Time {
	if a.IsZero() || !b.IsZero() && b.Before(a) {
		return b
	}
	return a
}

// inAnyRecord reports whether something holds for an exercise in one of a student's records.
func (b *Board) inAnyRecord(p place, holds func(place) bool) bool {
	s := b.students[p.student]
	if s == nil || s.Merged == "" {
		return holds(p)
	}
	return slices.ContainsFunc(s.Records(), func(id string) bool { return holds(place{id, p.lab, p.exercise}) })
}
