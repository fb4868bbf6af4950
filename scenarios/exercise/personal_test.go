package exercise

import (
	"fmt"
	"maps"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/answer"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// line is the right answer of a personal question: factor × parameter + offset.
type line struct {
	parameter      string
	factor, offset float64
}

var rightAnswers = map[string]line{
	"https-sidecar/price-of-a-handshake": {"rate", 16, 0},
	"https-sidecar/who-notices":          {"visitors", 1, 5},
	"sharded-redis/failing-requests":     {"rate", 0.44, 0},
	"replicated-service/while-it-starts": {"rate", 1.0 / 3, 0},
	"replicated-service/one-less":        {"rate", 1, -200},
	"hot-shard/its-share":                {"requests", 0.51, 0},
	"hot-shard/who-fails":                {"requests", 0.25, 0},
	"doc-search/four-words":              {"delay", 2, 30},
	"faas-2fa/too-many":                  {"people", 1.0 / 3, 0},
	"etcd-locks/holder-dies":             {"orders", 2.75, 0},
	"reduce-count/combiner":              {"megabytes", 11.7, 0},
	"retry-storm/multiplied":             {"rate", 27, 0},
	"retry-storm/afterwards":             {"rate", 1, 0},
	"retry-storm/short-queue":            {"rate", 1, 0},
}

// A neighbour's answer is right only for a student who has drawn the same value, which is at most one in eight. That
// also holds if the measurement is off by a third of the tolerance.
func TestOnTheShortPathTheAnswerForOtherParametersIsWrong(t *testing.T) {
	entries, err := labs.Catalogue()
	require.NoError(t, err)
	questions := 0
	for _, entry := range entries {
		// The answers of caching-layer hardly depend on the rate, so a neighbour's would be right.
		if !entry.ShortPath || entry.Slug == "caching-layer" {
			continue
		}
		lab, err := labs.Open(t.Context(), entry.Slug, labs.Options{})
		require.NoError(t, err)
		for _, ex := range lab.Format.Exercises {
			if ex.Predict != nil && ex.Predict.Number != nil {
				questions++
				t.Run(lab.Slug+"/"+ex.ID, func(t *testing.T) { checkNeighbours(t, ex, rightAnswers[lab.Slug+"/"+ex.ID]) })
			}
		}
	}
	require.Len(t, rightAnswers, questions)
}

func checkNeighbours(t *testing.T, common format.Exercise, right line) {
	require.NotNil(t, common.Personal)
	require.False(t, common.Personal.Explanation.IsZero(), "the common explanation states the common numbers")
	require.GreaterOrEqual(t, len(common.Personal.Parameters[right.parameter]), 8)
	rightFor := func(values map[string]string) float64 {
		v, err := strconv.ParseFloat(values[right.parameter], 64)
		require.NoError(t, err)
		return right.factor*v + right.offset
	}
	samples := common.Personal.Samples()
	for i, mine := range samples {
		ex, err := common.With(mine)
		require.NoError(t, err)
		why, err := ex.Explanation.Open(ex.ID)
		require.NoError(t, err)
		require.NotContains(t, fmt.Sprint(ex.Text, ex.Hints, why), "{{")
		require.Contains(t, strings.Fields(ex.Text), mine[right.parameter])
		require.NoError(t, CheckAnswer(ex, fmt.Sprintf("%.1f", rightFor(mine))))
		tolerance := ex.Predict.Number.Tolerance
		if control, _ := answer.ControlOf(ex); control != nil {
			assert.InDelta(t, rightFor(mine), control.Right, answer.Allowed(tolerance, control.Right)/3, mine)
		}
		for k, theirs := range samples {
			for _, off := range []float64{-1.0 / 3, 0, 1.0 / 3} {
				measured := rightFor(mine) + off*answer.Allowed(tolerance, rightFor(mine))
				accepted := answer.Around(tolerance, measured).Contains(rightFor(theirs))
				assert.Equal(t, k == i, accepted, "%v and %v", mine, theirs)
			}
		}
	}
}

const overloaded = `version: 1
title: T
workloads: [{name: shop, target: "redis://proxy:6379", arrival: {process: poisson, rate: 50}}]
exercises:
  - id: fails
    title: Fails
    text: What percentage fails?
    predict:
      number: {unit: "%", measure: {value: errors, scale: 100}, tolerance: {absolute: 5}}
    personal:
      parameters: {rate: [100, 200], node: [redis-1, redis-2], delay: [50, 150]}
      text: "{{rate}} {{node}} {{delay}}"
      number:
        measure:
          steps: [{traffic: {rate: "{{rate}}"}}, {inject: [kill, "{{node}}"]}, {inject: [delay, "client->proxy", --delay, "{{delay}}ms"]}]
`

// honestEvidence returns the evidence of a student in whose lab half of the requests fail.
func honestEvidence(t *testing.T, common format.Exercise, seed string) Evidence {
	ex, err := common.For(seed)
	require.NoError(t, err)
	p, rate := ex.Drawn.Parameters, ex.Predict.Number.Measure.Steps[0].Traffic.Rate
	s := Sample{From: time.Unix(1000, 0), To: time.Unix(1010, 0)}
	for at := s.From; at.Before(s.To); at = at.Add(time.Second) {
		s.Snapshots = append(s.Snapshots, telemetry.Snapshot{Time: at.Add(time.Second), Window: time.Second,
			Nodes:   []telemetry.Node{{Name: "redis-1"}, {Name: "redis-2"}},
			Traffic: []telemetry.Traffic{{Since: at, Workload: "shop", Asked: 1.1 * rate, Achieved: rate, Succeeded: rate / 2}},
			Faults:  []telemetry.Fault{{Kind: "kill", Nodes: []string{p["node"]}}, {Kind: "delay", Detail: p["delay"] + "ms"}}})
	}
	return Evidence{Exercise: ex.ID, Seed: seed, Parameters: p, Answer: "50", Measure: &s}
}

func TestEditingTheParametersOfANeighboursEvidenceIsNotEnough(t *testing.T) {
	lab, err := format.Decode("lab.yaml", []byte(overloaded))
	require.NoError(t, err)
	ex := lab.Exercises[0]
	neighbour, reasons := honestEvidence(t, ex, "neighbour"), map[string]bool{}
	for seed := range 50 {
		own := honestEvidence(t, ex, fmt.Sprint(seed))
		require.True(t, Grade(ex, own).Passed(), "%v", Grade(ex, own))
		if maps.Equal(own.Parameters, neighbour.Parameters) {
			continue
		}
		edited := neighbour
		edited.Seed = own.Seed
		require.Equal(t, expect.Fails, Grade(ex, edited).Verdict)
		edited.Parameters = own.Parameters
		result := Grade(ex, edited)
		require.False(t, result.Passed())
		require.Zero(t, result.Points)
		require.Contains(t, result.Checks[0].Why, "the measurement does not fit the parameters")
		reasons[result.Checks[0].Why] = true
	}
	require.Len(t, reasons, 3, "the rate, the node and the delay")
}
