package lessonrun

import (
	"context"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
	"github.com/ddsctl/ddsctl/tui/lessonport"
)

// subjectOf returns what the screen shows of the lab when a step begins.
func subjectOf(steps []lesson.Step, at int) lessonport.Subject {
	step := steps[at]
	subject := lessonport.Subject{View: step.View, Nodes: step.Nodes}
	if ex := step.Exercise; ex != nil && ex.Edit != nil { // until the first save, its text needs the rows of the view
		subject.View = ""
	}
	if ex := step.Exercise; ex != nil && ex.Predict != nil {
		subject.Open = true
		// After a fault, the lab's recovery may show the figure.
		subject.Measurable = ex.Predict.Number != nil &&
			(visibleAlready(ex.Predict.Number.Measure) || at > 0 && injects(steps[at-1]))
	}
	return subject
}

// visibleAlready reports whether the lab may have the figure of a measurement before its steps: there are none, or
// they only change the rate, which need not change a fraction.
func visibleAlready(m format.Measure) bool {
	changesMore := func(s format.Step) bool { return s.Traffic == nil && s.Until == "" && s.Wait == 0 }
	onlyRate := !slices.ContainsFunc(m.Steps, changesMore)
	value, err := expect.CompileValue(m.Value)
	return len(m.Steps) == 0 || onlyRate && err == nil && value.Dimension() == expect.Ratio
}

// injects reports whether the commands of a step, what it needs, or its measurement inject a fault.
func injects(step lesson.Step) bool {
	var steps []format.Step
	if step.Declared != nil {
		steps = step.Declared.Needs
	}
	if ex := step.Exercise; ex != nil && ex.Predict != nil && ex.Predict.Number != nil {
		steps = ex.Predict.Number.Measure.Steps
	}
	return slices.ContainsFunc(steps, func(s format.Step) bool { return s.Inject != nil }) ||
		slices.ContainsFunc(step.Commands, guidetext.InjectsFault)
}

// answered shows what an open question has kept off the screen.
func (s *Session) answered() {
	if s.subject.Open && s.ws.Page != nil {
		s.subject.Open, s.subject.Measurable = false, false
		s.ws.Page.Present(s.subject)
	}
}

// showView shows the view of a task with files, once the learner has read the task.
func (s *Session) showView(ex format.Exercise) {
	sets := func(step lesson.Step) bool { return step.Exercise != nil && step.Exercise.ID == ex.ID }
	at := slices.IndexFunc(s.steps, sets)
	if ex.Edit != nil && at >= 0 && s.ws.Page != nil {
		s.subject.View = s.steps[at].View
		s.ws.Page.Present(s.subject)
	}
}

// Apply implements lesson.Copier.
func (s *Session) Apply(ctx context.Context, ex format.Exercise) error {
	s.AcknowledgeSave(ex)
	s.cards.trials.stop()
	s.showView(ex)
	return s.Grader.Apply(ctx, ex)
}

// Reveal implements lesson.Tasks.
func (s *Session) Reveal(ctx context.Context, ex format.Exercise) error {
	if ex.ID == s.judged {
		s.cards.stateAnswer(ex)
		return s.Grader.Reveal(ctx, ex)
	}

	s.showView(ex)
	s.answered()
	if s.cards.found != nil || s.cards.verdict.Measured != nil {
		s.cards.show(ctx)
	}
	return s.Grader.Reveal(ctx, ex)
}
