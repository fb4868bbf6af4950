package format

import (
	"fmt"
	"slices"
)

// Design makes a lab a brief for `ddsctl design`, in which the learner combines parts. The exercises of such a lab are
// its rounds.
type Design struct {
	// Budget is the most that all nodes of a design may cost.
	Budget int `json:"budget" yaml:"budget" jsonschema:"required,minimum=1"`
	// Parts are what a design can consist of.
	Parts []Part `json:"parts" yaml:"parts" jsonschema:"required"`
	// Change is the ID of the last round, if that changes a requirement. It runs by itself, with any design, once the
	// earlier rounds are passed.
	Change string `json:"change,omitempty" yaml:"change,omitempty"`
	// Advice names the labs that teach the way out of failures. The first entry that matches applies.
	Advice []Advice `json:"advice,omitempty" yaml:"advice,omitempty"`
}

// Part is a kind of node that a design can contain.
type Part struct {
	// Name is the service of the Compose file that is its template. A design uses it as the image ddsctl/NAME.
	Name string `json:"name" yaml:"name" jsonschema:"required" names:"service,strict"`
	// About describes it in Markdown.
	About string `json:"about" yaml:"about" jsonschema:"required" wording:"true"`
	// Price is the cost of each node.
	Price int `json:"price" yaml:"price" jsonschema:"required,minimum=1,maximum=1000000"`
	// Capacity is the work that a node does per second. Its program gets it as the variable CAPACITY.
	Capacity int `json:"capacity,omitempty" yaml:"capacity,omitempty" jsonschema:"minimum=1"`
	// Settings are the environment variables that a design may set, with their descriptions.
	Settings map[string]string `json:"settings,omitempty" yaml:"settings,omitempty"`
	// File is the configuration file that a design may replace.
	File string `json:"file,omitempty" yaml:"file,omitempty" jsonschema:"pattern=^/"`
	// Arguments allows a design to set the key command.
	Arguments bool `json:"arguments,omitempty" yaml:"arguments,omitempty"`
	// Example is a few lines to start from.
	Example string `json:"example,omitempty" yaml:"example,omitempty"`
}

// Advice names the lab for a kind of failure.
type Advice struct {
	// Match is a regular expression (RE2) for the text "OBJECTIVE: REASON".
	Match string `json:"match" yaml:"match" jsonschema:"required"`
	// Lab is the name of the lab.
	Lab string `json:"lab" yaml:"lab" jsonschema:"required"`
}

func (c *check) design(l *Lab) {
	if l.Design == nil {
		return
	}
	if len(l.Exercises) == 0 {
		c.add("design", "a brief needs rounds: add them as exercises")
	}
	last := len(l.Exercises) - 1
	if change := l.Design.Change; change != "" && (last < 1 || l.Exercises[last].ID != change) {
		c.add("design.change", "name the id of the last round, which needs another round before it")
	}
	isOther := func(k Check) bool { return k.Command == nil }
	for i, e := range l.Exercises {
		if e.Do == nil || e.Variant != "" || slices.ContainsFunc(e.Checks(), isOther) {
			c.add(fmt.Sprintf("exercises[%d]", i),
				"a round is a task with do and no variant, whose checks are commands")
		}
	}
	for i, advice := range l.Design.Advice {
		c.pattern(fmt.Sprintf("design.advice[%d].match", i), advice.Match)
	}
}
