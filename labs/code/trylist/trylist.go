// Package trylist describes what the dashboard offers for a running lab: its try list, its variants and the files that
// a user can edit. The application implements Controls, and the dashboard calls it.
package trylist

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

const (
	// MaxEntries is the length of the longest list with one experiment.
	MaxEntries = 6
	// minOthers is the number of other entries that have room beside several experiments.
	minOthers = 3
)

// Of returns a lab's try list: the failures and designs of its experiments, and then its other entries with a label. If
// there are none, the list has the lab's variants and commands. Each experiment has all of its designs, also those that
// an earlier one has.
func Of(lab *format.Lab) []format.Try {
	var list []format.Try
	others := minOthers
	for _, e := range lab.Experiments {
		own := OfExperiment(e)
		list, others = append(list, own...), max(others, len(own))
	}
	limit := MaxEntries
	if len(lab.Experiments) > 1 {
		limit = len(list) + others
	}

	for _, t := range lab.Try {
		repeats := func(old format.Try) bool {
			return old.Label == t.Label || (t.Variant != "" && old.Variant == t.Variant)
		}
		if t.Label != "" && !slices.ContainsFunc(list, repeats) {
			list = append(list, t)
		}
	}
	if len(list) == 0 {
		list = derived(lab)
	}

	list = list[:min(len(list), limit)]
	for i, t := range list {
		list[i].About = cmp.Or(t.About, lab.Variants[t.Variant].About)
	}
	return list
}

// OfExperiment returns the entries for the failure of an experiment, and for its designs except the control.
func OfExperiment(e format.Experiment) []format.Try {
	list := []format.Try{{Label: e.Label, About: e.About}}
	for i, d := range e.Designs {
		if i > 0 {
			list = append(list, format.Try{Label: d.Label, Variant: d.Variant})
		}
	}
	return list
}

func derived(lab *format.Lab) (list []format.Try) {
	for _, name := range slices.Sorted(maps.Keys(lab.Variants)) {
		list = append(list, format.Try{Label: "variant " + name, Variant: name})
	}
	for _, t := range lab.Try {
		if !strings.HasPrefix(t.Run, "ddsctl lab show ") { // the guide has its own page
			t.Label = strings.TrimPrefix(t.Run, "ddsctl ")
			list = append(list, t)
		}
	}
	return list
}

// About returns the first sentence of a lab's summary, without its full stop, or else the lab's title.
func About(lab *format.Lab) string {
	first, _, _ := strings.Cut(strings.Join(strings.Fields(lab.Summary), " "), ". ")
	return cmp.Or(strings.TrimSuffix(first, "."), lab.Title)
}
