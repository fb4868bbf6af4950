package format

import (
	"cmp"
	"fmt"
	"slices"
)

// answeredBy checks what the questions of a lesson name as their answers.
func (c *check) answeredBy(l *Lab) {
	questions := map[string]string{} // by what answers them
	for i, s := range l.Lesson {
		if s.AnsweredBy == "" {
			continue
		}

		at := fmt.Sprintf("lesson[%d].answered_by", i)
		switch {
		case len(l.exerciseOf(s).Choices()) == 0:
			c.add(at, "only a question with choices is answered by something else: leave it out")
		case s.AnsweredBy == "none":
		case questions[s.AnsweredBy] != "":
			c.add(at, "%q already answers %q: name something else, or none", s.AnsweredBy, questions[s.AnsweredBy])
		default:
			c.answerSource(at, l, i)
			questions[s.AnsweredBy] = s.Exercise
		}
	}
}

// answerSource checks the step or experiment that the question of a step names.
func (c *check) answerSource(at string, l *Lab, question int) {
	id, name := l.Lesson[question].Exercise, l.Lesson[question].AnsweredBy
	step := slices.IndexFunc(l.Lesson, func(s LessonStep) bool { return cmp.Or(s.Show, s.Exercise) == name })
	isExperiment := slices.ContainsFunc(l.Experiments, func(e Experiment) bool { return e.Name == name })

	switch {
	case step < 0 && !isExperiment:
		c.add(at, "no step or experiment is called %q: name a heading, an exercise, an experiment, or none", name)
	case step < 0:
	case isExperiment:
		c.add(at, "both a step and an experiment are called %q: rename the experiment", name)
	case step <= question:
		c.add(at, "%q does not come after the question: ask for the prediction first", name)
	case len(l.exerciseOf(l.Lesson[step]).Choices()) > 0:
		c.add(at, "%q is a question with choices, which measures nothing: name a step that runs the lab", name)
	default:
		for _, s := range l.Lesson[question+1 : step+1] {
			if slices.Contains(l.exerciseOf(s).Needs, id) {
				c.add(at, "%q needs the verdict on %q, which waits for %q: remove that need", s.Exercise, id, name)
			}
		}
	}
}

// exerciseOf returns the exercise that a step asks, or the zero value.
func (l *Lab) exerciseOf(s LessonStep) Exercise {
	for _, e := range l.Exercises {
		if e.ID == s.Exercise {
			return e
		}
	}
	return Exercise{}
}
