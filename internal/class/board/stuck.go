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
	Lab      string `json:"lab"`
	Exercise string `json:"exercise"`
	// Tries is the number of failed tries. Since and Last are when the server learned of the first and the latest one.
	Tries int       `json:"tries"`
	Since time.Time `json:"since"`
	Last  time.Time `json:"last"`
}

// A student is stuck after this many failed tries. A task must also have failed for some time, because `exercise watch`
// checks it every few seconds while the student works on it.
const (
	stuckTries = 3
	stuckTask  = 5 * time.Minute
)

// stuck returns whether a student is stuck in an exercise.
func (b *Board) stuck(s *student, lab, id string, r *result) (Stuck, bool) {
	x, known := b.course.exercise(lab, id)
	if !known || r.finished.exists() || !r.revealed.IsZero() || r.failed.top() < stuckTries {
		return Stuck{}, false
	}
	out := Stuck{Student: s.ID, Name: s.Name, Lab: lab, Exercise: id, Tries: int(r.failed.top()), Since: r.failed[0].at, Last: r.failed[len(r.failed)-1].at}
	return out, x.Kind != Task || out.Last.Sub(out.Since) >= stuckTask
}

// byLastTry sorts the latest try first.
func byLastTry(list []Stuck) {
	slices.SortFunc(list, func(x, y Stuck) int {
		return cmp.Or(y.Last.Compare(x.Last), strings.Compare(x.Name, y.Name), strings.Compare(x.Student, y.Student),
			strings.Compare(x.Lab, y.Lab), strings.Compare(x.Exercise, y.Exercise))
	})
}
