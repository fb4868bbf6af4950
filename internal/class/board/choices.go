package board

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class"
)

// chosen returns the text that the key of an answer has in a version of a question, or "" if it is not known.
func (x versioned) chosen(lab string, a answer) string {
	if x.choice == nil {
		return ""
	}
	return x.choice(lab, x.ID, a.Seed, a.Key)
}

// misreads reports whether the key of an answer means another choice in x than in the question that was asked.
func (c Course) misreads(lab string, x versioned, a answer) bool {
	then, _ := c.exerciseIn(lab, a.LabVersion, x.ID)
	meant := then.chosen(lab, a)
	return meant != "" && meant != x.chosen(lab, a)
}

// CheckRegrade returns an error if the choices of a question have changed so that a stored answer would be read as
// another choice than the student meant.
func (b *Board) CheckRegrade(questions []class.Regrade) error {
	people := b.people()
	slices.SortFunc(people, func(x, y *student) int { return strings.Compare(x.Name, y.Name) })
	for _, q := range questions {
		now, _ := b.course.exerciseIn(q.Lab, q.LabVersion, q.Exercise)
		for _, s := range people {
			r := s.labs[q.Lab][q.Exercise]
			if r == nil {
				continue
			}
			for _, a := range b.answersOf(place{s.ID, q.Lab, q.Exercise}, r) {
				if b.course.misreads(q.Lab, now, a) {
					return b.course.otherChoices(q, s.Name, a, now)
				}
			}
		}
	}
	return nil
}

func (c Course) otherChoices(q class.Regrade, name string, a answer, now versioned) error {
	then, _ := c.exerciseIn(q.Lab, a.LabVersion, q.Exercise)
	change := "which is no choice now"
	if text := now.chosen(q.Lab, a); text != "" {
		change = fmt.Sprintf("which would now be read as %.80q", text)
	}
	return fmt.Errorf("the choices of %s/%s have changed: %s answered %s, %.80q, %s; nothing was changed\n"+
		"restore the choices as they were and correct only the answer, or set points with `ddsctl class mark`",
		q.Lab, q.Exercise, name, a.Key, then.chosen(q.Lab, a), change)
}

// WrongChoices returns the wrong answers that a student has given to a question, the first one first. Each is a
// number or the text of a choice, because keys differ between students in a personal assignment.
func (b *Board) WrongChoices(id, lab, exercise string) (texts []string) {
	s := b.person(id)
	if s == nil || s.labs[lab][exercise] == nil {
		return nil
	}
	by, isRegraded := b.regrades[exerciseID{lab, exercise}]
	for _, a := range b.answersOf(place{s.ID, lab, exercise}, s.labs[lab][exercise]) {
		if isRegraded {
			a.Right = b.course.gradedBy(by, a).isRight(lab, a)
		}
		then, _ := b.course.exerciseIn(lab, a.LabVersion, exercise)
		if text := cmp.Or(then.chosen(lab, a), a.Key); !a.Right && !slices.Contains(texts, text) {
			texts = append(texts, text)
		}
	}
	return texts
}

func (x versioned) isRight(lab string, a answer) bool {
	if x.Kind == Number && a.Right { // its measurement has decided
		return true
	}
	return x.right != nil && x.right(lab, x.ID, a.Seed, a.Key)
}
