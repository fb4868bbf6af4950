package moment

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/lesson/answeredby"
)

// Question is what a result card needs to know about a numeric question. The fields are those of format.LessonStep,
// format.Number and format.Measure.
type Question struct {
	Text       string   `json:"text,omitempty"` // its short form
	Quantity   string   `json:"quantity"`
	Baseline   string   `json:"baseline,omitempty"`
	Given      *float64 `json:"given,omitempty"`
	Conclusion string   `json:"conclusion,omitempty"`
	Unit       string   `json:"unit,omitempty"`
	Value      string   `json:"value,omitempty"`
	Scale      float64  `json:"scale,omitempty"`
}

// QuestionOf returns the question of an exercise, or nil if that does not ask for a number.
func QuestionOf(ex format.Exercise, declared format.LessonStep) *Question {
	if ex.Predict == nil || ex.Predict.Number == nil {
		return nil
	}
	n := ex.Predict.Number
	return &Question{
		Text:     Asked(ex, declared),
		Quantity: cmp.Or(declared.Quantity, ex.Title), Conclusion: declared.Conclusion,
		Baseline: declared.Baseline, Given: declared.Given,
		Unit: n.Unit, Value: n.Measure.Value, Scale: n.Measure.Scale,
	}
}

// sentenceWithQuestionMark matches from the end of the previous sentence or paragraph.
var sentenceWithQuestionMark = lazyre.New(`(?s)^(?:.*(?:[.?!]\s|\n\n))?(.+?\?)`)

// Asked returns the question of an exercise as a card shows it, or "" if its text has none.
func Asked(ex format.Exercise, declared format.LessonStep) string {
	text := declared.Question
	if found := sentenceWithQuestionMark.FindStringSubmatch(ex.Text); text == "" && found != nil {
		text = strings.ReplaceAll(found[1], "*", "")
	}
	return strings.Join(strings.Fields(strings.ReplaceAll(text, "`", "")), " ")
}

// TableCard returns the card of a comparison, or nil if that has no trials. Above the table stands the question that
// the named step answers. Without a step, it is the question that the experiment itself answers, and the reasons of
// the designs are the conclusion.
func TableCard(lab *format.Lab, step string, c experiment.Comparison) *card.Card {
	if step == "" {
		c.Conclusion = reasonsOf(c.Recorded.Experiment)
	}
	table := c.Card(time.Now())
	if table == nil {
		return nil
	}

	if step == "" {
		table.Question = answeredAt(lab, c.Recorded.Experiment.Name, answeredby.Experiment)
	} else {
		table.Question = answeredAt(lab, step, answeredby.Show, answeredby.Exercise)
	}
	return table
}

// reasonsOf returns the sentences that explain why each design of an experiment helps or does not.
func reasonsOf(e format.Experiment) string {
	var reasons []string
	for _, d := range e.Designs {
		if d.Why != "" {
			reasons = append(reasons, d.Why)
		}
	}
	return strings.Join(reasons, " ")
}

// answeredAt returns the last question that a step or an experiment answers, as a card shows it, or "".
func answeredAt(lab *format.Lab, name string, kinds ...answeredby.Kind) (question string) {
	for _, declared := range lab.Lesson {
		at := slices.IndexFunc(lab.Exercises, func(ex format.Exercise) bool { return ex.ID == declared.Exercise })
		if at < 0 {
			continue
		}
		if source := answeredby.By(lab, declared.Exercise); source.Name == name && slices.Contains(kinds, source.Kind) {
			question = Asked(lab.Exercises[at], declared)
		}
	}
	return question
}
