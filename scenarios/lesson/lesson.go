// Package lesson leads a learner through a lab, one step at a time. It has no content of its own: it puts the lab's guide
// and its exercises into an order in which each question comes before its answer.
//
//	steps := lesson.Of(lab.Guide(), lab.Format)
//	err := lesson.Player{Screen: terminal, Lab: running, Tasks: exercises, Bookmark: progress}.Play(ctx, steps)
package lesson

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/guidetext"
)

// Step is one step of a lesson.
type Step struct {
	// ID identifies the step in the learner's progress. It depends only on the content of the step, not on its position.
	ID string
	// Title is a short description.
	Title string
	// Text is shown first, in Markdown.
	Text string
	// Commands are commands of the guide that the learner runs.
	Commands []string
	// Exercise is the question or task of the step, or nil.
	Exercise *format.Exercise
	// Declared is the state that the commands need and what the step claims. If it is nil, the step continues with the
	// state that the previous one left.
	Declared *format.LessonStep
	// Afterwards is shown after the commands, or after the code of an exercise, in Markdown.
	Afterwards string
	// View is the name of the view of the mechanism in which the step can be seen, or "".
	View string
	// Nodes are the services or nodes that the step is about.
	Nodes []string
	// Withheld is why the commands are only shown and never run, in Markdown, or "".
	Withheld string

	code string // Markdown with the lines that implement the pattern, which follows the result
	more string // Markdown that is offered by a key, and not shown at once
	// leadIns are the texts between the blocks of commands, by the index of the command that follows.
	leadIns map[int]string

	answeredBy string             // the ID of the later step that answers this question, or ""
	experiment *format.Experiment // answers this question; it may be nil
	predicts   bool               // this time, the answer gets its verdict only after one of these has run
	verdict    *verdict           // nil unless this step answers a question
	repeated   bool               // the question is asked again within the step that has answered it
}

// More returns what a step offers to read beyond its text, such as the place in the book, in Markdown. It may be "".
func (s Step) More() string { return s.more }

// onlyText reports whether a step has nothing to run, measure or answer.
func (s Step) onlyText() bool { return s.Exercise == nil && s.Declared == nil && len(s.Commands) == 0 }

// asking returns the step for an exercise.
func asking(ex format.Exercise) Step {
	return Step{ID: "exercise " + ex.ID, Title: ex.Title, Text: strings.TrimSpace(ex.Text), Exercise: &ex}
}

// Steps returns the steps of a lab that declares no lesson:
//
//  1. the situation, and the first commands of the guide, which look at the lab as it is
//  2. the questions, because the rest of the guide contains their answers
//  3. what to look at, and the guide's other commands
//  4. the explanation, one paragraph at a time
//  5. the tasks, and the questions about their solutions
//  6. further reading
func Steps(guide string, exercises []format.Exercise) []Step {
	g := parse(guide)
	first, later := divide(exercises)
	steps := []Step{g.situation()}
	if len(g.do) > 0 {
		steps = append(steps, g.do[0])
	}
	steps = append(steps, first...)
	if len(first) == 0 && g.predict != "" {
		steps = slices.Insert(steps, 1, Step{ID: "predict", Title: "What do you expect?", Text: g.predict})
	}
	if g.watch != "" {
		steps = append(steps, Step{ID: "watch", Title: "What to look at in the next steps", Text: g.watch})
	}
	if len(g.do) > 1 {
		if len(first) > 0 { // the guide was written for the lab as it starts, not as the questions leave it
			g.do[1].Declared = &format.LessonStep{}
		}
		steps = append(steps, g.do[1:]...)
	}
	steps = slices.Concat(steps, g.why, g.code, g.book)
	steps = append(steps, later...)
	if g.reading != "" {
		steps = append(steps, Step{ID: identify("why", g.reading), Title: guidetext.FurtherReading, Text: g.reading})
	}
	return steps
}

// divide separates the questions that can be answered before the rest of the guide, together with the tasks that they need, from the other exercises. A
// question about the solution of a task with files comes later.
func divide(exercises []format.Exercise) (first, later []Step) {
	byID := map[string]format.Exercise{}
	for _, ex := range exercises {
		byID[ex.ID] = ex
	}
	var edits func(id string) bool
	edits = func(id string) bool { return byID[id].Edit != nil || slices.ContainsFunc(byID[id].Needs, edits) }
	early := map[string]bool{}
	var add func(id string)
	add = func(id string) {
		early[id] = true
		for _, need := range byID[id].Needs {
			add(need)
		}
	}
	for _, ex := range exercises {
		if ex.Predict != nil && !edits(ex.ID) {
			add(ex.ID)
		}
	}
	for _, ex := range exercises {
		step := asking(ex)
		if early[ex.ID] {
			first = append(first, step)
		} else {
			later = append(later, step)
		}
	}
	return first, later
}

// Outline returns all steps as one text in Markdown, without answers.
func Outline(steps []Step) string {
	var b strings.Builder
	for i, s := range steps {
		b.WriteString(heading(fmt.Sprintf("%d/%d", i+1, len(steps)), s.Title) + s.Text + "\n")
		b.WriteString(s.listing(0, len(s.Commands)))
		if s.Afterwards != "" && s.Exercise == nil {
			b.WriteString("\n" + s.Afterwards + "\n")
		}
		if s.more != "" {
			b.WriteString("\n" + s.more + "\n")
		}
		if s.Exercise != nil {
			b.WriteString(details(*s.Exercise))
		}
		b.WriteString(s.code)
	}
	return strings.TrimLeft(b.String(), "\n")
}
