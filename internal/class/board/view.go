package board

import (
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
)

// Row is one student in the roster. `class roster -o json` prints it, so its JSON must stay compatible.
type Row struct {
	ID   string `json:"id"`
	Name string `json:"name"`
	// Tag tells the student from others with the same name. It is "" if there are none.
	Tag         string     `json:"tag,omitempty"`
	Family      string     `json:"family,omitempty"`
	Number      string     `json:"number,omitempty"`
	Email       string     `json:"email,omitempty"`
	Group       string     `json:"group,omitempty"`
	Joined      time.Time  `json:"joined"`
	Last        *time.Time `json:"last_submission,omitempty"`
	Submissions int        `json:"submissions"`
	Passed      int        `json:"passed"`
	// Points are the points that count: the sum of those in Labs. Worth is the maximum, the same for all
	// students who are not excused from anything.
	Points float64 `json:"points"`
	Worth  int     `json:"worth"`
	// Doubtful is the number of exercises that their evidence does not confirm. Their points are not in Points, but in
	// DoubtfulPoints.
	Doubtful       int     `json:"doubtful,omitempty"`
	DoubtfulPoints float64 `json:"doubtful_points,omitempty"`
	// ExtraPoints are the points of exercises that are optional or not assigned. They are not in Points either.
	ExtraPoints float64 `json:"extra_points,omitempty"`
	// Late is the number of exercises that were submitted late.
	Late int `json:"late,omitempty"`
	// Stuck lists the exercises that the student has tried several times without passing them, the latest first.
	Stuck []Stuck    `json:"stuck,omitempty"`
	Labs  []Progress `json:"labs"`
	class.Accounts
	// Dropped is whether the student is left out of the roster and the exports.
	Dropped bool `json:"dropped,omitempty"`
	// UnusableUpload is whether the student has handed in something that could not be used.
	UnusableUpload bool `json:"unusable_upload,omitempty"`
	// Merged lists the student's other records.
	Merged []Duplicate `json:"merged,omitempty"`
	// Excused lists the assignments that do not count for this student.
	Excused []string `json:"excused,omitempty"`
	// Extended lists the assignments that are due later for this student.
	Extended []string `json:"extended,omitempty"`
}

// Groups returns the student's groups.
func (row Row) Groups() []string { return class.EachGroup(row.Group) }

// Duplicate is a record that was merged into a student.
type Duplicate struct {
	ID   string `json:"id"`
	Name string `json:"name"`
}

// Progress is a student's progress in a lab. Points and Worth are its part of the student's total.
type Progress struct {
	Lab      string  `json:"lab"`
	Passed   int     `json:"passed"`
	Of       int     `json:"of"`
	Attempts int     `json:"attempts"`
	Points   float64 `json:"points"`
	Worth    int     `json:"worth"`
	// ExtraPoints are the points of its exercises that are optional or not assigned.
	ExtraPoints float64 `json:"extra_points,omitempty"`
}

// View is a summary of the class for display.
type View struct {
	Students    []Row    `json:"students"`
	Labs        []string `json:"labs"`
	Hardest     []Hard   `json:"hardest"`
	Submissions int      `json:"submissions"`
	// Tallies has the progress of the class in each of Labs.
	Tallies []Tally `json:"tallies"`
	// Stuck lists the students who are stuck, those with the latest try first.
	Stuck []Stuck `json:"stuck"`
	// Assignments lists what counts, the earliest due time first. If there are none, all labs count that any student
	// has opened.
	Assignments []class.Assignment `json:"assignments"`
	// Dropped lists the students who have left the course. They are not in Students.
	Dropped []Row `json:"dropped,omitempty"`
}

// View returns a summary of the class. Students are sorted by name, labs are in the order of the course, and the
// hardest exercise comes first.
func (b *Board) View() View {
	v := View{Students: []Row{}, Labs: b.labs(), Hardest: b.hardest(), Submissions: b.submissions, Stuck: []Stuck{},
		Assignments: append([]class.Assignment{}, b.assigned...)}
	b.shared.update(b.course.Judged)
	total := b.total(v.Labs)
	people := b.people()
	tags := tagsOf(people)
	v.Tallies = b.tallies(v.Labs, people)
	for _, s := range people {
		row := b.row(s, v.Labs, total)
		row.Tag = tags[s.ID]
		for i := range row.Stuck {
			row.Stuck[i].Tag = row.Tag
		}

		if s.Dropped {
			v.Dropped = append(v.Dropped, row)
		} else {
			v.Students, v.Stuck = append(v.Students, row), append(v.Stuck, row.Stuck...)
		}
	}
	byLastTry(v.Stuck)
	sortStudents(v.Students)
	sortStudents(v.Dropped)
	return v
}

