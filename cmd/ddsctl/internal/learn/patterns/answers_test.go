package patterns

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/goccy/go-yaml"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/answer"
	"github.com/ddsctl/ddsctl/internal/judge/experiment"
	"github.com/ddsctl/ddsctl/labs/format"
)

const reviewedFile = "testdata/reviewed.yaml"

// suspicions returns how the figures may answer the questions of their labs. certain is what a lesson declares.
// Whether the possible ones do is for a person to decide.
func suspicions(t *testing.T, figures []figure) (certain, possible []string) {
	t.Helper()
	for _, f := range figures {
		for _, ex := range f.lab.Format.Exercises {
			pair := fmt.Sprintf("%s, %s, %s", f.lab.Slug, f.experiment.Name, ex.ID)
			switch {
			case ex.Predict == nil:
			case isAnsweredBy(f.lab.Format, ex, f.experiment):
				certain = append(certain, pair)
			case ex.Predict.Number == nil:
				possible = append(possible, pair)
			case slices.ContainsFunc(readings(f, ex.Predict.Number.Unit), rightAnswers(t, ex).Contains):
				possible = append(possible, fmt.Sprintf("%s, %s with %s", pair, f.column.Figure, f.design))
			}
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(certain))), slices.Compact(slices.Sorted(slices.Values(possible)))
}

// isAnsweredBy reports whether a lesson answers a question with an experiment, or with a step that shows its table.
func isAnsweredBy(lab *format.Lab, ex format.Exercise, e format.Experiment) bool {
	answers := []string{e.Name}
	for _, s := range lab.Lesson {
		if s.Experiment == e.Name && s.Show != "" {
			answers = append(answers, s.Show)
		}
	}
	return slices.ContainsFunc(lab.Lesson, func(s format.LessonStep) bool {
		return s.Exercise == ex.ID && slices.Contains(answers, s.AnsweredBy)
	})
}

// rightAnswers returns the numbers that pass a question. It is empty if the number differs from run to run.
func rightAnswers(t *testing.T, ex format.Exercise) answer.Span {
	t.Helper()
	control, err := answer.ControlOf(ex)
	require.NoError(t, err)
	if control == nil {
		return answer.Span{Low: 1}
	}
	return control.Accepted(ex.Predict.Number.Tolerance, control.Right)
}

// readings returns the answers that a learner can take from a figure, in the question's unit.
func readings(f figure, unit string) []float64 {
	text, value := f.text(), f.result.Value
	_, err := time.ParseDuration(experiment.Text(f.column, 1))
	isTime, perSecond := err == nil, map[string]float64{"ms": 1000, "s": 1, "seconds": 1}[unit]
	perHundredRequests := 100 * value / float64(f.result.Requests)

	switch {
	case isTime && perSecond > 0:
		return []float64{value * perSecond}
	case isTime || perSecond > 0:
		return nil
	case strings.HasSuffix(text, "%"): // a miss rate also tells the hit rate
		return []float64{100 * value, 100 - 100*value}
	case unit == "%":
		return []float64{perHundredRequests}
	}
	return []float64{value, value / experiment.Window(f.column).Seconds(), perHundredRequests}
}

func TestNoFigureAnswersAQuestion(t *testing.T) {
	text, err := os.ReadFile(reviewedFile)
	require.NoError(t, err)
	var reasons map[string]string
	require.NoError(t, yaml.Unmarshal(text, &reasons))

	certain, possible := suspicions(t, rendered(t, prose).figures)
	assert.Empty(t, certain, "the lessons answer these questions with these experiments: quote other ones")
	for _, suspicion := range possible {
		assert.NotEmpty(t, reasons[suspicion],
			"%q: leave the figure out, or say in %s why it does not answer the question", suspicion, reviewedFile)
	}
	assert.Subset(t, possible, slices.Collect(maps.Keys(reasons)),
		"remove from %s what no longer applies", reviewedFile)
}

func TestAFigureThatAnswersAQuestionIsFound(t *testing.T) {
	for name, c := range map[string]struct{ quotation, figure, want string }{
		"a time in another unit": {
			`"doc-search" "parallel-lookups" "scatter the words" "a trade-off"`, "Gain",
			"doc-search, parallel-lookups, four-words, median query latency with scatter the words",
		},
		"misses for a hit rate": {
			`"sharded-memcache" "same-memory" "use them as shards" "a trade-off"`, "Gain",
			"sharded-memcache, same-memory, hit-rate, requests that miss the cache with use them as shards",
		},
		"a count for a percentage": {
			`"retry-storm" "brief-slowdown" "add retry budgets" "a trade-off"`, "ControlGain",
			"retry-storm, brief-slowdown, afterwards, later requests that fail with three attempts each",
		},
		"a choice": {
			`"etcd-locks" "process-pause" "check fencing tokens" "better"`, "Table",
			"etcd-locks, process-pause, ever-two",
		},
	} {
		t.Run(name, func(t *testing.T) {
			_, possible := suspicions(t, rendered(t, fmt.Sprintf("{{(quote %s).%s}}", c.quotation, c.figure)).figures)
			assert.Contains(t, possible, c.want)
		})
	}
}

func TestAnExperimentWithWhichALessonAnswersAQuestionIsFound(t *testing.T) {
	certain, _ := suspicions(t, rendered(t, `
		{{(quote "hot-shard" "hot-key" "replicate the shard" "a trade-off").Gain}}
		{{(quote "faas-signup" "slow-newsletter" "use an event pipeline" "a trade-off").Gain}}`).figures)
	want := []string{"faas-signup, slow-newsletter, slow-stage", "hot-shard, hot-key, split-or-replicate"}
	assert.Equal(t, want, certain)
}
