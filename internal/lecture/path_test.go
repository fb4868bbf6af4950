package lecture

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/review"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// guessThrough works through a recorded lesson with the answer A, or with 1. It returns the titles of the questions
// whose slides have called the guess wrong.
func (r *room) guessThrough() (missed []string) {
	wrong := regexp.MustCompile(`Your prediction, [^*]*was (wrong|too low|too high)`)
	for steps := 0; r.cover == uncovered; steps++ {
		require.Less(r.t, steps, 100, "the lesson does not end")
		require.NotContains(r.t, r.screen(), "Enter undo")

		if it := r.item(); r.isTyping() && it.question.Options != nil {
			r.keys("a")
		} else if r.isTyping() {
			r.keys("1")
		}
		r.keys(enter)
		r.wait(longestReplay)

		if title := r.item().Title; wrong.MatchString(r.screen()) && !slices.Contains(missed, title) {
			missed = append(missed, title)
		}
	}
	return missed
}

func TestTheRecordingsLeadFromTheReadmesFirstLessonToTheEndOfThePath(t *testing.T) {
	useTemporaryState(t)
	readme, err := os.ReadFile("../../README.md")
	require.NoError(t, err)
	slug := regexp.MustCompile(`ddsctl lab (?:up|down) ([a-z-]+)`).FindStringSubmatch(string(readme))[1]

	var taken []*labs.Lab
	var order, missed []string
	for slug != "" {
		require.NotContains(t, order, slug, "the path goes in a circle")
		r := aloneIn(t, slug)
		missed = append(missed, r.guessThrough()...)
		taken, order = append(taken, r.lab), append(order, slug)

		if r.nextLab == "" {
			r.shows("a look back", "Enter look back")
		}
		r.keys(enter)
		require.True(t, r.finished && r.movesOn, slug)
		require.NoError(t, r.rememberWatched(slug))
		slug = r.nextLab
	}
	assert.Equal(t, "sharded-redis https-sidecar replicated-service caching-layer hot-shard doc-search faas-2fa "+
		"etcd-locks reduce-count retry-storm", strings.Join(order, " "))

	text, err := review.Surprises(taken)
	require.NoError(t, err)
	require.NotEmpty(t, missed)
	for _, title := range missed {
		assert.Regexp(t, regexp.QuoteMeta(title)+`.* Your prediction: .+\. The result: \*.+\*\. .+`, text)
	}
	tables := review.Tables(t.Context(), taken)
	for _, slug := range order {
		assert.Regexp(t, slug+`:\*\* .*\(recorded\)`, tables, "each lab has a table")
	}
}
