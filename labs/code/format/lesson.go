package format

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/strict"
	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// LessonStep is one step of `ddsctl learn`. It has exactly one of show and exercise.
type LessonStep struct {
	// Show is the text of a heading of the third level in the guide. The step shows its section and runs its commands.
	Show string `json:"show,omitempty" yaml:"show,omitempty"`
	// Exercise is the ID of the exercise that the step asks.
	Exercise string `json:"exercise,omitempty" yaml:"exercise,omitempty"`
	// AnsweredBy names what answers a question with choices: the heading of a later show step, the ID of a later task
	// or numeric question, or the name of an experiment. The verdict waits until that has run. Default: none, which
	// gives the verdict at once.
	AnsweredBy string `json:"answered_by,omitempty" yaml:"answered_by,omitempty" wording:"true"`
	// View is the name of the view in which the step can be seen. If there is no room for both, it replaces the
	// topology.
	View string `json:"view,omitempty" yaml:"view,omitempty" wording:"true"`
	// Nodes are the services or nodes that the step is about. The topology highlights them.
	Nodes []string `json:"nodes,omitempty" yaml:"nodes,omitempty" wording:"true" names:"target,strict"`
	// Code is the text of a heading of the third level in the guide. Its section is shown after the step's result.
	Code string `json:"code,omitempty" yaml:"code,omitempty" wording:"true"`
	// Fixes is the earlier step whose problem this one solves: the ID of its exercise, or the heading that it shows.
	// A lecture plays the fix after that question.
	Fixes string `json:"fixes,omitempty" yaml:"fixes,omitempty" wording:"true"`
	// Problem is one sentence about what goes wrong without this fix. A lecture shows it before the change.
	Problem string `json:"problem,omitempty" yaml:"problem,omitempty" jsonschema:"maxLength=200" wording:"true"`
	// Experiment is the name of the experiment whose table is the step's result card. The solution of a task gets a row
	// of its own. A show step must have the variant of one of the designs.
	Experiment string `json:"experiment,omitempty" yaml:"experiment,omitempty" wording:"true"`
	// Scenario is the name of a built-in scenario whose recorded curve is the card of a show step. Such a step runs
	// nothing, and has only figures and conclusion besides.
	Scenario string `json:"scenario,omitempty" yaml:"scenario,omitempty" wording:"true"`
	// Figures are the titles of one or two figures of that scenario.
	Figures []string `json:"figures,omitempty" yaml:"figures,omitempty" jsonschema:"maxItems=2" wording:"true"`
	// Result makes the number of one of a task's checks its result card.
	Result *TaskResult `json:"result,omitempty" yaml:"result,omitempty" wording:"true"`
	// Question is the short form of the step's question, which must make sense alone. It stands on the result card that
	// answers it. Default: the last sentence of the exercise's text that ends with a question mark.
	Question string `json:"question,omitempty" yaml:"question,omitempty" jsonschema:"maxLength=150" wording:"true"`
	// Quantity is the title of the result card: what a question asks for, or what readings and claims measure.
	// Default: the question's title.
	Quantity string `json:"quantity,omitempty" yaml:"quantity,omitempty" jsonschema:"maxLength=46" wording:"true"`
	// Baseline names what the result card compares that number with. Without given, it is the same measurement just
	// before the step's fault.
	Baseline string `json:"baseline,omitempty" yaml:"baseline,omitempty" jsonschema:"maxLength=24" wording:"true"`
	// Given is the value of the baseline in the question's unit, if it follows from the question's text.
	Given *float64 `json:"given,omitempty" yaml:"given,omitempty" wording:"true"`
	// Readings are the rows of the result card of a show step. They come before the claims with a label.
	Readings []Reading `json:"readings,omitempty" yaml:"readings,omitempty" jsonschema:"maxItems=6" wording:"true"`
	// Conclusion is the sentence on the result card with that number. Default: the text of the moment.
	Conclusion string `json:"conclusion,omitempty" yaml:"conclusion,omitempty" jsonschema:"maxLength=150" wording:"true"` //nolint:lll // a tag cannot be wrapped
	// ConclusionIf are comparisons of the card's figures, such as lost == 0. The card has its conclusion only if all of
	// them are true. Each side is a number, the label of a reading, the label or text of a claim, measured or baseline.
	ConclusionIf []string `json:"conclusion_if,omitempty" yaml:"conclusion_if,omitempty" wording:"true"`
	// Moment is when the view shows what the step is about.
	Moment *Moment `json:"moment,omitempty" yaml:"moment,omitempty" wording:"true"`
	// NeedsTerminal marks a question that can only be answered with commands. Lectures and recordings skip it.
	NeedsTerminal bool `json:"needs_terminal,omitempty" yaml:"needs_terminal,omitempty" wording:"true"`
	// Event is one sentence on what a step's first command, or the steps of a numeric question, have done to the lab,
	// if that is no fault. A replay shows it, and so does a lecture during the measurement of a question.
	Event string `json:"event,omitempty" yaml:"event,omitempty" jsonschema:"maxLength=78" wording:"true"`
	// Variant is the variant that the commands need. Default: the lab without a variant.
	Variant string `json:"variant,omitempty" yaml:"variant,omitempty"`
	// Needs are carried out before the commands, on the lab without faults and with its own traffic.
	Needs []Step `json:"needs,omitempty" yaml:"needs,omitempty"`
	// Claims are what the text says about the lab. They are checked after the commands, and shown with their figures.
	Claims []Claim `json:"claims,omitempty" yaml:"claims,omitempty"`
	// Typed leaves one of the commands to the learner.
	Typed *Typed `json:"typed,omitempty" yaml:"typed,omitempty" wording:"true"`
	// Window is the period over which the claims are measured. Default: 3s.
	Window workload.Duration `json:"window,omitempty" yaml:"window,omitempty"`
}

