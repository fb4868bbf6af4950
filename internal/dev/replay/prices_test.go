package replay

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

func TestEveryExperimentOfTheCatalogueHasAConditionAndAPrice(t *testing.T) {
	for _, s := range experiments(t) {
		declared, _, err := opened(t, s).Declared(t.Context())
		require.NoError(t, err)

		e := declared.Experiment
		assert.NotEmpty(t, e.Condition, "%s: name the setting that decides its result in condition", s.Name())
		assert.True(t, e.Price != nil || e.PriceInWords != "", "%s: add price or price_in_words", s.Name())
	}
}

// belowResolution matches a figure that is too small to be printed, or a time that is shorter than its noise.
var belowResolution = regexp.MustCompile(`^<|µs$`)

// hasAnHonestTable checks that the dashboard shows the condition of an experiment, and that its price is either words
// or a column that measures something.
func hasAnHonestTable(t *testing.T, s Subject, r recording.Recording, transcript Transcript) {
	declared, _, err := s.Declared(t.Context())
	require.NoError(t, err)
	e := declared.Experiment

	assert.Contains(t, transcript.Text, e.Condition)
	if e.Price == nil {
		assert.Contains(t, transcript.Text, "Price (not measured): ")
		assert.NotContains(t, transcript.Text, "price: ")
		return
	}

	measuresSomething := slices.ContainsFunc(r.Tried(declared).Trials, func(trial experiment.RecordedTrial) bool {
		return !belowResolution.MatchString(trial.Price.Text(experiment.PriceOf(e)))
	})
	assert.True(t, measuresSomething, "%q is too small to measure in every row: use price_in_words", e.Price.Figure)
}

// withPrice returns a copy of a subject's lab in which its only measured price is replaced, and whose designs have no
// costs unless the replacement is measured.
func withPrice(t *testing.T, name, replacement string) Subject {
	s := copied(t, name)
	path := filepath.Join(s.Dir, "lab.yaml")
	text, err := os.ReadFile(path)
	require.NoError(t, err)

	price := regexp.MustCompile(`(?m)^    price:.*\n(?:     .*\n)+`)
	require.Len(t, price.FindAll(text, -1), 1)
	text = price.ReplaceAllLiteral(text, []byte("    "+replacement+"\n"))
	if !strings.HasPrefix(replacement, "price:") {
		text = regexp.MustCompile(`(?m)^ +costs: .*\n|, costs: \w+`).ReplaceAll(text, nil)
	}

	require.NoError(t, os.WriteFile(path, text, 0o644))
	return s
}

func TestARecordingSurvivesTheLossOfItsPriceButNoOtherChange(t *testing.T) {
	const words = "price_in_words: It is dear."
	for _, name := range []string{
		"queue-autoscaling.experiment-burst",             // its price is measured in the same window
		"optional-dependency.experiment-slow-dependency", // and this one in a second phase
	} {
		r, dropped := shared(t, name), withPrice(t, name, words)
		require.NoError(t, checkCurrent(t, dropped, r))

		measured, err := opened(t, named(t, name)).Judge(t.Context(), r)
		require.NoError(t, err)
		judged, err := dropped.Judge(t.Context(), r)
		require.NoError(t, err)
		assert.Empty(t, judged.Mistakes)

		const labelAndGain = 2 + 24 + 1 + 10
		for i, line := range judged.Lines[1:] {
			assert.Equal(t, measured.Lines[i+1][:labelAndGain], line[:labelAndGain])
		}

		assert.Error(t, checkCurrent(t, withPrice(t, name, "price: {figure: a, value: p50, worth: b}"), r))
		assert.Error(t, checkCurrent(t, withPrice(t, name, words+"\n    noise: 7"), r))
	}
}
