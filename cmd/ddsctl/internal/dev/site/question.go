package main

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// question is the question that a scene answers. Its texts are in Markdown.
type question struct {
	Text, Explanation string
	// Misconceptions has a remark for each wrong answer: for the key of a choice, or for low and high.
	Misconceptions map[string]string
	Choices        []choice
	Number         *number // nil if there are choices
}

type choice struct {
	format.Choice
	Right bool
}

// number is what the recorded run has measured.
type number struct {
	Unit, Measured string
	Low, High      float64 // of the answers that are right
}

// mainQuestion returns the exercise that a lab's main moment answers: that of its step, or else a question with
// choices just before it.
func mainQuestion(lab *format.Lab) (format.Exercise, error) {
	step := slices.IndexFunc(lab.Lesson, func(s format.LessonStep) bool { return s.Moment != nil && s.Moment.Main })
	for at := step; at >= max(step-1, 0); at-- {
		for _, ex := range lab.Exercises {
			if ex.ID == lab.Lesson[at].Exercise && ex.Predict != nil && (at == step || ex.Predict.Number == nil) {
				return ex, nil
			}
		}
	}
	return format.Exercise{}, errors.New("its main moment answers no question: " +
		"move `main: true` to a question about a number, or to the step after a question with choices")
}

// questionOf returns the question of a lab's main moment.
func questionOf(lab *format.Lab, r recording.Recording) (question, error) {
	ex, err := mainQuestion(lab)
	if err != nil {
		return question{}, err
	}
	explanation, explanationErr := ex.Explanation.Open(ex.ID)
	misconceptions, err := ex.Misconceptions.Sentences(ex.ID)
	if err := cmp.Or(explanationErr, err); err != nil {
		return question{}, err
	}
	q := question{Text: ex.Text, Explanation: explanation, Misconceptions: misconceptions}
	if ex.Predict.Number != nil {
		q.Number, err = measuredIn(r, ex)
		return q, err
	}
	for _, c := range ex.Predict.Choices {
		q.Choices = append(q.Choices, choice{c, ex.Predict.Answer.Is(ex.ID, c.Key)})
	}
	// Authors like to put the right answer second.
	slices.SortFunc(q.Choices, func(a, b choice) int { return cmp.Compare(a.Text, b.Text) })
	return q, nil
}

// measuredIn returns the value and the range that a recording gives for a question about a number.
func measuredIn(r recording.Recording, ex format.Exercise) (*number, error) {
	at := slices.IndexFunc(r.Notes, func(n recording.Note) bool {
		return n.Step == ex.ID && n.Attempt != nil && n.Attempt.Evidence.Seed == ""
	})
	if at < 0 {
		return nil, fmt.Errorf("its recording has no measurement for %s", ex.ID)
	}
	graded := exercise.Grade(ex, r.Notes[at].Attempt.Evidence).Checks[0]
	from, to, _ := strings.Cut(graded.Expected, " to ")
	low, hasLow := lesson.Predicted(ex, from)
	high, hasHigh := lesson.Predicted(ex, to)
	if !hasLow || !hasHigh {
		return nil, fmt.Errorf("%s: the recorded range %q cannot be read", ex.ID, graded.Expected)
	}
	return &number{Unit: ex.Predict.Number.Unit, Measured: graded.Measured, Low: low, High: high}, nil
}
