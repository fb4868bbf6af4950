// Package board summarizes submissions: the progress of each student, and the hardest exercises. It is a pure fold:
// neither the order of submissions nor duplicates change the result.
package board

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/standing"
)

// Course lists the labs and their exercises.
type Course struct {
	// Labs are in display order. Marks of other labs are doubtful, unless Labs is empty.
	Labs []Lab
	// Judged returns the judgement on a piece of evidence, and false if it has not been judged yet. If Judged is nil,
	// evidence is never judged.
	Judged func(lab, exercise, digest string) (class.Judgement, bool)
	// HintCost returns the points that a number of hints cost. If it is nil, hints are free.
	HintCost func(lab, exercise string, hints int) int
	// Right reports whether a key is the right choice in the form of a question that a seed gives. Regrading needs it.
	Right func(lab, exercise, seed, key string) bool
	// Choice returns the text of the choice with a key in that form, or "" if there is none.
	Choice func(lab, exercise, seed, key string) string
	// ReleasedWorths is like exercise.ReleasedWorths. It may be nil.
	ReleasedWorths func(lab, exercise string) map[string]int

	positions map[string]int // in Labs, by slug; only the course of a Board has them
}

// Lab is one lab of the course.
type Lab struct {
	Slug      string
	Exercises []Exercise
	// Load, unless it is nil, returns the exercises in place of that field. It is called often, but only for labs that
	// the class uses.
	Load func() []Exercise
	// Versions is the history of a lab that the lecturer has added or replaced, the oldest first. Marks keep the version
	// that they were earned with.
	Versions []Version
	// Unlabelled is set for incidents, whose evidence may not name its version.
	Unlabelled bool
}

// Exercise is one exercise of the course.
type Exercise struct {
	ID    string
	Worth int
	// Kind decides which rules apply to the exercise.
	Kind Kind
	// Varies is set if students get different forms of the exercise in a personal assignment.
	Varies bool
	// Optional is set if not every machine can run the exercise. Its points are extra points.
	Optional bool

	hasControl bool // the author has given the right number
}

// Kind is the kind of an exercise.
type Kind int

// The kinds of exercises. A task can be checked as often as necessary, and wrong answers to questions cost points.
const (
	Task   Kind = iota
	Choice      // a question with choices, whose evidence always fits into a submission
	Number      // a question whose answer is compared with a measurement
)

func (c Course) lab(slug string) (Lab, bool) {
	i, isIndexed := c.positions[slug]
	if !isIndexed {
		i = slices.IndexFunc(c.Labs, func(l Lab) bool { return l.Slug == slug })
	}
	if i < 0 {
		return Lab{}, false
	}
	l := c.Labs[i]
	if l.Load != nil {
		l.Exercises = l.Load()
	}
	return l, true
}

// exercise returns an exercise. known is false if the course does not have it.
func (c Course) exercise(lab, id string) (e Exercise, known bool) {
	l, _ := c.lab(lab)
	for _, e := range l.Exercises {
		if e.ID == id {
			return e, true
		}
	}
	return Exercise{ID: id}, len(c.Labs) == 0
}

// Board is the state of a class. Create it with New; the zero value is not usable. It is not safe for concurrent use,
// except that several goroutines may read it at the same time.
type Board struct {
	course       Course
	made         time.Time
	students     map[string]*student
	roster       int // counts the changes to the list of students
	submissions  int
	assigned     assigned
	labsAssigned []string // in the order of the course
	shared       sharing
	accepted     map[place]time.Time // marks that the instructor has accepted, and when
	lastImport   time.Time           // when an import last stored work, or corrected its time
	opened       map[string]bool     // labs that count as opened, whatever the students have submitted
	regrades     map[exerciseID]class.Regrade
	forAll       []standing.Mark
	whole        *Board // of the class, if this is the board of one student
}

type student struct {
	class.Student
	there bool // joined and not removed
	last  time.Time
	// clock is the time of the earliest submission by the student's own clock.
	clock time.Time
	seen  map[string]bool // keys of submissions
	labs  map[string]map[string]*result
	// digests contains those of all evidence that was announced, for Size.
	digests  map[string]bool
	set      map[exerciseID]class.SetMark
	comments map[exerciseID]string
}

// New returns the board of a class without students.
func New(course Course) *Board {
	course.positions = make(map[string]int, len(course.Labs))
	for i, l := range slices.Backward(course.Labs) {
		course.positions[l.Slug] = i
	}
	return &Board{
		course: course, students: map[string]*student{}, opened: map[string]bool{}, accepted: map[place]time.Time{},
	}
}

// Made sets when the class was created. What was passed before is doubtful.
func (b *Board) Made(at time.Time) { b.made = at }

func (b *Board) student(id string) *student {
	s := b.students[id]
	if s == nil {
		s = newStudent()
		b.students[id] = s
	}
	return s
}

func newStudent() *student {
	return &student{
		seen: map[string]bool{}, labs: map[string]map[string]*result{}, digests: map[string]bool{},
		set: map[exerciseID]class.SetMark{}, comments: map[exerciseID]string{},
	}
}

