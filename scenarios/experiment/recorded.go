package experiment

import (
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/trylist"
)

// Declared is what a replay needs to know about an experiment and its lab.
type Declared struct {
	Experiment format.Experiment         `json:"experiment"`
	About      string                    `json:"about"`
	Variants   map[string]format.Variant `json:"variants,omitempty"`
}

// Declare returns one of a lab's experiments, or nil if it has none with that name. lab can be nil.
func Declare(lab *format.Lab, name string) *Declared {
	if lab == nil {
		return nil
	}
	i := slices.IndexFunc(lab.Experiments, func(e format.Experiment) bool { return e.Name == name })
	if i < 0 {
		return nil
	}

	d := &Declared{Experiment: lab.Experiments[i], About: trylist.About(lab), Variants: map[string]format.Variant{}}
	for name, v := range lab.Variants {
		d.Variants[name] = format.Variant{About: v.About, Views: v.Views}
	}
	return d
}

// Recorded is an experiment whose trials are in a recording.
type Recorded struct {
	Declared

	// Trials has one trial for each of the experiment's Designs.
	Trials []RecordedTrial
}

// RecordedTrial is a trial with the lines that the switch to its design has changed.
type RecordedTrial struct {
	Trial

	Diff []trylist.Line `json:"diff,omitempty"`
}
