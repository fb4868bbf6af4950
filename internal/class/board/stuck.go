package board

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// Stuck is an exercise that a student has tried several times without passing it.
type Stuck struct {
	Student  string `json:"student"` // the ID
	Name     string `json:"name"`
	Tag      string `json:"tag,omitempty"` // as in Row
	Lab      string `json:"lab"`
	Exercise string `json:"exercise"`
	// Tries is the number of failed tries. Since and Last are when the server learned of the first and the latest one.
	Tries int       `json:"tries"`
	Since time.Time `json:"since"`
	Last  time.Time `json:"last"`
}

// Label is like that of a Row.
func (s Stuck) Label() string { return Labelled(s.Name, s.Tag) }

// stuckTries is the number of failed tries after which a student is stuck.
const stuckTries = 3

// stuck returns whether a student is stuck in an exercise. That ends when the student passes or reveals the answer, or
// when the instructor sets the grade or excuses the student.
func (b *Board) stuck(s *student, lab, id string, r *result) (Stuck, bool) {
	hasEnded := r.finished.exists() || !r.revealed.IsZero()
	if hasEnded || r.failed.top() < stuckTries {
		return Stuck{}, false
	}

	_, known := b.course.exercise(lab, id)
	_, isSet := b.setMark(s, exerciseID{lab, id})
	a, _ := b.assigned.find(lab, id)
	if !known || isSet || a.Excuses(s.Student) {
		return Stuck{}, false
	}
	return Stuck{
		Student: s.ID, Name: s.Name, Lab: lab, Exercise: id,
		Tries: int(r.failed.top()), Since: r.failed[0].at, Last: r.failed[len(r.failed)-1].at,
	}, true
}

// byLastTry sorts the latest try first.
func byLastTry(list []Stuck) {
	slices.SortFunc(list, func(x, y Stuck) int {
		return cmp.Or(y.Last.Compare(x.Last), strings.Compare(x.Name, y.Name), strings.Compare(x.Student, y.Student),
			strings.Compare(x.Lab, y.Lab), strings.Compare(x.Exercise, y.Exercise))
	})
}
