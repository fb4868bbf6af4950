package study

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/internal/judge/moment"
	"github.com/ddsctl/ddsctl/labs/format"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// declarationOf returns what a lab's lesson declares for a step, which may be nothing. That does not apply to the
// personal form of an exercise, because its figures and its faults may differ.
func declarationOf(lab *format.Lab, s lesson.Step) format.LessonStep {
	switch {
	case s.Declared != nil:
		return *s.Declared
	case lab == nil || s.Exercise == nil || s.Exercise.Drawn != nil:
		return format.LessonStep{}
	}
	for _, declared := range lab.Lesson {
		if declared.Exercise == s.Exercise.ID {
			return declared
		}
	}
	return format.LessonStep{}
}

// holder holds the lab on a lesson's screen at the moment of the current step.
type holder struct {
	ws       *workspace.Workspace
	lab      *Lab
	step     string         // the name by which a cure refers to it
	declared *format.Moment // nil if the step has none, or if there is no screen
	begun    time.Time      // the start of the try in which it can come
	found    *moment.Found
	verdict  moment.Verdict // of the try, if it has measured a number
	judged   time.Time      // when found was searched
}

// restart begins another try, and forgets the moment of the previous one.
func (h *holder) restart() {
	h.begun, h.found, h.verdict = time.Now(), nil, moment.Verdict{}
	if h.declared != nil {
		h.ws.Page.Hold(nil)
	}
}

// follow limits the try to what an attempt was graded by: the last files of a task, or the last measurement.
func (h *holder) follow(a recording.Attempt) {
	if applied := a.Applied(); applied.After(h.begun) {
		h.begun = applied
	}
	if sample := a.Evidence.Measure; h.found != nil && sample != nil && sample.From.After(h.judged) {
		h.begun, h.found = h.judged, nil
	}
	h.verdict = a.Verdict()
}

// showUnexplained holds the moment after a wrong number, without its sentence and the right one.
func (h *holder) showUnexplained(ctx context.Context) {
	h.search(ctx)
	if h.found != nil && h.verdict.Measured != "" {
		h.ws.Page.Hold(h.found.Unexplained())
	}
}

// search looks for the moment in a try that has just been judged.
func (h *holder) search(ctx context.Context) {
	if h.declared == nil || h.found != nil {
		return
	}
	defer environmentOf(h.ws).working("waiting for the view")()
	if found, err := moment.Await(ctx, *h.declared, h.ws.Page.Seen, h.begun); err == nil {
		h.found, h.judged = new(found.For(h.verdict, h.ws.Page.Seen())), time.Now()
		h.keepForCure()
		h.found.Without = h.cured()
	}
}

// keepForCure stores the moment if a later one is its cure. By then the lab has other files, and the learner may have
// stopped the lesson in between.
func (h *holder) keepForCure() {
	cures := func(s format.LessonStep) bool {
		return s.Moment != nil && s.Moment.Cure != nil && s.Moment.Cure.Of == h.step
	}
	if !slices.ContainsFunc(h.lab.Format.Lesson, cures) {
		return
	}
	if text, err := json.Marshal(h.ws.Page.Scene(*h.found)); err == nil {
		h.lab.writeNote("moment "+h.step, text)
	}
}

// cured returns the moment that this one is the cure of, or nil if the learner has not seen that.
func (h *holder) cured() *moment.Scene {
	var scene moment.Scene
	if cure := h.declared.Cure; cure == nil || json.Unmarshal(h.lab.readNote("moment "+cure.Of), &scene) != nil {
		return nil
	}
	return &scene
}

// show holds the moment, or reports that it has not come.
func (h *holder) show(ctx context.Context) {
	h.search(ctx)
	switch {
	case h.found != nil:
		h.ws.Page.Hold(h.found)
	case h.declared != nil && ctx.Err() == nil:
		h.ws.Tell("The moment that this step is about did not come in this run, so the view stays live.")
	}
}
