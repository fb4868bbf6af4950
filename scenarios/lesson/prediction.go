package lesson

import (
	"strconv"

	"github.com/ddsctl/ddsctl/labs/code/answer"
	"github.com/ddsctl/ddsctl/labs/code/format"
)

// Predicted returns the number that a line stands for, in the unit of the question. It returns false if the exercise does
// not ask for a number, or if the line is not one.
func Predicted(ex format.Exercise, line string) (float64, bool) {
	if ex.Predict == nil || ex.Predict.Number == nil {
		return 0, false
	}
	text, err := answer.Read(ex, line)
	if err != nil {
		return 0, false
	}
	number, err := strconv.ParseFloat(text, 64)
	return number, err == nil
}
