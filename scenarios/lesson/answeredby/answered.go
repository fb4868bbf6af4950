// Package answeredby resolves answered_by: the step or experiment that shows the answer to a question with choices.
// Lessons, lectures, recordings and the site all pair the two with it, and never by their positions.
package answeredby

import (
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

// Kind is the kind of thing that answers a question.
type Kind int

// The kinds.
const (
	Nothing    Kind = iota // the question is explained at once
	Show                   // a later step that shows a section of the guide
	Exercise               // a later task or numeric question
	Experiment             // an experiment of the lab, which is not a step of the lesson
)

// Source is what answers a question.
type Source struct {
	Kind Kind
	// Name is the step's heading, the exercise's ID, or the experiment's name. Recordings know a step by it.
	Name string
	// Index is its position in the lab's Lesson, or in its Experiments.
	Index int
}

// By returns what answers the question with that ID, or the zero Source if its step names nothing. lab may be nil.
func By(lab *format.Lab, question string) Source {
	if lab == nil {
		return Source{}
	}
	asking := slices.IndexFunc(lab.Lesson, func(s format.LessonStep) bool { return s.Exercise == question })
	if asking < 0 {
		return Source{}
	}
	name := lab.Lesson[asking].AnsweredBy
	if name == "" || name == "none" {
		return Source{}
	}

	for i, s := range lab.Lesson {
		switch name {
		case s.Show:
			return Source{Kind: Show, Name: name, Index: i}
		case s.Exercise:
			return Source{Kind: Exercise, Name: name, Index: i}
		}
	}
	for i, e := range lab.Experiments {
		if e.Name == name {
			return Source{Kind: Experiment, Name: name, Index: i}
		}
	}
	return Source{}
}
