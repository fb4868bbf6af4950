package board

import (
	"io"
	"maps"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/sheet"
)

// Mark is one student's result in one exercise: a line of the export. `class export -o json` prints it, so its JSON
// must stay compatible.
type Mark struct {
	Student  string     `json:"student"`
	Name     string     `json:"name"`
	Lab      string     `json:"lab"`
	Exercise string     `json:"exercise"`
	Points   float64    `json:"points"`
	Worth    int        `json:"worth"`
	Attempts int        `json:"attempts"`
	Hints    int        `json:"hints"`
	Passed   *time.Time `json:"passed,omitempty"`
	Revealed *time.Time `json:"revealed,omitempty"`
	// Received is when the server first got the passed exercise, by the server's clock. Late is whether that was after
	// the exercise was due.
	Received *time.Time `json:"received,omitempty"`
	Late     bool       `json:"late,omitempty"`
	// Evidence is the digest of the evidence of the pass. For a task, that is the one which came at Received.
	Evidence string `json:"evidence,omitempty"`
	// Graded is the attempt at a task that has earned the points. Later is the newest attempt if it is another one:
	// a second pass, or one that has not passed.
	Graded *Attempt `json:"graded,omitempty"`
	Later  *Attempt `json:"later,omitempty"`
	// Judged is whether the evidence confirms the mark, and Why explains the verdict. Both are empty if the exercise
	// was not passed.
	Judged class.Verdict `json:"judged,omitempty"`
	Why    string        `json:"why,omitempty"`
	// Counts is whether the points are part of the student's total. Doubtful marks and exercises that were not assigned
	// do not count.
	Counts bool `json:"counts"`
	// Unproved says why the points count although the class has not seen their evidence: an older ddsctl gave them.
	Unproved string `json:"unproved,omitempty"`
	// Accepted is whether the instructor has accepted a doubtful mark, which then counts.
	Accepted bool `json:"accepted,omitempty"`
	// Claimed are the points that the student's machine reported, if the server gives other ones: the exercise was late,
	// the answer was revealed before, or other rules or points apply.
	Claimed *float64 `json:"claimed,omitempty"`
	// Wrong is the number of wrong answers to a question before it was passed.
	Wrong int `json:"wrong,omitempty"`
	// Assignment is the name of the assignment that the exercise belongs to, and Due when it is due for this student.
	Assignment string     `json:"assignment,omitempty"`
	Due        *time.Time `json:"due,omitempty"`
	// LabVersion is the version of the lecturer's lab that the mark was earned with, or "" for the catalogue's.
	// Points and Worth are converted to what the exercise is worth now.
	LabVersion string `json:"lab_version,omitempty"`
	// Regraded is whether a corrected answer key has changed the mark, and Set whether the instructor has set its
	// points. Why then has the reason.
	Regraded bool `json:"regraded,omitempty"`
	Set      bool `json:"set,omitempty"`
	// Comment is the instructor's comment on the work.
	Comment string `json:"comment,omitempty"`
	// Untried is set if the mark only carries a comment: the student has not opened the exercise.
	Untried bool `json:"untried,omitempty"`
	// Excused is whether the student is excused from the exercise's assignment. The mark then does not count.
	Excused bool `json:"excused,omitempty"`
}

// Export contains the marks of a class.
type Export struct {
	// Time is when the marks were read.
	Time     time.Time `json:"time"`
	Students []Row     `json:"students"`
	Marks    []Mark    `json:"marks"`
	Hardest  []Hard    `json:"hardest"`
	// Labs lists the labs that make up the totals, in display order. Worth has the points of each.
	Labs  []string       `json:"labs"`
	Worth map[string]int `json:"worth,omitempty"`
	// Assigned has the points of each lab in each assignment, by the assignment's name.
	Assigned map[string]map[string]int `json:"assigned,omitempty"`
	// Columns are those of a gradebook. Assignment is set if the export has only that one.
	Columns    []Column `json:"columns"`
	Assignment string   `json:"-"`
	// Submissions lists the keys of all submissions by student.
	Submissions map[string][]string `json:"submissions"`
	// NotDue is the work that students can still submit on time at Time. It is in the totals of Students, and
	// gradebooks leave it out. Excused is the work that is in no total.
	NotDue  []Part `json:"not_due,omitempty"`
	Excused []Part `json:"excused,omitempty"`
	// Dropped has the names of the students who are left out because they are dropped.
	Dropped []string `json:"dropped,omitempty"`
	// Attention lists what the instructor should decide before the grades are final.
	Attention []class.Attention `json:"attention"`
	// ByReason is the same list, in which students with the same reason share an entry.
	ByReason []class.Attention `json:"attention_by_reason"`
	// ByAssignment has the part of ByReason that concerns each assignment, by its name.
	ByAssignment map[string][]class.Attention `json:"attention_by_assignment,omitempty"`
	// Pending is the number of pieces of evidence that the server has not judged yet. No gradebook is written then.
	Pending int `json:"pending,omitempty"`
}

