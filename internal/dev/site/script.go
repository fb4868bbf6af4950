package main

import (
	_ "embed" // for the scripts
	"fmt"
	"slices"
	"sync"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/strict"
	"github.com/ddsctl/ddsctl/scenarios/lesson/answeredby"
)

// The scripts are not in the labs' folders, because learners get copies of those, and a script explains its answer.
const scriptsFile = "internal/dev/site/scenes.yaml"

//go:embed scenes.yaml
var scriptsText []byte

// script names the scene of a lab. Its texts are in Markdown.
type script struct {
	// Exercise is the ID of a question of the lesson. The scene ends at the moment of its step or, if it has choices,
	// at that of the step that answers it.
	Exercise string `yaml:"exercise"`
	// Ask is that question in words that need no lesson.
	Ask string `yaml:"ask"`
	// Covered hides the lab's figures until the guess, because they would give the answer away.
	Covered bool `yaml:"covered,omitempty"`
	// Omit has the keys of wrong choices that the scene cannot rule out.
	Omit []string `yaml:"omit,omitempty"`
	// Choices, Replies and Explanation replace texts of the lab. Replies has the keys of its misconceptions.
	Choices     map[string]string `yaml:"choices,omitempty"`
	Replies     map[string]string `yaml:"replies,omitempty"`
	Explanation string            `yaml:"explanation,omitempty"`
	Cure        *cure             `yaml:"cure,omitempty"`
}

// cure is what "Now fix it" plays.
type cure struct {
	// Step is the heading or the ID of a step with a moment.
	Step string `yaml:"step"`
	// Change says what is different in that step. It names the idea, and leaves the solution to the learner.
	Change string `yaml:"change"`
}

// scripts returns the scripts by the slugs of their labs.
var scripts = sync.OnceValues(func() (all map[string]script, err error) {
	_, err = strict.Decode(scriptsFile, scriptsText, &all, "the scenes of the site")
	return all, err
})

// exerciseIn returns the question that a script names, and the index of the lesson's step that shows its result.
func (s script) exerciseIn(lab *format.Lab) (ex format.Exercise, step int, err error) {
	at := slices.IndexFunc(lab.Exercises, func(e format.Exercise) bool { return e.ID == s.Exercise })
	step = slices.IndexFunc(lab.Lesson, func(l format.LessonStep) bool { return l.Exercise == s.Exercise })
	if at < 0 || step < 0 || lab.Exercises[at].Predict == nil {
		return ex, 0, fmt.Errorf("its lesson has no question %q: name one in %s", s.Exercise, scriptsFile)
	}
	if ex = lab.Exercises[at]; ex.Predict.Number != nil {
		return ex, step, nil
	}

	by := answeredby.By(lab, ex.ID)
	if by.Kind != answeredby.Show && by.Kind != answeredby.Exercise {
		return ex, 0, fmt.Errorf("no step of its lesson answers %q: name another question in %s", ex.ID, scriptsFile)
	}
	return ex, by.Index, nil
}
