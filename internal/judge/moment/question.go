package moment

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/judge/answered"
	"github.com/ddsctl/ddsctl/labs/format"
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
var sentenceWithQuestionMark = regexp.MustCompile(`(?s)^(?:.*(?:[.?!]\s|\n\n))?(.+?\?)`)

// Asked returns the question of an exercise as a card shows it, or "" if its text has none.
func Asked(ex format.Exercise, declared format.LessonStep) string {
	text := declared.Question
	if found := sentenceWithQuestionMark.FindStringSubmatch(ex.Text); text == "" && found != nil {
		text = strings.ReplaceAll(found[1], "*", "")
	}
	return strings.Join(strings.Fields(strings.ReplaceAll(text, "`", "")), " ")
}

// DecidedBy returns the question that an experiment answers, as a card shows it, or "".
func DecidedBy(lab *format.Lab, e format.Experiment) string {
	for _, ex := range lab.Exercises {
		if source := answered.By(lab, ex.ID); source.Kind == answered.Experiment && source.Name == e.Name {
			asks := func(s format.LessonStep) bool { return s.Exercise == ex.ID }
			return Asked(ex, lab.Lesson[slices.IndexFunc(lab.Lesson, asks)])
		}
	}
	return ""
}
