package experiment

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/experiment/rounds"
)

// changeReport is what a reviewer needs to know about the comparison of a working tree with a revision.
type changeReport struct {
	// Before and After are the full hashes of the two commits. Uncommitted is true if the working tree has changes.
	Before      string `json:"before"`
	After       string `json:"after"`
	Uncommitted bool   `json:"uncommitted"`
	Command     string `json:"command"`

	Difference difference `json:"difference"`
	// Coverage is nil if there is no verdict from rounds.
	Coverage *rounds.Coverage `json:"coverage,omitempty"`

	Rounds  int            `json:"rounds"`
	Figures []changeFigure `json:"figures"`
	Notes   []rounds.Note  `json:"notes"`

	control, tree string // the two commits in words
	requests      [2]uint64
}

// changeFigure is one figure of both sides, over all rounds.
type changeFigure struct {
	Key    string        `json:"key"`
	Name   string        `json:"name"`
	Before rounds.Spread `json:"before"`
	After  rounds.Spread `json:"after"`
	// Outcome is how the working tree compares, or "" if there is no difference. Agree is the number of rounds that
	// show it.
	Outcome string `json:"outcome"`
	Agree   int    `json:"agree"`
}

// undecided returns a result without a table.
func (c change) undecided(problem string) result {
	e := c.Experiment
	r := result{Name: e.Name, Label: e.Label, About: c.about(), Figure: experiment.Title(e), Problem: problem}
	r.heading = c.heading()

	r.Change = &changeReport{
		Before: c.commit.Commit, After: c.tree.Commit, Uncommitted: !c.tree.Clean, Command: c.command(),
		Difference: c.difference, control: c.control(), tree: c.tree.String(),
	}
	if c.commit.Caveat != "" {
		r.Change.Notes = []rounds.Note{{Text: c.commit.Caveat}}
	}
	return r
}

// resultOf words a verdict. It decides nothing.
func (c change) resultOf(v rounds.Verdict, control, own rounds.Side) result {
	r := c.undecided("")
	r.Change.Rounds, r.Change.Notes = v.Rounds, slices.Concat(v.Notes, r.Change.Notes)
	r.Change.Coverage = &v.Coverage
	for _, f := range v.Figures {
		r.Change.Figures = append(r.Change.Figures, changeFigure{f.Key, f.Name, f.Control, f.Own, f.Words(), f.Agree})
	}

	words, detail := v.Words()
	before := design{Label: control.Label, Outcome: "the control"}
	after := design{Label: own.Label, Should: "help", Verdict: v.Passes}
	if c.Plan.Should == rounds.NotHarm {
		after.Should = "not harm"
	}
	after.Outcome = strings.TrimSuffix(words+": "+detail, ": ")
	for _, harm := range v.Harms {
		after.Harms = append(after.Harms, harm.Text)
	}

	before.Requests, before.Failed = control.Requests()
	after.Requests, after.Failed = own.Requests()
	r.Change.requests = [2]uint64{before.Requests, after.Requests}

	gain := v.Figures[0]
	before.Figure, after.Figure = medianOf(gain.Control), medianOf(gain.Own)
	after.measured = fmt.Sprintf("%s: %s against the control's %s", r.Figure, gain.Own, gain.Control)
	if price := v.Figures[1]; price.Key != rounds.Failed {
		r.Price, before.Price, after.Price = price.Name, medianOf(price.Control), medianOf(price.Own)
	}

	headline := fmt.Sprintf("%s over %d rounds", strings.ToUpper(words[:1])+words[1:], v.Rounds)
	after.Why = strings.TrimSuffix(headline+": "+detail, ": ") + "."
	if v.Passes == expect.Fails && v.Outcome == experiment.Unchanged && v.Doubt == "" {
		after.Why += " If the change only has to do no harm, add --should not-harm."
	}

	r.Designs = []design{before, after}
	if v.IsUnhurt {
		r.Problem = "The fault hurts neither side, so it cannot show what the change does. " +
			"Choose a fault that these requests depend on: `ddsctl explore` finds one."
	}
	return r
}

func medianOf(s rounds.Spread) *amount {
	if s.Median == nil {
		return nil
	}
	return &amount{Value: s.Median.Value, Text: s.Median.Text}
}

// heading names the fault, and how long each round measures it.
func (c change) heading() string {
	e := c.Experiment
	var faults []string
	for _, s := range e.Steps {
		if c.OwnFigure && s.Inject != nil {
			faults = append(faults, strings.Join(s.Inject, " "))
		}
	}

	heading := e.Label
	if injected := strings.Join(faults, " and "); injected != "" && injected != heading {
		heading += " (" + injected + ")"
	}
	return heading + ", measured for " + numfmt.Duration(experiment.Window(e)) + " in each round"
}

// about describes the requests.
func (c change) about() string {
	var all []string
	for _, w := range c.Workloads {
		all = append(all, w.Describe())
	}
	return strings.Join(all, "; ")
}

// command returns the command line that repeats the experiment, without the target's password.
func (c change) command() string {
	words := []string{"ddsctl", "experiment", c.Ref}
	if c.OwnFigure {
		words = append(words, c.Experiment.Name)
	}

	words = append(words, "--before", c.Before)
	for _, fault := range c.Faults {
		words = append(words, "--fault", fault)
	}
	if c.Target != "" {
		words = append(words, "--target", c.Workloads[0].Redacted().Target[0])
	}
	if c.Plan.Should == rounds.NotHarm {
		words = append(words, "--should", string(rounds.NotHarm))
	}
	if c.Trust {
		words = append(words, "--trust")
	}
	return quote.Words(words...)
}
