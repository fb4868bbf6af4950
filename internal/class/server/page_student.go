package server

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/attempts"
	"github.com/ddsctl/ddsctl/internal/class/board"
)

// studentPage is the data of the page with one student's marks.
type studentPage struct {
	Class   string
	Version uint64
	Stale   bool
	Found   bool
	// Row is the student. If the record was merged, it is the student who has the work, and Found is false.
	Row  board.Row
	Due  []board.Due
	Labs []studentLab
}

type studentLab struct {
	Name  string
	Marks []studentMark
}

// studentMark is a student's result in an exercise, with its reason in words.
type studentMark struct {
	board.Mark
	Extra        bool // the exercise is not assigned, although others are
	Optional     bool
	Decide       bool // the instructor can accept the mark, or has accepted it
	HasSource    bool // the student has handed in files for it
	WrongChoices []string
	Stored       storedFeedback
	// Failing is the last attempt at a task that is not passed yet, or nil.
	Failing        *sourceVersion
	Result, Reason string
	Tone           string // class of the exercise in the table
	When           *time.Time
}

// verdicts explains the verdicts that have no reason of their own.
var verdicts = map[class.Verdict]string{
	class.Pending: "The server is still grading the evidence.",
	class.Missing: "The evidence was announced but never submitted.",
}

func describe(m board.Mark, stuck bool) studentMark {
	out := studentMark{Mark: m, Reason: m.Why, When: m.Received}
	if out.Reason == "" {
		out.Reason = cmp.Or(m.Unproved, verdicts[m.Judged])
	}
	switch {
	case m.Untried:
		out.Result, out.Tone = "Not tried", "none"
	case m.Excused:
		out.Result = "Excused"
	case m.Set:
		out.Result = "Grade set"
	case m.Accepted:
		out.Result, out.Tone = "Accepted", "good"
	case m.Judged.Doubtful():
		out.Result, out.Tone = "Doubtful", "doubt"
	case m.Passed != nil && m.Late:
		out.Result = "Passed late"
	case m.Passed != nil:
		out.Result, out.Tone = "Passed", "good"
	case stuck:
		out.Result, out.Tone = "Stuck", "stuck"
	case m.Revealed != nil:
		out.Result = "Answer revealed"
	case m.Attempts == 0:
		out.Result = "Opened"
	default:
		out.Result = "Not passed yet"
	}
	return out
}

// studentView shows one student: each exercise of the class's labs, with the reason for each doubt.
func (s *Server) studentView(w http.ResponseWriter, r *http.Request) {
	if !s.instructor(r) {
		http.Redirect(w, r, "/", http.StatusSeeOther)
		return
	}
	now := s.live.summary()
	if unchanged(w, r, now.version) {
		return
	}
	out := studentPage{Class: s.live.kept().Name, Version: now.version, Stale: now.stale}
	id := r.PathValue("student")
	rows := slices.Concat(now.view.Students, now.view.Dropped)
	i := slices.IndexFunc(rows, func(row board.Row) bool { return row.ID == id })
	if i < 0 {
		record, _ := s.live.student(id)
		if into := slices.IndexFunc(rows, func(row board.Row) bool { return row.ID == record.MergedInto }); into >= 0 {
			out.Row = rows[into]
		}
		s.render(w, http.StatusNotFound, "student.html", out)
		return
	}
	out.Found, out.Row = true, rows[i]
	s.live.read(func(b *board.Board) {
		out.Due = b.Due(id)
		out.Labs = s.studentLabs(b, now, out.Row)
	})
	if err := s.addFailing(r.Context(), out.Labs); err != nil {
		s.broken(w, r, Entry{Action: "source", Actor: instructor, About: about(r)}, err)
		return
	}
	s.render(w, http.StatusOK, "student.html", out)
}

// addFailing adds the last attempt at each task that is not passed yet.
func (s *Server) addFailing(ctx context.Context, labs []studentLab) error {
	starts := s.taughtLabs()
	for _, lab := range labs {
		for i, m := range lab.Marks {
			if !m.HasSource || m.Passed != nil {
				continue
			}

			all := attempts.Of(m.Mark)
			last, err := s.sourceOf(ctx, starts, m.Mark, all[len(all)-1])
			if err != nil {
				return err
			}
			lab.Marks[i].Failing = &last
		}
	}
	return nil
}

// studentLabs returns the labs that the class has worked on, then the other assigned ones, and then those that only
// the student has.
func (s *Server) studentLabs(b *board.Board, now summary, row board.Row) (list []studentLab) {
	marks := map[string][]board.Mark{}
	names := slices.Concat(now.view.Labs, now.export.Labs)
	for _, m := range b.Marks(row.ID) {
		marks[m.Lab] = append(marks[m.Lab], m)
		names = append(names, m.Lab)
	}

	for i, name := range names {
		if slices.Index(names, name) < i {
			continue
		}
		one := studentLab{Name: name}
		for _, m := range s.withUntried(row.ID, name, marks[name]) {
			one.Marks = append(one.Marks, s.studentMark(b, now, row, m))
		}
		list = append(list, one)
	}
	return list
}

// withUntried returns a mark for each exercise of a lab, in their order, and then the marks of former exercises.
func (s *Server) withUntried(student, lab string, marks []board.Mark) (all []board.Mark) {
	for _, x := range s.exercises(lab) {
		m := board.Mark{Student: student, Lab: lab, Exercise: x.ID, Worth: x.Worth, Untried: true}
		if i := slices.IndexFunc(marks, func(m board.Mark) bool { return m.Exercise == x.ID }); i >= 0 {
			m = marks[i]
			marks = slices.Delete(marks, i, i+1)
		}
		all = append(all, m)
	}
	return append(all, marks...)
}

func (s *Server) studentMark(b *board.Board, now summary, row board.Row, m board.Mark) studentMark {
	isStuck := func(x board.Stuck) bool { return x.Lab == m.Lab && x.Exercise == m.Exercise }
	isOptional := func(x board.Exercise) bool { return x.ID == m.Exercise && x.Optional }
	includes := func(a class.Assignment) bool { return a.Includes(m.Lab, m.Exercise) }

	mark := describe(m, slices.ContainsFunc(row.Stuck, isStuck))
	mark.Extra = len(now.view.Assignments) > 0 && !slices.ContainsFunc(now.view.Assignments, includes)
	mark.Optional = slices.ContainsFunc(s.exercises(m.Lab), isOptional)
	mark.Stored = place{m.Student, m.Lab, m.Exercise}.feedbackIn(b)
	if !m.Untried {
		mark.Decide = m.Judged.Doubtful() && !m.Set && s.inCourse(m.Lab, m.Exercise)
		mark.WrongChoices = b.WrongChoices(m.Student, m.Lab, m.Exercise)
		mark.HasSource = s.hasSource(m)
	}
	return mark
}

// exercises returns the exercises of a lab in the course, or nil if the course does not have the lab.
func (s *Server) exercises(lab string) []board.Exercise {
	for _, l := range s.options.Course.Labs {
		switch {
		case l.Slug != lab:
		case l.Load != nil:
			return l.Load()
		default:
			return l.Exercises
		}
	}
	return nil
}
