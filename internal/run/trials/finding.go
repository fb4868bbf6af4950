package trials

import "github.com/ddsctl/ddsctl/scenarios/expect"

// This file describes a result of `ddsctl lab test`.

// Finding is the result of one part of the test. A part that could not be tested has the verdict unknown.
type Finding struct {
	// Step is the title of a step, the ID of an exercise, or the name of an experiment.
	Step string `json:"step"`
	// Kind is commands, claim, moment, untouched, wrong, solution, incident, saboteur, design or placebo.
	Kind    string         `json:"kind"`
	Text    string         `json:"text"`
	Verdict expect.Verdict `json:"verdict"`
	Detail  string         `json:"detail,omitempty"`
	// Seconds is how long a learner waits for a step, for the verdict on a solution, or for an experiment's second row.
	Seconds float64 `json:"seconds,omitempty"`
	// Warning is what may be wrong with a part that has passed.
	Warning string `json:"warning,omitempty"`
}
