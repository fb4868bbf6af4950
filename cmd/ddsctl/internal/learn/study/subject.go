package study

import (
	"context"
	"slices"

	"github.com/ddsctl/ddsctl/internal/base/text/chore"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
	"github.com/ddsctl/ddsctl/tui"
)

// subjectOf returns what the screen shows of the lab when a step begins.
func subjectOf(steps []lesson.Step, at int) tui.Subject {
	step := steps[at]
	subject := tui.Subject{View: step.View, Nodes: step.Nodes}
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
		slices.ContainsFunc(step.Commands, chore.Injects)
}

// answered shows what an open question has kept off the screen.
func (h *host) answered() {
	if h.subject.Open && h.ws.Page != nil {
		h.subject.Open, h.subject.Measurable = false, false
		h.ws.Page.Present(h.subject)
	}
}

// showView shows the view of a task with files, once the learner has read the task.
func (h *host) showView(ex format.Exercise) {
	at := slices.IndexFunc(h.steps, func(s lesson.Step) bool { return s.Exercise != nil && s.Exercise.ID == ex.ID })
	if ex.Edit != nil && at >= 0 && h.ws.Page != nil {
		h.subject.View = h.steps[at].View
		h.ws.Page.Present(h.subject)
	}
}

// Apply implements lesson.Copier.
func (h *host) Apply(ctx context.Context, ex format.Exercise) error {
	h.holder.trials.stop()
	h.showView(ex)
	return h.teacher.Apply(ctx, ex)
}

// Reveal implements lesson.Tasks.
func (h *host) Reveal(ctx context.Context, ex format.Exercise) error {
	if ex.ID == h.judged {
		h.holder.stateAnswer(ex)
		return h.teacher.Reveal(ctx, ex)
	}

	h.showView(ex)
	h.answered()
	if h.holder.found != nil || h.holder.verdict.Measured != nil {
		h.holder.show(ctx)
	}
	return h.teacher.Reveal(ctx, ex)
}
