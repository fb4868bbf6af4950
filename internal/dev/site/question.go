package main

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/labs/code/answer"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// question is the question that a scene answers. Its texts are in Markdown.
type question struct {
	Text, Explanation string
	// Replies has a remark for each wrong answer: for the key of a choice, or for low and high.
	Replies map[string]string
	Choices []choice
	Number  *number // nil if there are choices
}

// Highlighted returns the text with its last sentence, which asks, in bold.
func (q question) Highlighted() string {
	premise := ""
	if end := strings.LastIndex(q.Text, ". "); end >= 0 {
		premise = q.Text[:end+len(". ")]
	}
	return premise + "**" + q.Text[len(premise):] + "**"
}

type choice struct {
	format.Choice
	Right bool
}

// number is what the recorded run has measured.
type number struct {
	Unit, Measured string
	answer.Span                // of the answers that count
	Accurate       answer.Span // those of them that are right, and not only close
}

// questionOf returns an exercise in the words of a script.
func questionOf(s script, ex format.Exercise, r recording.Recording) (question, error) {
	explanation, explanationErr := ex.Explanation.Open(ex.ID)
	replies, err := ex.Misconceptions.Sentences(ex.ID)
	if err := cmp.Or(explanationErr, err); err != nil {
		return question{}, err
	}
	q := question{Text: s.Ask, Explanation: cmp.Or(s.Explanation, explanation), Replies: map[string]string{}}
	for mistake, reply := range replies {
		if !slices.Contains(s.Omit, mistake) {
			q.Replies[mistake] = cmp.Or(s.Replies[mistake], reply)
		}
	}
	if ex.Predict.Number != nil {
		q.Number, err = measuredIn(r, ex)
		return q, err
	}
	for _, c := range answer.Shuffled(ex) {
		if !slices.Contains(s.Omit, c.Key) {
			c.Text = cmp.Or(s.Choices[c.Key], c.Text)
			q.Choices = append(q.Choices, choice{c, ex.Predict.Answer.Is(ex.ID, c.Key)})
		}
	}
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
	m, err := exercise.MeasurementOf(ex, r.Notes[at].Attempt.Evidence)
	if err != nil {
		return nil, fmt.Errorf("read the recorded result of %s: %w", ex.ID, err)
	}
	unit := ex.Predict.Number.Unit
	measured := strings.TrimSpace(answer.Shown(m.Value) + " " + unit)
	return &number{Unit: unit, Measured: measured, Span: m.Right, Accurate: m.Accurate}, nil
}
