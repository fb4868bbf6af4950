package lab

import (
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
)

// Recorded is the lesson that a replay follows.
type Recorded struct {
	Steps  []moment.Played
	Number int        // of the step on display; 0 before the first one
	Result *card.Card // of the step, while its moment is on display

	views []format.View // of the step's variant, if it has its own
}

// Current returns the step on display, or nil.
func (r *Recorded) Current() *moment.Played {
	if r.Number == 0 {
		return nil
	}
	return &r.Steps[r.Number-1]
}

// Concludes reports whether a step has its result at a time.
func (r *Recorded) Concludes(t time.Time) bool {
	return slices.ContainsFunc(r.Steps, func(s moment.Played) bool { return s.Concluded.Equal(t) })
}

// numberAt returns the number of the step at a time.
func (r *Recorded) numberAt(t time.Time) (number int) {
	for i, s := range r.Steps {
		if s.From.After(t) {
			break
		}
		number = i + 1
		if !s.Concluded.Before(t) { // it can come after the next step has begun
			break
		}
	}
	return number
}

// AtResult reports whether a replay has reached the result of a step.
func (l *Lab) AtResult() bool {
	step := l.Recorded.Current()
	return step != nil && step.Card != nil && step.Concluded.Equal(l.Feed.Snapshot.Time)
}

// followStep finds the step of the time on display and, at its moment, its result.
func (l *Lab) followStep() {
	r := &l.Recorded
	if number := r.numberAt(l.Feed.Snapshot.Time); number != r.Number {
		r.Number = number
		l.chooseStepView()
	}

	r.Result = nil
	if step := r.Current(); l.AtResult() {
		r.Result = l.Card(step.Card, step.Found)
	}
}

func (l *Lab) chooseStepView() {
	var own []format.View
	if step := l.Recorded.Current(); step != nil {
		own = step.Views
	}

	switch {
	case own != nil:
		l.Views = newViews(own, nil)
	case l.Recorded.views != nil:
		l.Views = newViews(l.Feed.Session.Views, nil)
	}
	l.Recorded.views = own
	if i := l.stepView(); i >= 0 {
		l.Views.Chosen = i
	}
}
