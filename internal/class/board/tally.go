package board

import (
	"slices"
)

// Tally is the progress of the whole class in a lab. The instructor's page and the projector both show it.
type Tally struct {
	Count
	// Extra is set if the lab is not assigned, although others are.
	Extra     bool    `json:"extra,omitempty"`
	Exercises []Count `json:"exercises"`
}

// Count is how often a lab's exercises, or one of them, were passed, and how often they can be. Students who are
// excused from an exercise are in neither number.
type Count struct {
	Name   string `json:"name"`
	Passed int    `json:"passed"`
	Of     int    `json:"of"`
}

func (b *Board) tallies(labs []string, people []*student) []Tally {
	people = without(people, func(s *student) bool { return s.Dropped })
	results := make([]map[string]map[string]*result, len(people))
	for i, s := range people {
		results[i] = b.results(s)
	}

	list := []Tally{}
	for _, lab := range labs {
		t := Tally{Name: lab, Exercises: []Count{}}
		t.Extra = len(b.assigned) > 0 && !slices.Contains(b.labsAssigned, lab)
		for _, id := range without(b.exercises(lab), func(id string) bool { return !b.isInProgress(lab, id) }) {
			a, _ := b.assigned.find(lab, id)
			one := Count{Name: id}
			for i, s := range people {
				if !a.Excuses(s.Student) {
					one.add(results[i][lab][id])
					t.add(results[i][lab][id])
				}
			}
			t.Exercises = append(t.Exercises, one)
		}
		list = append(list, t)
	}
	return list
}

// add adds a student's result, which is nil if the student has not tried the exercise.
func (c *Count) add(r *result) {
	c.Of++
	if r != nil && r.state.Passed != nil {
		c.Passed++
	}
}

// isInProgress reports whether an exercise is among those that the progress in its lab counts. If only a part of a lab
// is assigned, a student who has passed that part has finished. Optional exercises count only if there are no others.
func (b *Board) isInProgress(lab, id string) bool {
	if b.counts(lab, id) {
		return true
	}

	l, _ := b.course.lab(lab)
	e, known := b.course.exercise(lab, id)
	if !known || b.worthOf(l) > 0 {
		return false
	}
	return !e.Optional || !slices.ContainsFunc(l.Exercises, func(other Exercise) bool { return !other.Optional })
}

// Passed returns how many exercises the students have passed, including those that do not count.
func (v View) Passed() (sum int) {
	for _, row := range v.Students {
		sum += row.Passed
	}
	return sum
}