// result returns the student's result in an exercise, and creates it if there is none.
func (s *student) result(lab, id string) *result {
	if s.labs[lab] == nil {
		s.labs[lab] = map[string]*result{}
	}
	if s.labs[lab][id] == nil {
		s.labs[lab][id] = &result{}
	}
	return s.labs[lab][id]
}

// Join adds a student.
func (b *Board) Join(who class.Student) {
	s := b.student(who.ID)
	s.Student, s.there = who, true
	b.roster++
}

// Leave removes a student with all submissions.
func (b *Board) Leave(id string) {
	if s := b.students[id]; s != nil {
		b.submissions -= len(s.seen)
		delete(b.students, id)
		b.roster++
	}
}

// Submit adds a submission. Adding it again changes nothing.
func (b *Board) Submit(r class.Record) {
	s := b.student(r.Student)
	if s.seen[r.Key] {
		return
	}
	s.seen[r.Key] = true
	b.submissions++
	if r.Received.After(s.last) {
		s.last = r.Received
	}
	s.clock = earliest(s.clock, r.Time)
	for id := range r.Exercises {
		c := newClaim(r, id)
		c.LabVersion = b.course.versionOf(r.Lab, c.Exercise, r.Received)
		c.growth = b.course.growth(r.Lab, c.LabVersion, id, c.Worth)
		c.Points *= c.growth
		if x, known := b.course.exerciseIn(r.Lab, c.LabVersion, id); known && x.Worth > 0 {
			c.Worth = x.Worth
		}
		c.Points = min(c.Points, float64(c.Worth))
		s.result(r.Lab, id).add(c)
		if digest := r.Attempts[id]; digest != "" {
			s.result(r.Lab, id).addFailed(failedAttempt{Attempt{Evidence: digest, Received: c.received}, r.Received})
		}
		if c.file != nil {
			b.lastImport = latest(b.lastImport, c.file.Since)
		}
		for _, digest := range []string{c.Evidence, c.Part} {
			if digest != "" {
				s.digests[digest] = true
			}
		}
		if piece := c.piece(); piece.digest != "" {
			b.shared.add(proof{place{r.Student, r.Lab, id}, piece}, ownerOf(r))
		}
	}
}

// Student returns a student who has joined.
func (b *Board) Student(id string) (class.Student, bool) {
	if s := b.students[id]; s != nil && s.there {
		return s.Student, true
	}
	return class.Student{}, false
}

// Open makes labs count as if a student had opened them.
func (b *Board) Open(labs ...string) {
	for _, slug := range labs {
		b.opened[slug] = true
	}
}

// Within gives the board of a single student what only the board of the whole class knows: which labs are opened, and
// who has submitted the same measurements. From then on, reading b also reads whole.
func (b *Board) Within(whole *Board) {
	b.Open(whole.Opened()...)
	whole.shared.update(whole.course.Judged)
	b.whole = whole
}

// Opened returns the labs that count as opened, in the order of the course.
func (b *Board) Opened() []string { return b.labs() }

// labs returns the labs of the course that students have worked on, in the course's order.
func (b *Board) labs() []string {
	found := maps.Clone(b.opened)
	for _, s := range b.students {
		if s.there {
			for slug := range s.labs {
				found[slug] = true
			}
			for x := range b.setFor(s) {
				found[x.lab] = true
			}
		}
	}
	if len(b.course.Labs) == 0 {
		return slices.AppendSeq([]string{}, slices.Values(slices.Sorted(maps.Keys(found))))
	}
	list := []string{}
	for _, l := range b.course.Labs {
		if found[l.Slug] {
			list = append(list, l.Slug)
		}
	}
	return list
}

func cents(v float64) float64 { return math.Round(v*100) / 100 }

// Size is the amount of data that a student has submitted.
type Size struct {
	Submissions, Exercises, Evidence, Answers int
}

// Size returns the amount of data that a student has submitted, or zero for an unknown student.
func (b *Board) Size(id string) Size {
	s := b.students[id]
	if s == nil {
		return Size{}
	}
	size := Size{Submissions: len(s.seen), Evidence: len(s.digests)}
	for _, done := range s.labs {
		size.Exercises += len(done)
		for _, r := range done {
			size.Answers += len(r.answers)
		}
	}
	return size
}

// byDue sorts assignments: the earliest due time first, and those without one last.
func byDue(x, y class.Assignment) int {
	if x.Due.IsZero() != y.Due.IsZero() {
		return cmp.Compare(y.Due.Unix(), x.Due.Unix()) // the zero time is long ago
	}
	return cmp.Or(x.Due.Compare(y.Due), cmp.Compare(x.Name, y.Name))
}

// exercises returns the IDs of a lab's exercises in the order of the course.
func (b *Board) exercises(lab string) []string {
	l, _ := b.course.lab(lab)
	var list []string
	for _, e := range l.Exercises {
		list = append(list, e.ID)
	}
	return list
}

// ordered returns the keys of a map: first those in the given order, then the others by name.
func ordered[T any](first []string, all map[string]T) []string {
	names := slices.Sorted(maps.Keys(all))
	place := func(name string) int {
		if i := slices.Index(first, name); i >= 0 {
			return i
		}
		return len(first)
	}
	slices.SortStableFunc(names, func(x, y string) int { return place(x) - place(y) })
	return names
}