// Export returns the marks of the class, with the given time. It leaves out exercises that a student has not tried,
// unless they have a set grade or a comment.
func (b *Board) Export(at time.Time) Export {
	v := b.View()
	out := Export{Time: at, Students: v.Students, Hardest: v.Hardest, Marks: []Mark{}, Submissions: map[string][]string{}}
	attention := b.newAttentionList(v, at)
	for _, row := range v.Students {
		s, first := b.person(row.ID), len(out.Marks)
		out.Submissions[row.ID] = slices.AppendSeq([]string{}, maps.Keys(s.seen))
		slices.Sort(out.Submissions[row.ID])
		out.Marks = b.appendMarks(out.Marks, s)
		marks := Started(out.Marks[first:])
		attention.add(s, row.Label(), marks)
		out.NotDue = append(out.NotDue, b.partsNotDue(s, marks, at)...)
		out.Excused = append(out.Excused, b.parts(s, row.Excused, nil)...)
	}
	for _, row := range v.Dropped {
		out.Dropped = append(out.Dropped, row.Label())
	}
	out.Labs, out.Worth = b.columns(v.Labs)
	out.Assigned = b.assignedWorth()
	out.Columns = b.gradeColumns(out)
	out.Attention, out.ByReason = attention.ByStudent(), attention.ByReason()
	out.ByAssignment = attention.byAssignment()
	return out
}

// Marks returns a student's marks in the order of the course. Every total is a sum of those that count.
func (b *Board) Marks(id string) []Mark {
	s := b.person(id)
	if s == nil {
		return []Mark{}
	}
	b.shared.update(b.course.Judged)
	return b.appendMarks([]Mark{}, s)
}

func (b *Board) appendMarks(marks []Mark, s *student) []Mark {
	results := withComments(s, b.results(s))
	for _, lab := range slices.SortedFunc(maps.Keys(results), b.course.compareLabs) {
		for _, id := range ordered(b.exercises(lab), results[lab]) {
			if r := results[lab][id]; r != nil {
				marks = append(marks, b.mark(s, lab, id, r))
			} else {
				marks = append(marks, b.untriedMark(s, lab, id))
			}
		}
	}
	return marks
}

// Started returns the marks without those that only carry a comment. A comment must not make work count as started.
func Started(marks []Mark) []Mark { return without(marks, func(m Mark) bool { return m.Untried }) }

// CSV writes the marks, one per line. New columns are added at the end.
func (e Export) CSV(w io.Writer) error {
	t := sheet.Table{Header: []string{"student", "name", "lab", "exercise", "points", "worth", "attempts", "hints", "passed", "revealed", "evidence", "judged",
		"why", "received", "due", "late", "counts", "assignment", "claimed", "wrong", "number", "email", "group", "login", "canvas id", "lab version"}}
	t.Header = append(t.Header, "comment")
	students := map[string]Row{}
	for _, row := range e.Students {
		students[row.ID] = row
	}
	for _, m := range e.Marks {
		s := students[m.Student]
		var claimed any // empty if the server gives the same points
		if m.Claimed != nil {
			claimed = *m.Claimed
		}
		cells := []any{m.Student, m.Name, m.Lab, m.Exercise, m.Points, m.Worth, m.Attempts, m.Hints,
			moment(m.Passed), moment(m.Revealed), m.Evidence, string(m.Judged),
			m.Why, moment(m.Received), moment(m.Due), yes(m.Late), yes(m.Counts), m.Assignment, claimed, m.Wrong,
			s.Number, s.Email, s.Group, s.Login, s.CanvasID, m.LabVersion, m.Comment}
		t.Rows = append(t.Rows, cells)
	}
	return t.CSV(w)
}

func yes(is bool) string {
	if is {
		return "yes"
	}
	return "no"
}

func moment(t *time.Time) string {
	if t == nil {
		return ""
	}
	return t.UTC().Format(time.RFC3339)
}
