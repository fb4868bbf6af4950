package trylist

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

func TestALabWithoutLabelsOffersItsVariantsAndCommands(t *testing.T) {
	lab := &format.Lab{
		Try:      []format.Try{{Run: "ddsctl lab scale web=2"}, {Run: "ddsctl lab show mine"}},
		Variants: map[string]format.Variant{"fast": {About: "with a cache"}},
	}
	require.Equal(t, []format.Try{
		{Label: "variant fast", Variant: "fast", About: "with a cache"},
		{Label: "lab scale web=2", Run: "ddsctl lab scale web=2"},
	}, Of(lab))
}

func TestExperimentsComeFirstAndReplaceTheEntriesThatTheyRepeat(t *testing.T) {
	designs := []format.Candidate{{Label: "plain"}, {Label: "add a cache", Variant: "fast"}}
	lab := &format.Lab{
		Experiments: []format.Experiment{{Label: "overload it", Designs: designs}},
		Try:         []format.Try{{Run: "a"}, {Run: "b", Label: "B"}, {Label: "go fast", Variant: "fast"}},
		Variants:    map[string]format.Variant{"fast": {About: "with a cache"}},
	}
	require.Equal(t, []format.Try{
		{Label: "overload it"}, {Label: "add a cache", Variant: "fast", About: "with a cache"}, {Run: "b", Label: "B"},
	}, Of(lab))
}

func TestAboutIsTheFirstSentence(t *testing.T) {
	require.Equal(t, "It takes 0.5 s", About(&format.Lab{Summary: "It takes\n0.5 s. Then it dies."}))
	require.Equal(t, "Mine", About(&format.Lab{Title: "Mine"}))
}

func TestEachOfTwoExperimentsHasAllItsDesignsAndLeavesRoomForOtherEntries(t *testing.T) {
	designs := []format.Candidate{{Label: "plain"}, {Label: "add a cache", Variant: "fast"}}
	lab := &format.Lab{
		Experiments: []format.Experiment{{Label: "overload", Designs: designs}, {Label: "kill", Designs: designs}},
		Try:         []format.Try{{Label: "A"}, {Label: "B"}, {Label: "C"}, {Label: "D"}},
	}
	var labels []string
	for _, entry := range Of(lab) {
		labels = append(labels, entry.Label)
	}
	require.Equal(t, []string{"overload", "add a cache", "kill", "add a cache", "A", "B", "C"}, labels)

	setup := Setup{Experiments: lab.Experiments}
	role, _ := setup.RoleAt(3)
	require.Equal(t, Role{lab.Experiments[1], 1}, role)
	_, found := setup.RoleAt(4)
	require.False(t, found)
}
