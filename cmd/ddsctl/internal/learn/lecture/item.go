package lecture

import (
	"slices"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/lecture/poll"
	"github.com/ddsctl/ddsctl/internal/judge/moment"
	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// phase is how far an item has come.
type phase int

const (
	introduced phase = iota
	voting
	counted   // the vote is closed, and the room's answers are shown
	solved    // the solution of a task is shown
	undecided // the lab has given no result
	resolved
)

// item is a text, a question, a task or a demonstration, with what has happened to it in the lecture.
type item struct {
	lesson.Step
	question *poll.Question // nil unless the room votes
	known    *poll.Result   // the author's answer to it, or nil
	solution labs.ModelSolution
	demo     *lesson.Step // what the lab plays for it, or nil
	scene    moment.Step  // of the demo

	phase   phase
	round   int
	outcome outcome
}

// itemsOf returns the items of a lesson. As in the lesson, the step after a question with choices demonstrates it.
func itemsOf(lab *labs.Lab, steps []lesson.Step) (items []*item, err error) {
	solutions, err := lab.ModelSolutions()
	scenes := moment.StepsOf(lab.Format)
	for _, s := range steps {
		it, name, runs := &item{Step: s}, s.Title, s.Declared != nil || len(s.Commands) > 0
		if ex := s.Exercise; ex != nil {
			it.Text, it.solution, name = ex.Text, solutions[ex.ID], ex.ID
			runs = it.solution.Acts()
			if ex.Predict != nil {
				it.question, runs = poll.New(*ex), ex.Predict.Number != nil
				it.known, _ = it.question.Known() // without one, only the lab can answer
			}
		}
		if last := len(items) - 1; last >= 0 && items[last].isShownBy(s) {
			it = items[last]
		} else {
			items = append(items, it)
		}
		if runs {
			it.demo, it.scene = &s, moment.Step{Name: name}
		}
		if i := slices.IndexFunc(scenes, func(s moment.Step) bool { return s.Name == name }); i >= 0 {
			it.scene = scenes[i]
		}
	}
	return items, err
}

func (it *item) isShownBy(s lesson.Step) bool {
	return it.question != nil && it.demo == nil && s.Declared != nil && s.Declared.Show != ""
}

func (it *item) isTask() bool { return it.Exercise != nil && it.question == nil }

// explanation returns the author's explanation of an exercise, or "".
func (it *item) explanation() string {
	if it.Exercise == nil {
		return ""
	}
	text, _ := it.Exercise.Explanation.Open(it.Exercise.ID) // it was checked when the lab was read
	return text
}
