package labtest

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

func TestASelectedExerciseBringsTheTasksThatItNeeds(t *testing.T) {
	steps := []lesson.Step{
		{ID: "look"},
		{ID: "first", Exercise: &format.Exercise{ID: "first"}},
		{ID: "other", Exercise: &format.Exercise{ID: "other"}},
		{ID: "guess", Exercise: &format.Exercise{ID: "guess", Predict: &format.Predict{}, Needs: []string{"first"}}},
		{ID: "last", Exercise: &format.Exercise{ID: "last", Needs: []string{"guess"}}},
	}
	for only, want := range map[string]string{
		"": "look first other guess last", "lesson": "look first other guess last",
		"last": "first last", "guess other": "first other guess", "incidents": "",
	} {
		var got []string
		for _, s := range chosenParts(strings.Fields(only)).steps(steps) {
			got = append(got, s.ID)
		}
		require.Equal(t, want, strings.Join(got, " "), only)
	}
}

func TestOnlyPartsThatALabHasCanBeSelected(t *testing.T) {
	two := func() []cases.Case { return []cases.Case{{Seed: 1}, {Seed: 2}} }
	require.Equal(t, two()[1:], chosenParts{"case-2"}.cases(two()))
	require.Equal(t, two(), chosenParts{"incidents"}.cases(two()))
	require.Empty(t, chosenParts{"lesson"}.cases(two()))

	require.NoError(t, chosenParts{"case-2", "program"}.check(nil, two(), nil, true))
	for _, name := range []string{"lesson", "program", "case-3", ""} {
		err := chosenParts{name}.check(nil, two(), nil, false)
		require.ErrorContains(t, err, "has no part")
		require.Equal(t, "choose from incidents, case-1, case-2", hint.Of(err))
	}
}

func TestAWalkthroughTriesOnlyTheWrongSolutionsOfNamedTasks(t *testing.T) {
	for want, parts := range map[string]chosenParts{
		"":           {partWalkthrough},
		"eject":      {partWalkthrough, "eject"},
		"eject find": {partWalkthrough, partLesson},
	} {
		tried := parts.wrongSolutions(map[string][]labs.WrongSolution{"eject": {{}}, "find": {{}}})
		require.Equal(t, want, strings.Join(slices.Sorted(maps.Keys(tried)), " "))
	}
	steps := []lesson.Step{{Title: "look"}, {Title: "break"}}
	require.Equal(t, steps, chosenParts{partWalkthrough}.steps(steps))
}

func TestSaboteursAreTriedByDefaultOrIfTheyAreNamed(t *testing.T) {
	steps := []lesson.Step{
		{Exercise: &format.Exercise{ID: "guess", Predict: &format.Predict{}}},
		{Exercise: &format.Exercise{ID: "first"}}, {Exercise: &format.Exercise{ID: "last"}},
	}
	for only, want := range map[string]string{
		"": "first last case-2", "saboteurs": "first last case-2", "saboteurs lesson": "first last",
		"saboteurs last": "last", "saboteurs case-2": "case-2", "lesson incidents": "", "last": "",
	} {
		parts := chosenParts(strings.Fields(only))
		var got []string
		for _, ex := range parts.sabotaged(steps) {
			got = append(got, ex.ID)
		}
		for _, c := range parts.cases([]cases.Case{{Seed: 2, Remedy: &cases.Remedy{}}}) {
			if parts.sabotages(partOf(c), partIncidents) {
				got = append(got, partOf(c))
			}
		}
		require.Equal(t, want, strings.Join(got, " "), only)
	}
}

func TestAnExperimentCanBeTestedAlone(t *testing.T) {
	both := []format.Experiment{{Name: "absence"}, {Name: "crash"}}
	require.Equal(t, both, chosenParts{}.experiments(both))
	require.Equal(t, both, chosenParts{"experiments"}.experiments(both))
	require.Equal(t, both[1:], chosenParts{"experiment-crash"}.experiments(both))
	require.Empty(t, chosenParts{"lesson"}.experiments(both))

	require.NoError(t, chosenParts{"experiment-crash"}.check(nil, nil, both, false))
	require.ErrorContains(t, chosenParts{"experiment-crush"}.check(nil, nil, both, false), "no part")
}
