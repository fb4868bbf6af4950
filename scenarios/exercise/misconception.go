package exercise

import "github.com/ddsctl/ddsctl/labs/code/format"

// Misconception returns the author's sentence for the wrong answer that Grade has found, or "" if there is none.
func (r Result) Misconception(ex format.Exercise) string {
	if ex.Predict == nil || len(r.Checks) == 0 {
		return ""
	}
	sentences, _ := ex.Misconceptions.Sentences(ex.ID) // they were checked when the lab was read
	return sentences[r.Checks[0].mistake]
}
