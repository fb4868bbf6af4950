package lecture

import (
	"io"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
)

const pageDown = "\x1b[6~"

// savedWithVotes returns a lecture that was saved during its first vote.
func savedWithVotes(t *testing.T, votes int) *room {
	r := roomAt(t, "failing-requests")
	r.votes(votes, "33")
	r.saveForTest()
	return r
}

func TestAStrayKeyDoesNotAnswerTheOfferToResume(t *testing.T) {
	again, printed := savedWithVotes(t, 3).restart(pageDown + "\n\n")
	assert.Equal(t, 2, strings.Count(printed, "Resume it at the same addresses? [Y/n]"))
	again.shows("is open: 3 votes")
}

func TestAnUnansweredOfferChangesNothing(t *testing.T) {
	r := savedWithVotes(t, 3)
	silent := console.New(strings.NewReader(""), io.Discard, io.Discard)
	require.Error(t, newRoom(t, r.arguments...).offerToResume(t.Context(), silent))

	again, _ := r.restart("\n")
	again.shows("is open: 3 votes")
}

func TestAnOldLectureIsResumedOnlyAfterAYes(t *testing.T) {
	r := roomAt(t, "failing-requests")
	r.votes(3, "33")
	r.clock = time.Now().Add(-sameSitting)
	r.saveForTest()

	again, printed := r.restart("\n")
	assert.Contains(t, printed, "[y/N]")
	assert.Empty(t, again.history)
	again, _ = r.restart("y\n")
	again.shows("is open: 3 votes")
}

func TestALectureThatWasSetAsideCanBeResumed(t *testing.T) {
	r := savedWithVotes(t, 3)
	fresh, _ := r.restart("n\n")
	fresh.keys(enter)
	fresh.votes(1, "50")
	fresh.saveNow()
	again, printed := r.restart("3\n2\n")
	assert.Regexp(t, `1: .*with 1 voter.\n2: .*with 3 voters.\n.*Enter: 1.*first: 1, 2, n`, printed)
	again.shows("is open: 3 votes")

	again, printed = r.restart("2\n")
	assert.NotContains(t, printed, "3: ", "no lecture is there twice")
	again.shows("is open: 1 vote")
}

func TestEnterResumesALectureThatWasDeclinedByMistake(t *testing.T) {
	r := savedWithVotes(t, 3)
	fresh, _ := r.restart("n\n")
	fresh.saveNow()
	again, printed := r.restart("\n")
	assert.Contains(t, printed, "[Y/n]")
	again.shows("is open: 3 votes")

	fresh, _ = r.restart("n\n")
	fresh.keys(enter)
	fresh.saveNow()
	again, printed = r.restart("\n")
	assert.Regexp(t, `1: .*with 0 voters.\n2: .*with 3 voters.\n.*Enter: 2`, printed)
	again.shows("is open: 3 votes")
}

func TestACompleteLectureIsNotOfferedButKeepsItsVotes(t *testing.T) {
	for _, ending := range [][]string{{"q"}, {back, "q", "q"}} {
		r := newRoom(t, "sharded-redis/failing-requests").withoutEngine()
		r.walk()
		r.shows("It is complete")
		r.keys(ending...)
		r.saveForTest()

		var printed strings.Builder
		r.keepVotesIfComplete(console.New(nil, io.Discard, &printed))
		exported, err := os.ReadFile(strings.TrimSpace(strings.TrimPrefix(printed.String(), "the votes are in")))
		require.NoError(t, err)
		assert.Contains(t, string(exported), "close enough")

		for range 2 {
			again, asked := r.restart("")
			assert.NotContains(t, asked, "Resume")
			assert.Empty(t, again.history)
		}
	}
}

func TestALectureOfAnEarlierVersionIsOfferedUnlessItHasReachedItsEnd(t *testing.T) {
	for steps, isOffered := range map[int]bool{1: false, 2: true} {
		r := newRoom(t, "sharded-redis/failing-requests").withoutEngine()
		r.walk()
		for range steps {
			r.keys(back)
		}
		r.saveForTest()
		text, err := os.ReadFile(r.file())
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(r.file(), regexp.MustCompile(`,"complete":\w+`).ReplaceAll(text, nil), 0o600))

		_, printed := r.restart("\n")
		assert.Equal(t, isOffered, strings.Contains(printed, "Resume"), printed)
	}
}

func TestSkippingToTheEndLosesNoOpenVote(t *testing.T) {
	r := roomAt(t, "failing-requests")
	r.votes(3, "33")
	r.keys("n")
	r.shows("The same command resumes it")
	r.keys("q")
	r.saveForTest()

	again, _ := r.restart("\n")
	again.shows("is open: 3 votes")
}

func TestAPhoneKeepsItsIdentityInAnotherLecture(t *testing.T) {
	r := roomAt(t, "failing-requests")
	p := r.join()
	p.vote("33")
	r.saveForTest()

	again, _ := r.restart("\n")
	for _, p.room = range []*room{roomOn(t, "rate-limiting", "refused"), again} {
		if cookie := p.send("GET", "/", "").Header().Get("Set-Cookie"); cookie != "" {
			p.cookie = cookie
		}
		p.state()
		assert.Regexp(t, "^200 ", p.vote("44"))
	}
	again.shows("is open: 1 vote")

	p.cookie = "ddsctl-voter=terminal"
	assert.NotContains(t, p.send("GET", "/", "").Header().Get("Set-Cookie"), "terminal")
}
