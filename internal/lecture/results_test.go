package lecture

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// exported returns the CSV file that w writes.
func (r *room) exported() string {
	r.t.Chdir(r.t.TempDir())
	r.keys("w")
	text, err := os.ReadFile(strings.TrimPrefix(r.notice, "saved "))
	require.NoError(r.t, err)
	return string(text)
}

func TestTheMedianOfTwoVotesIsBetweenThem(t *testing.T) {
	r := roomAt(t, "failing-requests")
	r.votes(1, "20")
	r.votes(1, "80")
	r.watch()
	r.shows(`the room's median: 50 %`)

	r.keys(enter)
	r.shows("Equally common mistakes: too low, too high")
	assert.NotContains(t, r.screen(), "commonest")
}

func TestThePrintedRangeHasNoWrongAnswer(t *testing.T) {
	r := roomOn(t, "tracing", "cost")
	for _, vote := range []string{"212.4", "212.5", "287.5", "288"} {
		r.votes(1, vote)
	}
	r.keys("a", enter)
	r.shows(`\n +212 +█+ +1\n\s+✓ 212.5 to 287.5 +█+ +2\n\s+288 +█+ +1\n`)
}

func TestPhonesAndProjectorNameTheSameSource(t *testing.T) {
	r := roomAt(t, "when-it-dies")
	p := r.join()
	r.keys("a")
	r.shows("The author's answer")
	assert.Contains(t, p.state(), `"source":"The author's answer is"`)

	r.watch()
	r.shows("From a recording")
	assert.Contains(t, p.state(), `"source":"A recorded run measured"`)

	r = roomOn(t, "hot-shard", "split-or-replicate")
	r.keys("a")
	r.shows("From a recording")
	assert.Contains(t, r.join().state(), `"source":"A recorded run measured"`)
}

func TestAFigureThatEqualsTheControlsIsNotCalledWorse(t *testing.T) {
	r := roomOn(t, "deadlines", "pass-on")
	r.watch()
	r.shows(`nest the timeouts +0/s +worse elsewhere:\s+100 % of the requests to database fail`)
}

func TestTheSlidesOfAFixLocateEachHunk(t *testing.T) {
	r := roomOn(t, "etcd-locks", "fence-it")
	r.shows("vault.py, line 7\n", "slide 1/2")
	assert.NotContains(t, r.screen(), "write(owner")
	r.keys(enter)
	r.shows(`(?s)vault.py, line \d+, in def use.*- write\(owner.*\+ +write\(owner`, "slide 2/2")

	r = roomOn(t, "retry-storm", "budget")
	r.keys(enter)
	r.shows(`(?s)def add_tokens.*return True`, "slide 2/3")
	r.keys(enter)
	r.shows(`in def handle.*\n.*\n \+ add_tokens\(BUDGET\)\n.*\n\s*\n retry.py, line`, "slide 3/3")
}

func TestTheCSVKeepsEveryResultThatTheRoomHasSeen(t *testing.T) {
	r := roomAt(t, "failing-requests")
	r.votes(2, "33")
	r.keys("a", back)
	assert.Contains(t, r.exported(), "\nfailing-requests,1,33,2,too low,The author's answer is 43 %,\n")

	r.watch()
	r.watch()
	assert.Regexp(t, `,33,2,too low,A recorded run measured 4\d %,The author's answer is 43 %\n`, r.exported())

	r = roomAt(t, "failing-requests")
	assert.NotContains(t, r.exported(), "failing-requests")
	r.keys("a")
	assert.Contains(t, r.exported(), "\nfailing-requests,1,,0,,The author's answer is 43 %,\n", "after a show of hands")
}

func TestVotesAfterTheAnswerReplaceNoPrediction(t *testing.T) {
	r := roomAt(t, "failing-requests")
	p := r.join()
	for _, step := range []struct {
		vote string
		keys []string
	}{{"10", []string{"s", "v"}}, {"20", []string{"a", "v"}}, {"43", nil}} {
		p.state()
		require.Regexp(t, "^200 ", p.vote(step.vote))
		r.keys(step.keys...)
	}
	r.shows("The vote after the answer is open: 1 vote")

	r.saveForTest()
	r, _ = r.restart("\n")
	r.keys(enter)
	r.shows("vote after the answer: 1 vote", `43 % +█`)
	r.keys(enter, enter)
	r.shows("first vote: 0 of 1 right +second vote: 0 of 1 right")
	r.keys(enter)
	r.shows("vote after the answer: 1 of 1 right", "not predictions")
	assert.Regexp(t, `,1,10,1,too low.*\n.*,2,20,1,too low.*\n.*,after the answer,43,1,close enough`, r.exported())
}

func TestALearnerAloneCannotChangeAPredictionAfterTheAnswer(t *testing.T) {
	r := aloneIn(t, "sharded-redis")
	r.keys("n", "2", "5", enter)
	r.wait(longestReplay)
	r.keys("v")
	r.shows("Your prediction, 25 %, was too low")
}

func TestAResultWaitsUntilTheProjectorShowsIt(t *testing.T) {
	for _, cover := range []string{"j", "?", "m", "q"} {
		r := roomAt(t, "failing-requests")
		p := r.join()
		r.keys("p", cover)
		r.wait(longestReplay)
		assert.NotContains(t, p.state(), `"result"`, cover)

		r.keys(back)
		r.wait(0)
		r.shows("From a recording")
		assert.Contains(t, p.state(), `"result"`, cover)
	}
}

func TestAVoteWhoseResponseWasLostIsConfirmedAfterItsRound(t *testing.T) {
	r := roomAt(t, "failing-requests")
	p := r.join()
	p.vote("33")
	r.keys("s", "v")

	assert.Regexp(t, `^200 .*"earlier":"33 %"`, p.vote("33"))
	assert.Regexp(t, "^409 ", p.vote("44"))
	r.shows("second vote is open: 0 votes")
}
