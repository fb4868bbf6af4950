package lesson

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/scenarios/lesson/answeredby"
)

// Of returns the steps of a lab's lesson: the situation, the steps that lab.yaml lists, and the explanation. If it
// lists none, Of returns what Steps returns. lab may be nil.
func Of(guide string, lab *format.Lab) []Step {
	switch {
	case lab == nil:
		return Steps(guide, nil)
	case len(lab.Lesson) == 0:
		return Steps(guide, lab.Exercises)
	}
	g := parse(guide)
	steps := []Step{g.situation()}
	for _, declared := range lab.Lesson {
		var s Step
		if i := slices.IndexFunc(lab.Exercises, func(e format.Exercise) bool { return e.ID == declared.Exercise }); i >= 0 {
			s = asking(lab.Exercises[i])
		} else {
			s = showing(declared, g.sections[declared.Show])
		}
		s.View, s.Nodes = declared.View, declared.Nodes
		if declared.Code != "" {
			s.code = "\n### " + declared.Code + "\n\n" + strings.TrimSpace(g.sections[declared.Code]) + "\n"
			g.code = nil // the explanation need not repeat it
		}
		steps = append(steps, s)
	}
	pair(steps[1:], lab)

	var why, more []string
	for _, s := range slices.Concat(g.why, g.code) {
		why = append(why, s.Text)
	}
	for _, s := range g.book {
		more = append(more, s.Text)
	}
	// With a step of its own, a lesson that a learner has finished would be open again.
	if g.reading != "" {
		more = append(more, "### "+guidetext.FurtherReading, g.reading)
	}
	last := Step{ID: "why", Title: "Why", Text: strings.Join(why, "\n\n"), more: strings.Join(more, "\n\n")}
	return append(steps, last)
}

// pair ties each question to what its lab names as the answer. The steps are those of lab.Lesson.
func pair(steps []Step, lab *format.Lab) {
	for i := range steps {
		question := &steps[i]
		if question.Exercise == nil {
			continue
		}

		switch by := answeredby.By(lab, question.Exercise.ID); by.Kind {
		case answeredby.Experiment:
			question.experiment = &lab.Experiments[by.Index]
		case answeredby.Show, answeredby.Exercise:
			answer := &steps[by.Index]
			question.answeredBy = answer.ID
			answer.code = question.code + answer.code // it would give the answer away
			question.code = ""
		}
	}
}

// showing returns the step for a section of the guide. It leaves out commands that only start the lab, because the
// lesson establishes the step's state anyway.
func showing(declared format.LessonStep, section string) Step {
	if declared.Scenario != "" { // a curve needs no state of the lab
		return Step{ID: "show " + declared.Show, Title: declared.Show, Text: strings.TrimSpace(section)}
	}

	s := Step{ID: "show " + declared.Show, Title: declared.Show, Declared: &declared}
	s.leadIns = map[int]string{}
	var after []string
	for i, part := range commands(section) {
		switch {
		case i == 0:
			s.Text = part.Text
		case part.Text == "":
		case len(part.Commands) == 0:
			after = append(after, part.Text)
		default:
			s.leadIns[len(s.Commands)] += "\n" + part.Text + "\n"
		}
		s.Commands = append(s.Commands, slices.DeleteFunc(part.Commands, starts)...)
	}
	s.Afterwards = strings.Join(after, "\n\n")
	return s
}
