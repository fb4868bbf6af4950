package lecture

import (
	"fmt"
	"math"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/lecture/poll"
	"github.com/ddsctl/ddsctl/labs/code/answer"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// ruledOut are answers that a tolerance alone would accept, although they come from a typical mistake or contradict
// the question.
var ruledOut = map[string][]float64{
	"caching-layer/gathered":             {0.1, 0.7},
	"caching-layer/hit-rate":             {80},
	"doc-search/four-words":              {10, 19},
	"etcd-cluster/write-gap":             {2000, 2500},
	"etcd-leases/cut-off":                {200, 400},
	"etcd-locks/holder-dies":             {1500, 4000},
	"faas-decorator/data-in-memory":      {800},
	"git-paas/how-long":                  {0.5, 2},
	"git-paas/what-the-check-misses":     {100.0 / 3},
	"hot-shard/who-fails":                {15},
	"https-sidecar/who-notices":          {100.0 * 60 / 105},
	"image-pipeline/how-well":            {95},
	"kafka-pubsub/no-leader":             {3, 4},
	"model-serving/one-by-one":           {2.5},
	"model-serving/patient":              {1500},
	"mysql-health/backup":                {33},
	"rate-limiting/refused":              {75},
	"reduce-count/combiner":              {15, 16},
	"reduce-histogram/how-wide":          {100.0 * 50 / 120},
	"reduce-sum/mean-of-means":           {100},
	"replicated-service/one-less":        {10},
	"replicated-service/while-it-starts": {25},
	"replicated-shards/a-whole-shard":    {25},
	"retrieval/found":                    {75},
	"retry-storm/multiplied":             {243},
	"service-broker/failover":            {3, 4, 7},
	"session-tracking/by-remainder":      {200.0 / 3},
	"session-tracking/on-return":         {100.0 / 3},
	"sharded-memcache/a-shard-less":      {63 - 33, 50},
	"sharded-memcache/hit-rate":          {70},
	"sharding-proxy/moved-by-consistent": {33, 100.0 / 3},
	"sharding-proxy/moved-by-modulo":     {200.0 / 3, 68},
	"signup-flow/letters-too-many":       {100.0 * 20 / 120},
	"topz/the-limit":                     {30},
	"tracing/head":                       {2},
}

func mistakesOf(t *testing.T, slug string, ex format.Exercise) []float64 {
	control, err := answer.ControlOf(ex)
	require.NoError(t, err)
	require.NotEmpty(t, control.Wrong, "%s/%s names no typical mistake", slug, ex.ID)
	if ex.Drawn != nil {
		return control.Wrong
	}
	return slices.Concat(control.Wrong, ruledOut[slug+"/"+ex.ID])
}

// checkMistakes checks the result of a lecture.
func checkMistakes(t *testing.T, slug string, r *poll.Result) {
	for _, wrong := range mistakesOf(t, slug, r.Exercise) {
		mistake := r.Mistake(fmt.Sprint(wrong))
		assert.NotEmpty(t, mistake, "%s: %g is right after the measurement %s", r.ID, wrong, r.Answer)
		assert.NotEmpty(t, r.Reply(mistake), "%s: %g gets no reply", r.ID, wrong)
	}
}

// Lessons and homework are graded by exercise.Grade.
func TestNoQuestionOfTheCatalogueAcceptsAMistake(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)

	var numeric []string
	for _, entry := range catalogue {
		exercises, err := labs.Exercises(entry.Slug)
		require.NoError(t, err)

		for _, ex := range exercises {
			if ex.Predict == nil || ex.Predict.Control.IsZero() {
				continue
			}
			numeric = append(numeric, entry.Slug+"/"+ex.ID)
			checkGrades(t, entry.Slug, ex)

			if ex.Personal == nil {
				continue
			}
			for _, values := range ex.Personal.Samples() {
				personal, err := ex.With(values)
				require.NoError(t, err)
				checkGrades(t, entry.Slug, personal)
			}
		}
	}

	for name := range ruledOut {
		assert.Contains(t, numeric, name)
	}
}

func checkGrades(t *testing.T, slug string, ex format.Exercise) {
	control, err := answer.ControlOf(ex)
	require.NoError(t, err)
	n := *ex.Predict.Number
	n.Measure = format.Measure{Command: &format.Command{}}
	ex.Predict = &format.Predict{Number: &n, Control: ex.Predict.Control}
	grade := func(guess, measured float64) exercise.Result {
		sample := &exercise.Sample{Ran: true, Output: fmt.Sprintf("%f", measured)}
		return exercise.Grade(ex, exercise.Evidence{Answer: fmt.Sprint(guess), Measure: sample})
	}

	name := fmt.Sprintf("%s/%s with the right number %g", slug, ex.ID, control.Right)
	assert.True(t, grade(control.Right, control.Right).Passed(), name)
	for _, wrong := range mistakesOf(t, slug, ex) {
		result := grade(wrong, control.Right)
		assert.Equal(t, expect.Fails, result.Verdict, "%s: %g", name, wrong)
		assert.NotEmpty(t, result.Misconception(ex), "%s: %g gets no reply", name, wrong)
	}

	for step := -20.0; step <= 20; step++ {
		measured := control.Right + step/10*answer.Allowed(n.Tolerance, control.Right)
		measured = max(0, math.Round(measured*1000)/1000)
		assert.NotEqual(t, expect.Fails, grade(measured, measured).Verdict, "%s: the measurement %g", name, measured)
		for _, wrong := range control.Wrong {
			assert.False(t, grade(wrong, measured).Passed(), "%s: %g after the measurement %g", name, wrong, measured)
		}
	}
}
