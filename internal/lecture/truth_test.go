package lecture

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/internal/lecture/poll"
	"github.com/ddsctl/ddsctl/labs/code/answer"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// checkRightRange checks the recorded answer to a question about a number: what is beside it is right, and the room is
// judged as a lesson or homework is.
func checkRightRange(t *testing.T, it *item) {
	o := outcome{seen: *it.recorded}
	require.NoError(t, o.judge(t.Context(), it))
	r, n := o.Result, *it.Exercise.Predict.Number
	measured := poll.Value(r.Answer)
	tolerance := answer.Allowed(n.Tolerance, measured)
	possible := answer.Span{Low: math.Inf(-1), High: math.Inf(1)}.Within(n)

	evidence := evidenceFor(it)
	for step := -15; step <= 15; step++ {
		vote := measured + float64(step)/10*tolerance
		if !possible.Contains(vote) {
			continue
		}

		evidence.Answer = fmt.Sprint(vote)
		isRight := r.Mistake(evidence.Answer) == ""
		assert.True(t, isRight || step < -2 || step > 2, "%s: %g is wrong beside %s", it.ID, vote, r.Answer)
		if isOnBound := min(math.Abs(vote-r.Near.Low), math.Abs(vote-r.Near.High)) < 1e-6; !isOnBound {
			assert.Equal(t, exercise.Grade(*it.Exercise, evidence).Passed(), isRight, "%s: %g", it.ID, vote)
		}
	}

	if it.known != nil && math.Abs(measured-poll.Value(it.known.Answer)) > 0.11*poll.Value(it.known.Answer) {
		assert.Regexp(t, `[Mm]easure`, it.explanation(),
			"%s: explain why the lab can measure %s instead of %s", it.ID, r.Answer, it.known.Answer)
	}
}

func evidenceFor(it *item) exercise.Evidence {
	at := slices.IndexFunc(it.recorded.Notes, func(n recording.Note) bool {
		return n.Step == it.scene.Name && isCommonAttempt(n)
	})
	evidence := it.recorded.Notes[at].Attempt.Evidence
	evidence.Lab = "" // released criteria only keep points
	return evidence
}

// text returns the slide on display as one line.
func (r *room) text() string { return strings.Join(strings.Fields(r.screen()), " ") }

func TestAVoteBesideTheMeasuredAnswerIsRight(t *testing.T) {
	r := roomOn(t, "caching-layer", "gathered").withoutEngine()
	near, far := r.join(), r.join()
	near.vote("0.27")
	far.vote("0.1")
	r.watch()

	r.shows("measured: 0.28 requests/s")
	assert.Regexp(t, `0.27 requests/s, was close enough.*0.4 per second on average.*between 0.25 and 0.5`, near.state())
	assert.Contains(t, far.state(), "0.1 requests/s, was too low")
}

func TestAFixStatesOnlyAProblemThatItDeclares(t *testing.T) {
	r := newRoom(t, "caching-layer/gathered").withoutEngine()
	r.keys(enter)
	r.watch()
	r.keys("n")
	assert.Regexp(t, `The problem: Each time the front page expires.* The change: The cache`, r.text())

	r.item().declared.Problem = ""
	assert.Regexp(t, `The fix: No more waiting \S+ The change: The cache`, r.text())
}

func TestADemonstratedFixHasNoInstructionsForALesson(t *testing.T) {
	r := newRoom(t, "faas-2fa").withoutEngine()
	slides := strings.Join(strings.Fields(strings.Join(r.walk(), " ")), " ")
	assert.Regexp(t, `The problem: After a lost response.* The change: An idempotency key .* recognize a retry`, slides)
	assert.NotContains(t, slides, "The step ends")
}

func TestACardAnswersTheQuestionAboveIt(t *testing.T) {
	r := roomOn(t, "ssl-termination", "who-reads").withoutEngine()
	r.watch()
	assert.Regexp(t, `Who can read the number.*log of Varnish: ReqURL /424242.*TLS ends at nginx`, r.text())
	assert.NotContains(t, r.text(), "lookups")

	r = roomOn(t, "hot-shard", "split-or-replicate").withoutEngine()
	r.keys("a")
	assert.Regexp(t, `Does splitting .*▶ Both replicas serve the hot page.* A split divides the keys`, r.text())
}
