package lessonrun

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/grader"
	"github.com/ddsctl/ddsctl/internal/learn/labenv"
	"github.com/ddsctl/ddsctl/internal/learn/note"
	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
)

// resultCards shows the result card of the current step on a lesson's screen.
type resultCards struct {
	ws        *workspace.Workspace
	lab       *grader.Lab
	step      moment.Step // zero if there is no screen
	predicted *float64    // the learner's first answer to its question
	begun     time.Time   // the start of the try in which it can come
	found     *moment.Found
	verdict   moment.Verdict // of the try, if it has measured a number
	judged    time.Time      // when found was searched
	trials    trialRunner
	ended     bool // the try has come to its result
	// inconclusive is true if the bars of that result do not support its conclusion.
	inconclusive bool

	mu     sync.Mutex // guards held and answer while a trial runs
	held   *card.Card // the card on display, without the answer; it may be nil
	answer string     // the right choice of the question that this step answers, once the learner may know it
}

// turn begins a step.
func (c *resultCards) turn(s lesson.Step) {
	declared := DeclarationOf(c.lab.Format, s)
	c.step = moment.Step{}
	for _, step := range moment.StepsOf(c.lab.Format) {
		if step.Name == cmp.Or(declared.Show, declared.Exercise) {
			c.step = step
		}
	}
	if s.Exercise != nil { // a personal question has no declaration, and may have another unit
		c.step.Question = moment.QuestionOf(*s.Exercise, declared)
	}

	if c.step.Result != nil {
		c.step.Result.Label = ownLabel
	}

	c.predicted = nil
	c.answer = ""
	c.restart()
}

// restart begins another try, and forgets the result of the previous one.
func (c *resultCards) restart() {
	c.trials.stop()
	c.begun, c.found, c.verdict = time.Now(), nil, moment.Verdict{}
	c.ended, c.inconclusive, c.held = false, false, nil
	if c.ws.Page != nil {
		c.ws.Page.Hold(nil, nil)
	}
}

// follow limits the try to what an attempt was graded by: the last files of a task, or the last measurement.
func (c *resultCards) follow(a recording.Attempt) {
	if applied := a.Applied(); applied.After(c.begun) {
		c.begun = applied
	}
	if sample := a.Evidence.Measure; c.found != nil && sample != nil && sample.From.After(c.judged) {
		c.begun, c.found = c.judged, nil
	}
	c.verdict = a.Verdict()
	c.verdict.Result, c.verdict.Before = a.Number(c.step.Result), c.measuredBefore()
}

// showUnexplained shows the view after a wrong number. The measurement and its sentence would end the question.
func (c *resultCards) showUnexplained(ctx context.Context) {
	c.search(ctx)
	if c.found != nil && c.verdict.Measured != nil {
		c.ws.Page.Hold(&card.Card{}, c.found.Unexplained())
	}
}

// search looks for the moment in a try that has just been judged.
func (c *resultCards) search(ctx context.Context) {
	if c.step.Moment == nil || c.found != nil {
		return
	}
	defer labenv.Of(c.ws).Working("waiting for the view")()
	if found, err := moment.Await(ctx, *c.step.Moment, c.ws.Page.Seen, c.begun); err == nil {
		seen := c.ws.Page.Seen()
		c.found, c.judged = new(c.step.AfterSetUp(found.For(c.verdict, seen), c.begun, seen)), time.Now()
		c.keepForCure(c.found.Unexplained())
		c.found.Without = c.cured()
	}
}

// keepForCure stores the moment if a later one is its cure. By then the lab has other files, and the learner may have
// stopped the lesson in between.
func (c *resultCards) keepForCure(found *moment.Found) {
	cures := func(s format.LessonStep) bool {
		return s.Moment != nil && s.Moment.Cure != nil && s.Moment.Cure.Of == c.step.Name
	}
	if !slices.ContainsFunc(c.lab.Format.Lesson, cures) {
		return
	}
	if text, err := json.Marshal(found.In(c.ws.Page.Seen())); err == nil {
		note.Write(c.lab.Slug, "moment "+c.step.Name, text)
	}
}

// cured returns the moment that this one is the cure of, or nil if the learner has not seen that.
func (c *resultCards) cured() *moment.Scene {
	var scene moment.Scene
	cure := c.step.Moment.Cure
	if cure == nil || json.Unmarshal(note.Read(c.lab.Slug, "moment "+cure.Of), &scene) != nil {
		return nil
	}
	return &scene
}

// show shows the result card, or reports that the moment has not come.
func (c *resultCards) show(ctx context.Context) {
	c.ended = true
	if c.ws.Page == nil {
		return
	}
	if c.step.Comparison != nil {
		c.showTable(ctx)
		return
	}

	if c.verdict.Result == nil { // that number needs no view
		c.search(ctx)
	}
	if c.found != nil && c.found.Measured != nil { // from now on, the card of the fix may repeat the number
		c.keepForCure(c.found)
	}

	result := c.step.Conclude(c.verdict, c.found, c.ws.Page.Seen())
	c.keepForResult(result)
	if c.predicted != nil {
		result = result.Predicting("your prediction", *c.predicted)
	}
	switch {
	case result != nil:
		c.inconclusive = result.Inconclusive
		c.hold(result)
	case c.step.Moment != nil && ctx.Err() == nil:
		c.ws.Tell("What this step is meant to show did not happen in this run, so the lab stays live.")
	}
}
