package lecture

import (
	"slices"

	"github.com/ddsctl/ddsctl/internal/learn/recording/builtin"
	"github.com/ddsctl/ddsctl/internal/lecture/poll"
	"github.com/ddsctl/ddsctl/internal/lecture/slide"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/curve"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
	"github.com/ddsctl/ddsctl/scenarios/lesson/answeredby"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
)

// phase is how far an item has come.
type phase int

const (
	open      phase = iota // the room votes on a question, or reads what is about to run
	counted                // the vote is closed, and the room's answers are shown
	undecided              // the lab has given no result
	resolved
)

// stage is the part of an item's progress that Back can undo.
type stage struct {
	Phase phase `json:"phase"`
	Round int   `json:"round"`
}

// progress is what has happened to an item in the lecture.
type progress struct {
	stage
	Outcome outcome `json:"outcome,omitzero"`
	Problem string  `json:"problem,omitempty"` // why its last run gave no result
	// Earlier has the statements of the results that the room has seen before the present one.
	Earlier []string `json:"earlier,omitempty"`
}

// item is the lab's diagram, a question, a task with its solution, a demonstration, or a curve.
type item struct {
	lesson.Step
	progress
	*part

	declared format.LessonStep // the zero value if the lesson does not declare it
	reading  slide.Block       // a text of the guide, for a learner alone
	curve    *curve.Recorded   // nil unless the item is one

	question *poll.Question // nil unless the room votes
	known    *poll.Result   // the author's answer to it, or nil
	fixes    *item          // the question whose problem this item solves, or nil
	change   []slide.Block  // the solution of a task
	idea     string         // what that solution or a demonstrated fix changes
	demo     *lesson.Step   // what the lab plays for it, or nil
	scene    moment.Step    // of the demo

	isNamed   bool      // an argument of the lecture names it
	homework  *Homework // nil unless its exercise is in an open assignment
	isCleared bool      // the lecturer has agreed to show its solution
}

// diagramID is the ID of the item that every lab begins with.
const diagramID = "diagram"

// itemsOf returns the items of a lesson. A demonstration that answers a question is part of that question's item.
func itemsOf(lab *labs.Lab, steps []lesson.Step) ([]*item, error) {
	solutions, err := lab.ModelSolutions()
	if err != nil {
		return nil, err
	}

	items := []*item{{ID: diagramID, Title: lab.Title}}
	files := editedFiles{lab: lab, texts: map[string]string{}}
	for _, s := range steps {
		it := &item{Step: s, declared: declarationOf(lab, s), curve: builtin.CurveOf(lab.Format, s)}
		switch ex, asked := s.Exercise, questionShownBy(s, lab, items); {
		case it.curve != nil:
		case ex != nil && ex.Predict != nil:
			it.question = poll.New(*ex)
			it.known, _ = it.question.Known() // without one, only the lab can answer
			if ex.Predict.Number != nil {
				it.plays(lab, s, ex.ID)
			}
		case ex != nil && solutions[ex.ID].Acts():
			it.change = files.apply(solutions[ex.ID])
			it.idea = solutions[ex.ID].About
			it.plays(lab, s, ex.ID)
			if asked != nil {
				asked.plays(lab, s, ex.ID)
			}
		case ex == nil && asked != nil:
			asked.plays(lab, s, s.Title)
			continue
		case ex == nil && (s.Declared != nil || len(s.Commands) > 0):
			it.plays(lab, s, s.Title)
		default:
			continue
		}

		if cured := it.cured(items); cured != nil && cured.question != nil && it.question == nil {
			it.fixes = cured
			if it.Exercise == nil {
				it.idea = poll.SpokenIdea(it.Text)
			}
		}
		items = append(items, it)
	}
	return items, nil
}

// plays sets the step that the lab plays for the item. Recordings know the step by the name.
func (it *item) plays(lab *labs.Lab, s lesson.Step, name string) {
	it.demo = &s
	it.scene = moment.Step{Name: name}
	for _, declared := range moment.StepsOf(lab.Format) {
		if declared.Name == name {
			it.scene = declared
		}
	}
}

// cured returns the item whose problem this one solves, or nil.
func (it *item) cured(items []*item) *item {
	for _, other := range items {
		if it.scene.Fixes != "" && it.scene.Fixes == other.scene.Name {
			return other
		}
	}
	return nil
}

// declarationOf returns the entry of a lab's lesson for a step, or the zero value.
func declarationOf(lab *labs.Lab, s lesson.Step) format.LessonStep {
	if s.Declared != nil {
		return *s.Declared
	}
	if s.Exercise != nil {
		for _, declared := range lab.Format.Lesson {
			if declared.Exercise == s.Exercise.ID {
				return declared
			}
		}
	}
	return format.LessonStep{}
}

// questionShownBy returns the item of the question that names a demonstration or a task as its answer, or nil.
func questionShownBy(s lesson.Step, lab *labs.Lab, items []*item) *item {
	for _, it := range items {
		if !it.isQuestion() {
			continue
		}

		by := answeredby.By(lab.Format, it.Exercise.ID)
		isShow := by.Kind == answeredby.Show && s.Declared != nil && by.Name == s.Declared.Show
		isExercise := by.Kind == answeredby.Exercise && s.Exercise != nil && by.Name == s.Exercise.ID
		if isShow || isExercise {
			return it
		}
	}
	return nil
}

func (it *item) isDiagram() bool { return it.ID == diagramID }

// is reports whether the item is the question or the task with an ID.
func (it *item) is(id string) bool { return it.Exercise != nil && it.Exercise.ID == id }

// runs reports whether the lab plays the exercise with an ID for the item, as it does to answer some questions.
func (it *item) runs(id string) bool {
	return it.demo != nil && it.demo.Exercise != nil && it.demo.Exercise.ID == id
}

func (it *item) isQuestion() bool { return it.question != nil }

// isDemonstration reports whether the item is neither an exercise nor a fix. Only then is the output its point.
func (it *item) isDemonstration() bool { return it.Exercise == nil && it.fixes == nil }

func (it *item) isVoting() bool { return it.isQuestion() && it.Phase == open }

// isAnswered reports whether the room has seen the answer to a question, even if the lecturer has gone back since.
func (it *item) isAnswered() bool { return it.Outcome.Result != nil }

// show replaces the item's outcome. The right choice is credited to the run that shows it, if there is one.
func (it *item) show(o outcome) {
	if r := o.Result; r != nil && r.Options != nil && o.Source != "" {
		o.Result = new(*r)
		o.Result.Source = o.Source
	}

	if seen := it.Outcome.Result; seen != nil && o.Result != nil && seen.Statement() != o.Result.Statement() {
		it.Earlier = append(slices.Clip(it.Earlier), seen.Statement())
	}
	it.Outcome = o
}

// result returns the answer to a question once the room may know it, and nil otherwise.
func (it *item) result() *poll.Result {
	if it.Phase != resolved {
		return nil
	}
	return it.Outcome.Result
}

// explanation returns the author's words about the item's result, or "".
func (it *item) explanation() string {
	text := it.Afterwards
	if it.Exercise != nil {
		text, _ = it.Exercise.Explanation.Open(it.Exercise.ID) // it was checked when the lab was read
	}
	return poll.SpokenText(text)
}
