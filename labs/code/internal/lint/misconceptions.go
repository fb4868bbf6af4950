package lint

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/internal/answerfile"
)

// misconceptions reports the wrong answers that have no sentence. Outside the catalogue, it only warns, and only of
// questions that have some, because misconceptions are optional.
func (l *linter) misconceptions(answers answerfile.File) {
	ours := l.folder.OfCatalogue
	for i, e := range l.lab.Exercises {
		at := fmt.Sprintf("exercises[%d]", i)
		if !e.Misconceptions.IsZero() && !e.Misconceptions.Sealed() {
			l.at(diag.Warning, at+".misconceptions",
				"the misconceptions are in plain text; move them to an answers file, "+
					"or hide them with `ddsctl lab seal`")
		}
		sentences, _ := e.Misconceptions.Sentences(e.ID) // format has checked them
		missing := slices.DeleteFunc(e.WrongAnswers(), func(key string) bool {
			return sentences[key] != "" || isImpossible(e, key, answers.ByID[e.ID].Model)
		})
		if len(missing) == 0 || !ours && len(sentences) == 0 {
			continue
		}
		const text = "exercise %s has no sentence for a wrong answer: add %s below its misconceptions"
		problem := l.lab.Problem(at, text, e.ID, strings.Join(missing, ", "))
		if _, there := answers.ByID[e.ID]; there {
			problem = answers.Problem(e.ID, text, e.ID, strings.Join(missing, ", "))
		}
		if !ours {
			problem.Severity = diag.Warning
		}
		l.found = append(l.found, problem)
	}
}

// isImpossible reports whether no valid number is too low, or too high, because the right one is the limit itself.
func isImpossible(e format.Exercise, key string, model *answerfile.ModelSolution) bool {
	n := e.Predict.Number
	if n == nil || model == nil {
		return false
	}
	digits, _, _ := strings.Cut(strings.TrimSuffix(model.Number, "%"), " ")
	right, err := strconv.ParseFloat(digits, 64)
	limit := n.Min
	if key == format.TooHigh {
		limit = n.Max
	}
	return err == nil && limit != nil && *limit == right
}
