package review

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/internal/learn/note"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// Prediction is a learner's first answer to a question.
type Prediction struct {
	// Exercise is the ID of the question.
	Exercise string `json:"exercise"`
	// Predicted and Actual are the text of a choice, or a number with its unit. Actual is "" if it is unknown.
	Predicted string `json:"predicted"`
	Actual    string `json:"actual,omitempty"`
	Right     bool   `json:"right"`

	title  string
	lesson string // what the question teaches
	isOpen bool   // the learner can still earn its points, so the answer stays secret
}

const watchedNote = "watched predictions"

// KeepWatched remembers the predictions of a recorded lesson, which are no part of the learner's progress. Those of a
// second viewing are ignored, because the learner has seen the results.
func KeepWatched(slug string, made []Prediction) {
	if len(made) == 0 || len(watched(slug)) > 0 {
		return
	}
	if text, err := json.Marshal(made); err == nil {
		note.Write(slug, watchedNote, text)
	}
}

func watched(slug string) (made []Prediction) {
	_ = json.Unmarshal(note.Read(slug, watchedNote), &made) // a note may be lost
	return made
}

// predictionsIn returns one prediction for each question that the learner has answered, live or in a recording. If they
// have done both, a wrong one counts.
func predictionsIn(store progress.Store, lab *labs.Lab) (all []Prediction, err error) {
	done, err := store.Load(lab.Slug)
	if err != nil || lab.Format == nil {
		return nil, err
	}

	recorded := watched(lab.Slug)
	for _, ex := range lab.Format.Exercises {
		p, isMade := firstAnswer(store, lab, ex, done.Of(ex.ID))
		at := slices.IndexFunc(recorded, func(p Prediction) bool { return p.Exercise == ex.ID })
		if at >= 0 && (!isMade || p.Right) {
			p, isMade = recorded[at], true
			p.lesson = lessonOf(lab.Format, ex)
		}

		if isMade {
			p.title = ex.Title
			all = append(all, p)
		}
	}
	return all, nil
}

// firstAnswer returns the prediction in the stored progress, and reports whether there is one.
func firstAnswer(store progress.Store, lab *labs.Lab, ex format.Exercise, state progress.Exercise) (Prediction, bool) {
	at := slices.IndexFunc(state.Attempts, func(a progress.Attempt) bool {
		return a.Answer != "" && a.Verdict != string(expect.Unknown)
	})
	if ex.Predict == nil || at < 0 {
		return Prediction{}, false
	}
	first := state.Attempts[at]

	var evidence exercise.Evidence
	text, _ := store.Evidence(lab.Slug, ex.ID)
	isProven := json.Unmarshal(text, &evidence) == nil // only a pass has evidence

	seed := evidence.Seed
	if first.Asked != nil {
		seed = first.Asked.Seed
	}
	asked, err := ex.For(seed)
	if err != nil {
		return Prediction{}, false
	}

	p := Prediction{Exercise: ex.ID, Right: first.Passed, lesson: lessonOf(lab.Format, asked)}
	p.isOpen = state.Passed == nil && state.Revealed == nil
	switch number := asked.Predict.Number; {
	case number == nil:
		p.Predicted, p.Actual = choices(asked, first.Answer)
	case isProven:
		p.Predicted, p.Actual = Number(first.Answer, number.Unit), exercise.Grade(ex, evidence).Checks[0].Measured
	case ex.Personal != nil: // it may have been asked in another unit
		p.Predicted = Number(first.Answer, "")
	default:
		p.Predicted = Number(first.Answer, number.Unit)
	}
	return p, true
}

// choices returns the text of the choice with a key, and that of the right one.
func choices(ex format.Exercise, key string) (chosen, right string) {
	for _, c := range ex.Predict.Choices {
		if c.Key == key {
			chosen = c.Text
		}
		if ex.Predict.Answer.Is(ex.ID, c.Key) {
			right = cmp.Or(right, c.Text)
		}
	}
	return cmp.Or(chosen, key), right
}

// Number returns an answer with its unit, and without the many decimals of a fraction such as 1/3.
func Number(answer, unit string) string {
	if value, err := strconv.ParseFloat(answer, 64); err == nil {
		answer = strconv.FormatFloat(numfmt.Rounded(value), 'f', -1, 64)
	}
	return strings.TrimSpace(answer + " " + unit)
}

// opening matches the first two sentences of a text.
var opening = lazyre.New(`^(.*?[.!?]( |$)){1,2}`)

// lessonOf returns what a question teaches: the conclusion on its card, or else the beginning of its explanation.
func lessonOf(lab *format.Lab, ex format.Exercise) string {
	for _, s := range lab.Lesson {
		if s.Exercise == ex.ID && s.Conclusion != "" && ex.Drawn == nil {
			return s.Conclusion
		}
	}

	explanation, _ := ex.Explanation.Open(ex.ID) // it was checked when the lab was read
	paragraph, _, _ := strings.Cut(explanation, "\n\n")
	paragraph = strings.Join(strings.Fields(paragraph), " ")
	return strings.TrimSpace(cmp.Or(opening.FindString(paragraph), paragraph))
}

func (p Prediction) markdown(slug string) string {
	text := fmt.Sprintf("\n**%s** (%s). Your prediction: *%s*", p.title, slug, p.Predicted)
	if p.isOpen {
		return text + fmt.Sprintf(". It is still open: `ddsctl learn %s` returns to it.\n", slug)
	}

	if p.Actual != "" {
		text += ". The result: *" + p.Actual + "*"
	}
	return strings.TrimRight(text+". "+p.lesson, " ") + "\n"
}
