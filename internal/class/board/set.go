package board

import (
	"maps"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/standing"
)

// SetMarks replaces the history of the marks and comments that the instructor has set for a student. The last one of
// each exercise applies.
func (b *Board) SetMarks(id string, history []class.SetMark) {
	s := b.student(id)
	s.set = map[exerciseID]class.SetMark{}
	s.comments = map[exerciseID]string{}
	for _, m := range history {
		if x := (exerciseID{m.Lab, m.Exercise}); m.Comment != nil {
			s.comments[x] = *m.Comment
		} else {
			s.set[x] = m
		}
	}
}

// SetMarksForAll replaces the history of the marks for all students.
func (b *Board) SetMarksForAll(history []standing.Mark) { b.forAll = history }

// setFor returns the set marks that apply to a student.
func (b *Board) setFor(s *student) map[exerciseID]class.SetMark {
	if len(b.forAll) == 0 {
		return s.set
	}

	set := maps.Clone(s.set)
	for _, m := range b.forAll {
		x := exerciseID{m.Lab, m.Exercise}
		if mark, isSet := b.setMark(s, x); isSet {
			set[x] = mark
		}
	}
	return set
}

// setMark returns the set mark that applies to a student in one exercise.
func (b *Board) setMark(s *student, x exerciseID) (class.SetMark, bool) {
	own, isSet := s.set[x]
	if i := standing.Applying(b.forAll, s.Student, class.SetMark{Lab: x.lab, Exercise: x.id, Time: own.Time}); i >= 0 {
		return b.forAll[i].SetMark, true
	}
	return own, isSet
}

// SetIn returns the ID of the record whose set mark applies to a student: it may be one that was merged.
func (b *Board) SetIn(id, lab, exercise string) string {
	who, _ := b.Student(id)
	for _, record := range who.Records() {
		if s := b.students[record]; s != nil && s.set[exerciseID{lab, exercise}] != (class.SetMark{}) {
			return record
		}
	}
	return id
}

// SetMark returns the set mark that applies to a student in an exercise, or false.
func (b *Board) SetMark(id, lab, exercise string) (class.SetMark, bool) {
	s := b.person(id)
	if s == nil {
		return class.SetMark{}, false
	}
	return b.setMark(s, exerciseID{lab, exercise})
}

// SetAt returns the time of a record's own set mark in an exercise, or zero.
func (b *Board) SetAt(record, lab, exercise string) time.Time {
	if s := b.students[record]; s != nil {
		return s.set[exerciseID{lab, exercise}].Time
	}
	return time.Time{}
}

// results returns a student's results by lab and exercise, with the instructor's corrections: questions are graded
// again, and an exercise with a set mark has a result even if it was never tried.
func (b *Board) results(s *student) map[string]map[string]*result {
	set := b.setFor(s)
	if len(b.regrades) == 0 && len(set) == 0 {
		return s.labs
	}
	all := map[string]map[string]*result{}
	for lab, done := range s.labs {
		all[lab] = maps.Clone(done)
		for id, r := range done {
			if by, found := b.regrades[exerciseID{lab, id}]; found {
				all[lab][id] = b.regraded(place{s.ID, lab, id}, by, r)
			}
		}
	}
	for x := range set {
		if all[x.lab] == nil {
			all[x.lab] = map[string]*result{}
		}
		if all[x.lab][x.id] == nil {
			all[x.lab][x.id] = &result{}
		}
	}
	return all
}

// withComments returns a student's results with nil for each exercise that has only a comment.
func withComments(s *student, results map[string]map[string]*result) map[string]map[string]*result {
	all := maps.Clone(results)
	for x, comment := range s.comments {
		if comment == "" || all[x.lab][x.id] != nil {
			continue
		}
		lab := map[string]*result{x.id: nil}
		maps.Copy(lab, all[x.lab])
		all[x.lab] = lab
	}
	return all
}

// untriedMark returns the mark of an exercise that has only a comment.
func (b *Board) untriedMark(s *student, lab, id string) Mark {
	a, _ := b.assigned.find(lab, id)
	x, _ := b.course.exercise(lab, id)
	return Mark{
		Student: s.ID, Name: s.Name, Lab: lab, Exercise: id, Worth: x.Worth, Assignment: a.Name,
		Comment: s.comments[exerciseID{lab, id}], Untried: true,
	}
}

// Comment returns the instructor's comment on a student's exercise, or "".
func (b *Board) Comment(id, lab, exercise string) string {
	if s := b.person(id); s != nil {
		return s.comments[exerciseID{lab, exercise}]
	}
	return ""
}

// overrule replaces the points of a mark with those that the instructor has set, which no rule or doubt reduces.
func (b *Board) overrule(m *Mark, set class.SetMark, r *result) {
	m.Set = true
	m.Points = set.Points
	m.Worth = set.Worth
	m.Why = "set by the instructor: " + set.Reason
	m.Accepted, m.Unproved = m.Judged.Doubtful(), ""
	m.Counts = b.counts(m.Lab, m.Exercise)
	b.course.convert(m)
	m.Claimed = nil
	if said := r.state.Points; said != m.Points {
		m.Claimed = &said
	}
}
