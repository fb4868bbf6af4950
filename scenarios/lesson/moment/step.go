package moment

import (
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/draw/card"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/lesson/answeredby"
)

// Step is a step of a lesson, with all that a replay needs to follow it.
type Step struct {
	// Name is the heading that the step shows, or the ID of its exercise.
	Name    string         `json:"name"`
	Title   string         `json:"title"`
	View    string         `json:"view,omitempty"`
	Nodes   []string       `json:"nodes,omitempty"`
	Variant string         `json:"variant,omitempty"`
	Views   []format.View  `json:"views,omitempty"` // of the variant, if it has its own
	Moment  *format.Moment `json:"moment,omitempty"`
	// SetUp is true if the lab is changed for the step, before its commands run.
	SetUp bool `json:"set_up,omitempty"`
	// Decides is the earlier question with choices that the step answers, as a card shows it.
	Decides string `json:"decides,omitempty"`
	// Event is a sentence on what the step does to the lab, if that is no fault. A question does it Settle before its
	// measurement.
	Event  string        `json:"event,omitempty"`
	Settle time.Duration `json:"settle_ns,omitempty"`

	Question      *Question      `json:"question,omitempty"`
	Recheck       *Recheck       `json:"recheck,omitempty"`
	Demonstration *Demonstration `json:"demonstration,omitempty"`
	// ConclusionIf are the premises of the sentence on its card.
	ConclusionIf []string `json:"conclusion_if,omitempty"`

	// Fixes is the name of the earlier step whose problem this one solves, or "".
	Fixes      string                 `json:"fixes,omitempty"`
	Comparison *experiment.Comparison `json:"comparison,omitempty"`
	Result     *Result                `json:"result,omitempty"`
}

// Played is a step in a recording.
type Played struct {
	Step
	From, To  time.Time  // its beginning, and its verdict
	EventAt   time.Time  // when its Event happened, or zero
	Found     *Found     // nil if it has no moment, or if that has not come
	Missed    error      // why it has not come
	Card      *card.Card // nil if it has no result
	Concluded time.Time  // the Snapshot at which a replay shows that card: its moment, or else its verdict
}

// StepsOf returns the steps that a lab declares. lab may be nil.
func StepsOf(lab *format.Lab) (steps []Step) {
	if lab == nil {
		return nil
	}
	for _, declared := range lab.Lesson {
		s := Step{Name: declared.Show, Title: declared.Show, Variant: declared.Variant}
		s.SetUp = declared.Variant != "" || len(declared.Needs) > 0
		for _, ex := range lab.Exercises {
			if ex.ID == declared.Exercise {
				s.Name, s.Title, s.Variant = ex.ID, ex.Title, ex.Variant
				s.Question = QuestionOf(ex, declared)
				s.Recheck = recheckOf(ex, declared.Moment, steps)
				if declared.Event != "" && ex.Predict != nil && ex.Predict.Number != nil {
					s.Settle = ex.Predict.Number.Measure.Settle.Std()
				}
			}
		}
		s.Decides = answeredAt(lab, s.Name, answeredby.Show, answeredby.Exercise)
		s.View, s.Nodes, s.Moment, s.Event = declared.View, declared.Nodes, declared.Moment, declared.Event
		s.Demonstration, s.ConclusionIf = demonstrationOf(declared), declared.ConclusionIf
		s.declareFix(lab, declared)
		s.Views = lab.Variants[s.Variant].Views
		steps = append(steps, s)
	}
	return steps
}

// Pause is how long a film of a replay rests at a result card, so that it can be read.
const Pause = 5 * time.Second

// PausedBefore returns how long a film has rested when it reaches a time.
func PausedBefore(steps []Played, t time.Time) (sum time.Duration) {
	for _, s := range steps {
		if s.Card != nil && s.Concluded.Before(t) {
			sum += Pause
		}
	}
	return sum
}