// Claim is a statement of a lesson that the lab must confirm. It has exactly one of expect, command and match.
type Claim struct {
	// Text is the statement for the learner.
	Text string `json:"text" yaml:"text" jsonschema:"required,minLength=1" wording:"true"`
	// Label makes the measured value of expect a bar with that name on the step's result card.
	Label string `json:"label,omitempty" yaml:"label,omitempty" jsonschema:"maxLength=24" wording:"true"`
	// Expect is an expectation, such as errors > 90%. All expectations of a step must hold at the same time.
	Expect string `json:"expect,omitempty" yaml:"expect,omitempty" names:"expectation"`
	// And is a second expectation, usually the other bound of the same figure.
	And string `json:"and,omitempty" yaml:"and,omitempty" names:"expectation"`
	// Command is a command that runs in a node, with the expected result.
	Command *Command `json:"command,omitempty" yaml:"command,omitempty"`
	// Match is a regular expression (RE2) that the output of the step's commands must match.
	Match string `json:"match,omitempty" yaml:"match,omitempty"`
	// Prints is another spelling of match. In a decoded lab, it contains the expression of either key.
	Prints string `json:"prints,omitempty" yaml:"prints,omitempty"`
}

// lesson checks that a lesson asks each exercise once, after those that it needs.
func (c *check) lesson(l *Lab) {
	if len(l.Lesson) == 0 {
		return
	}
	c.moments(l)
	c.answeredBy(l)
	asked, shown := map[string]bool{}, map[string]bool{}
	for i, s := range l.Lesson {
		at := fmt.Sprintf("lesson[%d]", i)
		c.stepView(at, s, l)
		c.typed(at, s)
		c.fix(at, l, i)
		switch {
		case s.Scenario != "" || len(s.Figures) > 0:
			c.curve(at, s)
		case s.Experiment == "" && s.Result == nil:
			c.resultCard(at, s, l.exerciseOf(s))
		}
		c.conclusionIf(at, s, l.exerciseOf(s).Predict)
		c.lectureKeys(at, s, l.exerciseOf(s).Predict)
		switch {
		case !c.oneOf(at, "a step of a lesson", map[string]bool{"show": s.Show != "", "exercise": s.Exercise != ""}):
		case s.Show == "":
			c.askingStep(at, s, l.Exercises, asked)
			asked[s.Exercise] = true
		case shown[s.Show]:
			c.add(strict.Join(at, "show"), "the lesson shows %q twice", s.Show)
		default:
			c.showingStep(at, s, l.Variants)
			shown[s.Show] = true
		}
	}
	for _, e := range l.Exercises {
		if !asked[e.ID] {
			c.add("lesson", "the lesson leaves out the exercise %q", e.ID)
		}
	}
}

// lectureKeys checks the keys that only some questions can have. question is nil for other steps.
func (c *check) lectureKeys(at string, s LessonStep, question *Predict) {
	if s.NeedsTerminal && question == nil {
		c.add(strict.Join(at, "needs_terminal"), "lectures skip only questions: leave it out")
	}
	if s.Event != "" && s.Show == "" && (question == nil || question.Number == nil) {
		c.add(strict.Join(at, "event"), "only a show step or a numeric question has an event: leave it out")
	}
}

func (c *check) askingStep(at string, s LessonStep, exercises []Exercise, asked map[string]bool) {
	if s.Variant != "" || s.Needs != nil || s.Claims != nil || s.Window != 0 {
		c.add(at, "an exercise has its own state and checks: leave out variant, needs, claims and window")
	}
	at = strict.Join(at, "exercise")
	i := slices.IndexFunc(exercises, func(e Exercise) bool { return e.ID == s.Exercise })
	switch {
	case i < 0:
		c.add(at, "there is no exercise %q", s.Exercise)
	case asked[s.Exercise]:
		c.add(at, "the lesson asks %q twice", s.Exercise)
	default:
		for _, need := range exercises[i].Needs {
			if !asked[need] {
				c.add(at, "%q needs %q, which must come first", s.Exercise, need)
			}
		}
	}
}

func (c *check) showingStep(at string, s LessonStep, variants map[string]Variant) {
	if _, known := variants[s.Variant]; s.Variant != "" && !known {
		c.add(strict.Join(at, "variant"), "there is no variant %q", s.Variant)
	}
	c.steps(strict.Join(at, "needs"), s.Needs)
	c.duration(strict.Join(at, "window"), s.Window, time.Second, time.Minute)
	for i, claim := range s.Claims {
		at := fmt.Sprintf("%s.claims[%d]", at, i)
		keys := map[string]bool{"expect": claim.Expect != "", "command": claim.Command != nil}
		keys["match"] = claim.Match != ""
		if claim.Prints != "" {
			keys["prints"] = true
		}
		c.oneOf(at, "a claim", keys)
		c.pattern(strict.Join(at, "match"), claim.Match)
		c.pattern(strict.Join(at, "prints"), claim.Prints)
		s.Claims[i].Prints = cmp.Or(claim.Match, claim.Prints)
		if claim.Command != nil {
			c.command(strict.Join(at, "command"), *claim.Command)
		}
		if claim.And != "" && claim.Expect == "" {
			c.add(strict.Join(at, "and"), "needs expect, which it adds to")
		}
	}
}
