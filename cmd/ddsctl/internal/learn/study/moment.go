package study

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/internal/draw/card"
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

// holder shows the result card of the current step on a lesson's screen.
type holder struct {
	ws        *workspace.Workspace
	lab       *Lab
	step      moment.Step // zero if there is no screen
	predicted *float64    // the learner's first answer to its question
	begun     time.Time   // the start of the try in which it can come
	found     *moment.Found
	verdict   moment.Verdict // of the try, if it has measured a number
	judged    time.Time      // when found was searched
	trials    comparer
	ended     bool // the try has come to its result

	mu     sync.Mutex // guards held and answer while a trial runs
	held   *card.Card // the card on display, without the answer; it may be nil
	answer string     // the right choice of the question that this step answers, once the learner may know it
}

// turn begins a step.
func (h *holder) turn(s lesson.Step) {
	declared := declarationOf(h.lab.Format, s)
	h.step = moment.Step{}
	for _, step := range moment.StepsOf(h.lab.Format) {
		if step.Name == cmp.Or(declared.Show, declared.Exercise) {
			h.step = step
		}
	}
	if s.Exercise != nil { // a personal question has no declaration, and may have another unit
		h.step.Question = moment.QuestionOf(*s.Exercise, declared)
	}

	if h.step.Result != nil {
		h.step.Result.Label = ownLabel
	}

	h.predicted = nil
	h.answer = ""
	h.restart()
}

// restart begins another try, and forgets the result of the previous one.
func (h *holder) restart() {
	h.trials.stop()
	h.begun, h.found, h.verdict = time.Now(), nil, moment.Verdict{}
	h.ended, h.held = false, nil
	if h.ws.Page != nil {
		h.ws.Page.Hold(nil, nil)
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
	h.verdict.Result, h.verdict.Before = a.Number(h.step.Result), h.measuredBefore()
}

// showUnexplained shows the view after a wrong number. The measurement and its sentence would end the question.
func (h *holder) showUnexplained(ctx context.Context) {
	h.search(ctx)
	if h.found != nil && h.verdict.Measured != nil {
		h.ws.Page.Hold(&card.Card{}, h.found.Unexplained())
	}
}

// search looks for the moment in a try that has just been judged.
func (h *holder) search(ctx context.Context) {
	if h.step.Moment == nil || h.found != nil {
		return
	}
	defer environmentOf(h.ws).working("waiting for the view")()
	if found, err := moment.Await(ctx, *h.step.Moment, h.ws.Page.Seen, h.begun); err == nil {
		seen := h.ws.Page.Seen()
		h.found, h.judged = new(h.step.AfterSetUp(found.For(h.verdict, seen), h.begun, seen)), time.Now()
		h.keepForCure(h.found.Unexplained())
		h.found.Without = h.cured()
	}
}

// keepForCure stores the moment if a later one is its cure. By then the lab has other files, and the learner may have
// stopped the lesson in between.
func (h *holder) keepForCure(found *moment.Found) {
	cures := func(s format.LessonStep) bool {
		return s.Moment != nil && s.Moment.Cure != nil && s.Moment.Cure.Of == h.step.Name
	}
	if !slices.ContainsFunc(h.lab.Format.Lesson, cures) {
		return
	}
	if text, err := json.Marshal(found.In(h.ws.Page.Seen())); err == nil {
		h.lab.writeNote("moment "+h.step.Name, text)
	}
}

// cured returns the moment that this one is the cure of, or nil if the learner has not seen that.
func (h *holder) cured() *moment.Scene {
	var scene moment.Scene
	if cure := h.step.Moment.Cure; cure == nil || json.Unmarshal(h.lab.readNote("moment "+cure.Of), &scene) != nil {
		return nil
	}
	return &scene
}

// show shows the result card, or reports that the moment has not come.
func (h *holder) show(ctx context.Context) {
	h.ended = true
	if h.ws.Page == nil {
		return
	}
	if h.step.Comparison != nil {
		h.showTable(ctx)
		return
	}

	if h.verdict.Result == nil { // that number needs no view
		h.search(ctx)
	}
	if h.found != nil && h.found.Measured != nil { // from now on, the card of the fix may repeat the number
		h.keepForCure(h.found)
	}

	result := h.step.Conclude(h.verdict, h.found, h.ws.Page.Seen())
	h.keepForResult(result)
	if h.predicted != nil {
		result = result.Predicting("your prediction", *h.predicted)
	}
	switch {
	case result != nil:
		h.hold(result)
	case h.step.Moment != nil && ctx.Err() == nil:
		h.ws.Tell("The moment that this step is about did not come in this run, so the view stays live.")
	}
}
