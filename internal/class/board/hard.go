package board

import (
	"cmp"
	"slices"
	"strings"
)

// Hard is an exercise with the results of the class.
type Hard struct {
	Lab      string  `json:"lab"`
	Exercise string  `json:"exercise"`
	Tried    int     `json:"tried"`  // number of students
	Passed   int     `json:"passed"` // number of students
	Attempts float64 `json:"attempts_mean"`
	Hints    float64 `json:"hints_mean"`
	Revealed int     `json:"revealed"` // number of students
	// Share is the fraction of students who passed, out of those who tried. FirstTry is the number of students who
	// passed with their first try, and Stuck the number of those who are stuck.
	Share    float64 `json:"passed_share"`
	FirstTry int     `json:"passed_first_try"`
	Stuck    int     `json:"stuck"`
	// Score is how easy the exercise was, from 0 to 1. A student who passed with the first try counts as 1, one who
	// passed later as one half, and one who has not passed as 0. With few students, the mean is pulled towards one half
	// (Laplace's rule).
	Score float64 `json:"score"`
}

type exerciseID struct{ lab, id string }

func (b *Board) hardest() []Hard {
	sums := map[exerciseID]*Hard{}
	for _, s := range b.people() {
		if s.Dropped {
			continue
		}
		for lab, done := range b.results(s) {
			for id, r := range done {
				if _, known := b.course.exercise(lab, id); !known || r.state.Attempts == 0 && r.state.Revealed == nil {
					continue
				}
				h := sums[exerciseID{lab, id}]
				if h == nil {
					h = &Hard{Lab: lab, Exercise: id}
					sums[exerciseID{lab, id}] = h
				}
				h.add(r)
				if _, is := b.stuck(s, lab, id, r); is {
					h.Stuck++
				}
			}
		}
	}
	list := []Hard{}
	for _, h := range sums {
		tried := float64(h.Tried)
		h.Attempts, h.Hints, h.Share = cents(h.Attempts/tried), cents(h.Hints/tried), cents(float64(h.Passed)/tried)
		h.Score = cents((float64(h.Passed+h.FirstTry)/2 + 1) / (tried + 2))
		list = append(list, *h)
	}
	slices.SortFunc(list, func(x, y Hard) int {
		return cmp.Or(cmp.Compare(x.Score, y.Score), cmp.Compare(y.Attempts, x.Attempts), cmp.Compare(y.Tried, x.Tried),
			strings.Compare(x.Lab, y.Lab), strings.Compare(x.Exercise, y.Exercise))
	})
	return list
}

// Difficult reports whether at most half of those who tried an exercise passed it at once.
func (h Hard) Difficult() bool { return 2*h.FirstTry <= h.Tried }

// add adds the result of one student.
func (h *Hard) add(r *result) {
	h.Tried++
	h.Attempts += float64(r.state.Attempts)
	h.Hints += float64(r.state.Hints)
	if r.state.Revealed != nil {
		h.Revealed++
	}
	if r.finished.exists() {
		h.Passed++
		if r.finished.Attempts <= 1 && r.finished.Revealed == nil && r.failed.until(r.finished.received) == 0 {
			h.FirstTry++
		}
	}
}
