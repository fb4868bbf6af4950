package moment

import (
	"cmp"

	"github.com/ddsctl/ddsctl/labs/format"
)

// Question is what a result card needs to know about a numeric question. The fields are those of format.LessonStep,
// format.Number and format.Measure.
type Question struct {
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
		Quantity: cmp.Or(declared.Quantity, ex.Title), Conclusion: declared.Conclusion,
		Baseline: declared.Baseline, Given: declared.Given,
		Unit: n.Unit, Value: n.Measure.Value, Scale: n.Measure.Scale,
	}
}
