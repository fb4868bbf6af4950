package replay

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/learn/recording/builtin"
)

// showsItsQuestions checks that each step that answers a question has a card with it, and that no card lacks the rows
// that its step declares.
func showsItsQuestions(t *testing.T, s Subject, r recording.Recording) {
	for _, step := range r.Played(builtin.StepsOf(t.Context(), s.Opened)) {
		if step.Demonstration != nil {
			assert.True(t, step.Card.HasBars(), "a reading of %s was not taken, or a claim fails", step.Name)
		}
		if step.Decides != "" || step.Question != nil {
			assert.True(t, step.Card != nil && step.Card.Question != "", "%s has no card with its question", step.Name)
		}
		supportsItsConclusion(t, s.Opened.Format, step)
	}
}

func TestACardShowsItsQuestionAndWhatDecidesIt(t *testing.T) {
	for name, want := range map[string]string{
		"mysql-health/Fill the disk": `Which statements fail\? SELECT succeeds: orders: \d+ ` +
			`UPDATE succeeds: rows changed: 1 INSERT fails: Error 1114 .* is full`,
		"kafka-pubsub/Kill a consumer": `What happens to these orders\? .*lost: 0 orders .*more than once: [1-9]`,
		"etcd-cluster/Cut off":         `a write\? succeed: 0/s .*an error: 0[.\d]*/s .*until the timeout: [1-9]\d`,
		"faas-2fa/The gateway is down": `which code\? new logins: [\d.]+/s .*new codes stored: [1-9]\d`,

		"reduce-count/A worker and the queue die": `words count\? .*machine: 791450 words .*crash: 791450 words`,
		"rate-limiting/Two limiters at work":      `get through\? its limit \(given\): 20/s .*measured: [2-4]\d/s`,
		"sharding-proxy/what-the-store-pays":      `the store\? with warm caches \(given\): 0 % .*measured: \d\d %`,
		"topz/which-one":                          `the most CPU\? measured: \d+ ▶ That is the PID of worker-b`,
	} {
		assert.Regexp(t, want, cardOf(t, name), name)
	}
}

func TestACardNamesItsCauseAndItsDecisiveMoment(t *testing.T) {
	for name, want := range map[string]string{
		"faas-2fa/too-many": `A retry can lose its response too`,
		"faas-2fa/The same loss, with an idempotency key": `─ recorded: lose 1 in 4 responses`,
		"etcd-locks/two-owners":                           `ended .*woke up`,
		"queue-autoscaling/A rush":                        `arrival rate .*The arrival rate shows the burst`,
	} {
		assert.Regexp(t, want, cardOf(t, name), name)
	}
}

func TestACardHasNothingOfItsSetUp(t *testing.T) {
	for name, unwanted := range map[string]string{
		"hot-shard/Split the hot shard":              `↓|errors`,
		"config-sidecar/The sidecar misses a change": `green`,
		"rate-limiting/Without a limit":              `↑|the same`,
		"mysql-health/A shallow check":               `▶adapter [^━]*▚`,
		"circuit-breaker/What a buyer sees":          `buyers ▚`,
		"git-paas/take-it-back":                      `\bv1\b`,
		"version-skew/contract":                      `version 1`,
		"tracing/head":                               `: 1 slow requests`,
	} {
		assert.NotRegexp(t, unwanted, cardOf(t, name), name)
	}
}

// cardOf returns the card of LAB/STEP in one line.
func cardOf(t *testing.T, name string) string {
	lab, step, _ := strings.Cut(name, "/")
	return strings.Join(strings.Fields(lessonOf(t, lab).held(t, step)), " ")
}
