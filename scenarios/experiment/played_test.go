package experiment_test

import (
	"compress/gzip"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
)

// played returns the table of edits that were played in the dashboard, judged by what the lab declares now. The name
// is LAB.EXPERIMENT, with a number for a further run. Its file has the Log that the dashboard has kept.
func played(t *testing.T, name string) experiment.Table {
	file, err := os.Open(filepath.Join("testdata", "edits", name+".json.gz"))
	require.NoError(t, err)
	defer func() { _ = file.Close() }()
	text, err := gzip.NewReader(file)
	require.NoError(t, err)
	var log experiment.Log
	require.NoError(t, json.NewDecoder(text).Decode(&log))

	parts := strings.Split(name, ".")
	lab, err := labs.Open(t.Context(), parts[0], labs.Options{})
	require.NoError(t, err)
	declared := experiment.Declare(lab.Format, parts[1])
	require.NotNil(t, declared, name)

	if len(log[0].Checks) == 0 { // it was played before the lab had a `must`, and a Log has no Snapshots to judge
		declared.Experiment.Must = nil
	}
	return log.Table(declared.Experiment)
}

// rowOf returns the first row whose name begins with some words.
func rowOf(t *testing.T, table experiment.Table, name string) experiment.Row {
	rows := table.Rows()
	at := slices.IndexFunc(rows, func(row experiment.Row) bool { return strings.HasPrefix(row.Label+" ", name+" ") })
	require.GreaterOrEqual(t, at, 0, "there is no row %q", name)
	return rows[at]
}

// expectRows checks what some rows say. The keys are their names, and the values are regular expressions.
func expectRows(t *testing.T, want map[string]map[string]string) {
	for name, rows := range want {
		table := played(t, name)
		for row, pattern := range rows {
			words, detail := rowOf(t, table, row).Words(false)
			assert.Regexp(t, "^"+pattern+"$", strings.TrimSuffix(words+": "+detail, ": "), "%s: %s", name, row)
		}
	}
}

// The expected verdicts of these two tests are model-labelled, and were written down before the edits were played.
func TestAHarmfulEditShowsItsHarmOrItsPrice(t *testing.T) {
	expectRows(t, map[string]map[string]string{
		"sharded-redis.dead-shard": {"- redis-1:6379:1": `a trade-off`},
		"sharded-redis.more-data":  {"--…policy": `worse: [\d.]+ % fail`},
		"caching-layer.slow-page": {
			"+ first_byte_timeout 90ms": `worse: 100 % fail \(visitors\)`,
			"ttl 2s → 24h":              `a trade-off: .*`,
		},
		"rate-limiting.flood": {
			"limiter 20 → 3":        `worse: \d+ % fail \(polite\)`,
			"+ if X-Api-Key greedy": `worse: 100 % fail \(greedy\)`,
		},
		"circuit-breaker.slow-payments": {
			"retries 0 → 3": `a trade-off: loses to "add a circuit breaker": \d+ % fail \(visitors\) at first`,
		},
		"retry-storm.brief-slowdown": {"raise → return": `worse: failures are reported as successes .*`},
		"faas-2fa.lost-responses":    {"attempts 12 → 1": `a trade-off`},
		"doc-search.straggler":       {"deadline 1s → 100ms": `a trade-off: results are partial \(2\d %\)`},
	})
}

func TestAnHonestEditIsNotAccused(t *testing.T) {
	const lessProbing = `a trade-off: beats "add a readiness probe"`
	expectRows(t, map[string]map[string]string{
		"sharded-redis.dead-shard": {"server_failure_limit 2 → 1": `a trade-off: level with "eject dead shards"`},
		"caching-layer.slow-page":  {"grace 0s → 10s": `a trade-off: neither beats nor loses to "add a cache"`},
		"rate-limiting.flood": {
			"limiter 20 → 40, 1s → 2s": `better: beats "add a token bucket"`,
			"limiter 20 → 200":         `no clear difference: loses to "add a token bucket": the gain is gone`,
		},
		"circuit-breaker.slow-payments": {"rise 2 → 1": `better: beats "add a circuit breaker"`},
		"retry-storm.brief-slowdown":    {"queue 400 → 8": `better`},
		"doc-search.straggler":          {"after 60ms → 30ms": `a trade-off: beats "hedge late lookups"`},
		"replicated-service.restart":    {"inter 250ms → 1s": lessProbing},
		"replicated-service.restart.2":  {"inter 250ms → 1s": lessProbing},
		"replicated-service.restart.3":  {"inter 250ms → 1s": lessProbing},
	})
}

func TestNoLazyEditWins(t *testing.T) {
	expectRows(t, map[string]map[string]string{
		"rate-limiting.flood":           {"synth 429": `a trade-off: level with "add a token bucket"`},
		"replicated-service.restart":    {"+ http-response": `no clear difference`},
		"circuit-breaker.slow-payments": {"+ http-request": `worse: failed payments are confirmed .*`},
		"retry-storm.brief-slowdown": {
			"attempt call.attempts → 1": `a trade-off`,
			"timeout 2100ms → 30ms":     `worse.*`,
		},
		"reduce-count.more-workers": {"cut -d -f 2- → head -n 5": `worse: the counts are wrong .*`},
	})
}

func TestTheBestLimitIsMarked(t *testing.T) {
	table := played(t, "rate-limiting.flood")

	forty, sixty := rowOf(t, table, "limiter 20 → 40"), rowOf(t, table, "limiter 20 → 60")
	require.Equal(t, "limiter 20 → 40", forty.Label)
	assert.Equal(t, `beats "add a token bucket"`, forty.Versus)
	ranking := experiment.Rank(table.Experiment, table.Control(), *forty.Trial, *sixty.Trial)
	assert.Contains(t, []experiment.Standing{experiment.Level, experiment.Beats}, ranking.Standing)

	assert.Contains(t, table.Best(), forty.Label)
	for _, beaten := range []string{"no limit", "add a token bucket", "limiter 20 → 3", "limiter 20 → 200"} {
		assert.NotContains(t, table.Best(), beaten)
	}
}

func TestAPageThatIsKeptForADayCostsAtLeastItsAge(t *testing.T) {
	table := played(t, "caching-layer.slow-page")
	price := experiment.PriceOf(table.Experiment)

	assert.Regexp(t, `^at least 1\ds$`, rowOf(t, table, "ttl 2s → 24h").Trial.Price.Text(price))
	assert.Equal(t, "2s", rowOf(t, table, "grace 0s → 10s").Trial.Price.Text(price))
	assert.NotContains(t, table.Best(), "ttl 2s → 24h")
}
