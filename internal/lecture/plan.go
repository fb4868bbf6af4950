package lecture

import (
	"context"
	"math"
	"slices"

	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/lecture/poll"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/activity"
	"github.com/ddsctl/ddsctl/scenarios/lesson/timing"
)

// The minutes that a plan allows for talking. The time of a run comes on top.
const (
	QuestionMinutes = 6 // two votes, the discussion and the result
	TalkMinutes     = 2 // for a diagram, a fix or a demonstration
)

// Plan is the agenda of a lecture, with all that the room must not see yet.
type Plan struct {
	Minutes int     `json:"minutes"`
	Entries []Entry `json:"agenda"`
}

// Kind is what the lecturer does in an Entry.
type Kind string

// The kinds of entries.
const (
	Diagram       Kind = "diagram"
	Question      Kind = "question"
	Fix           Kind = "fix"
	Demonstration Kind = "demonstration"
)

// Evidence is what the room sees as the proof of an answer or a fix.
type Evidence string

// The kinds of evidence.
const (
	LiveRun       Evidence = "live"
	RecordedTable Evidence = "recorded-table" // of an experiment that takes too long for a lecture
	RecordedCurve Evidence = "recorded-curve" // of a scenario
	NoEvidence    Evidence = "none"
)

// Entry is an item of the agenda.
type Entry struct {
	Kind    Kind   `json:"kind"`
	Lab     string `json:"lab"`          // its name or folder
	ID      string `json:"id,omitempty"` // of an exercise
	Title   string `json:"title"`
	Minutes int    `json:"minutes"`

	Text    string   `json:"text,omitempty"` // the question, or the idea of a fix, in Markdown
	Choices []Choice `json:"choices,omitempty"`
	Answer  string   `json:"answer,omitempty"` // the author's letter, or number with its unit; "" if there is none
	// Reason is the author's explanation of the answer, in Markdown.
	Reason   string    `json:"reason,omitempty"`
	Mistakes []Mistake `json:"mistakes,omitempty"`

	Evidence       Evidence `json:"evidence,omitempty"`
	HasRecording   bool     `json:"has_recording,omitempty"`   // which can replace the live run
	RecordedAnswer string   `json:"recorded_answer,omitempty"` // the number that it has measured
	NeedsTrust     bool     `json:"needs_trust,omitempty"`     // the live run has commands from a folder
	NeedsTerminal  bool     `json:"needs_terminal,omitempty"`  // the room cannot work out the answer

	Fixes    string         `json:"fixes,omitempty"` // the ID of a question
	BuildsOn []Prerequisite `json:"builds_on,omitempty"`
	Homework *Homework      `json:"homework,omitempty"` // whose answer or solution the room would see
}

// Choice is an answer to a question, with the letter that the room sees.
type Choice struct {
	Letter string `json:"letter"`
	Text   string `json:"text"`
}

// Mistake is a wrong answer that the author has a reply to.
type Mistake struct {
	Answer string `json:"answer"` // a letter, "too low" or "too high"
	Reply  string `json:"reply"`
}

// Prerequisite is an exercise that a question builds on.
type Prerequisite struct {
	ID      string `json:"id"`
	Covered bool   `json:"covered"` // it comes earlier in the agenda
	// Argument adds it to the lecture. It is "" if it is covered, or if a lecture cannot show it.
	Argument string `json:"argument,omitempty"`
}

// PlanOf returns what Give would lead through. It needs neither a terminal nor an engine.
func PlanOf(ctx context.Context, ws *workspace.Workspace, o Options) (Plan, error) {
	l, err := openLecture(ctx, &liveLabs{ws: ws, trust: o.Trust, doing: func(activity.Activity) {}}, o)
	if err != nil {
		return Plan{}, err
	}
	return l.plan(ctx), nil
}

func (l *lecture) plan(ctx context.Context) (p Plan) {
	for i, it := range l.agenda {
		e := l.entryOf(ctx, it)
		if it.isQuestion() {
			e.BuildsOn = it.prerequisites(l.agenda[:i])
		}

		p.Entries = append(p.Entries, e)
		p.Minutes += e.Minutes
	}
	return p
}

func (l *lecture) entryOf(ctx context.Context, it *item) Entry {
	e := Entry{Kind: Demonstration, Lab: handout.Ref(it.lab), Title: it.Title, Minutes: TalkMinutes, Text: it.idea}
	if it.Exercise != nil {
		e.ID = it.Exercise.ID
		e.Homework = it.homework
	}
	if it.demo != nil {
		e.Evidence = LiveRun
		e.HasRecording = l.recordedStep(it) != nil
		e.NeedsTrust = it.demo.Withheld != ""
	}

	switch {
	case it.isDiagram():
		e.Kind = Diagram
	case it.curve != nil:
		e.Evidence = RecordedCurve
		e.Text = it.curve.Conclusion
	case it.isQuestion():
		e.describeQuestion(ctx, it)
	case it.fixes != nil:
		e.Kind = Fix
		e.Fixes = it.fixes.question.ID
	}

	e.Minutes += l.runMinutes(it)
	return e
}

func (e *Entry) describeQuestion(ctx context.Context, it *item) {
	e.Kind = Question
	e.Minutes = QuestionMinutes
	e.Text = it.question.Text
	e.NeedsTerminal = it.declared.NeedsTerminal
	for _, c := range it.question.Options {
		e.Choices = append(e.Choices, Choice{Letter: c.Key, Text: c.Text})
	}
	if it.known != nil {
		e.Answer = it.known.Spell(it.known.Answer)
	}

	e.Reason = it.explanation()
	replies := poll.Result{Question: it.question}
	for _, mistake := range replies.PossibleMistakes() {
		if reply := replies.Reply(mistake); reply != "" {
			e.Mistakes = append(e.Mistakes, Mistake{Answer: mistake, Reply: reply})
		}
	}

	var o outcome
	switch {
	case it.demo == nil:
		e.Evidence = NoEvidence
		o.addRecordedTable(ctx, it)
		if o.Card != nil {
			e.Evidence = RecordedTable
		}
	case e.HasRecording && it.question.Options == nil:
		o = outcome{Source: poll.Recorded, seen: *it.recorded}
		if o.judge(ctx, it) == nil {
			e.RecordedAnswer = o.Result.Spell(o.Result.Answer)
		}
	}
}

// runMinutes returns how long the lab takes for an item, rounded up. A run that nobody has timed counts as a minute.
func (l *lecture) runMinutes(it *item) int {
	if it.demo == nil {
		return 0
	}

	takes := timing.Measured(timing.OfCommands(it.demo.Commands, it.demo.Declared))
	if ex := it.demo.Exercise; ex != nil {
		takes = timing.Measured(timing.OfExercise(*ex))
	}
	if step := l.recordedStep(it); step != nil && takes == 0 {
		takes = step.To.Sub(it.recorded.Begun(step.Name))
	}
	return max(1, int(math.Ceil(takes.Minutes())))
}

// prerequisites returns the exercises that a question needs, and whether they are among the earlier items.
func (it *item) prerequisites(earlier []*item) (all []Prerequisite) {
	for _, id := range it.Exercise.Needs {
		covers := func(other *item) bool { return other.part == it.part && (other.is(id) || other.runs(id)) }
		p := Prerequisite{ID: id, Covered: slices.ContainsFunc(earlier, covers)}
		if !p.Covered && slices.ContainsFunc(it.items, covers) {
			p.Argument = handout.Ref(it.lab) + "/" + id
		}
		all = append(all, p)
	}
	return all
}