// Row returns the row of one student.
func (b *Board) Row(id string) (Row, bool) {
	s := b.person(id)
	if s == nil {
		return Row{}, false
	}
	b.shared.update(b.course.Judged)
	labs := b.labs()
	return b.row(s, labs, b.total(labs)), true
}

// total returns the points that every student can earn.
func (b *Board) total(opened []string) (sum int) {
	_, worth := b.columns(opened)
	for _, points := range worth {
		sum += points
	}
	return sum
}

func (b *Board) row(s *student, labs []string, total int) Row {
	row := Row{ID: s.ID, Name: s.Name, Family: s.Family, Number: s.Number, Email: s.Email, Group: s.Group, Joined: s.Joined, Submissions: len(s.seen),
		Accounts: s.Accounts, Worth: total, Labs: []Progress{}, Dropped: s.Dropped}
	excused := b.addDecisions(&row, s)
	if !s.last.IsZero() {
		last := s.last // the student's own value changes later
		row.Last = &last
	}
	progress := map[string]*Progress{}
	results := b.results(s)
	for lab, done := range results {
		p := &Progress{Lab: lab}
		progress[lab] = p
		for id, r := range done {
			if b.course.dropped(lab, id, r) {
				continue
			}
			m := b.mark(s, lab, id, r)
			p.add(m, b.isInProgress(lab, id))
			row.add(m)
			if stuck, is := b.stuck(s, lab, id, r); is {
				row.Stuck = append(row.Stuck, stuck)
			}
		}
	}
	for _, slug := range labs {
		p := progress[slug]
		if p == nil {
			continue
		}
		l, known := b.course.lab(slug)
		if known {
			p.Worth = b.worthOf(l) - excused[slug]
		}
		for _, e := range l.Exercises {
			if results[slug][e.ID] == nil && b.isInProgress(slug, e.ID) {
				p.Of++
			}
		}
		p.Points = cents(p.Points)
		p.ExtraPoints = cents(p.ExtraPoints)
		row.Labs = append(row.Labs, *p)
	}
	byLastTry(row.Stuck)
	return row
}

// addDecisions adds a student's merged records, uploads, excuses and extensions to a row, and returns the excused
// points by lab.
func (b *Board) addDecisions(row *Row, s *student) map[string]int {
	row.UnusableUpload = len(b.unusableUploads(s)) > 0
	for _, id := range s.Records()[1:] {
		other, _ := b.Student(id)
		row.Merged = append(row.Merged, Duplicate{id, other.Name})
	}
	for _, a := range b.assigned {
		if a.Excuses(s.Student) {
			row.Excused = append(row.Excused, a.Name)
		} else if a.DueFor(s.Student).After(a.Due) {
			row.Extended = append(row.Extended, a.Name)
		}
	}
	excused := map[string]int{}
	for _, p := range b.parts(s, row.Excused, nil) {
		excused[p.Lab] = p.Worth
		row.Worth -= p.Worth
	}
	return excused
}

// add adds a mark to the student's totals.
func (row *Row) add(m Mark) {
	if m.Passed != nil {
		row.Passed++
	}
	if m.doubtful() {
		row.Doubtful++
	}
	if m.Late {
		row.Late++
	}
	switch {
	case m.Counts:
		row.Points = cents(row.Points + m.Points)
	case m.doubtful():
		row.DoubtfulPoints = cents(row.DoubtfulPoints + m.Points)
	default:
		row.ExtraPoints = cents(row.ExtraPoints + m.Points)
	}
}

// add adds a mark to the progress in its lab.
func (p *Progress) add(m Mark, inProgress bool) {
	if inProgress {
		p.Of++
	}
	p.Worth += m.Worth
	p.Attempts += m.Attempts
	if m.Passed != nil && inProgress {
		p.Passed++
	}
	if m.Counts {
		p.Points += m.Points
	} else if !m.doubtful() {
		p.ExtraPoints += m.Points
	}
}
