package lecture

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/adrg/xdg"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/labtest"
	"github.com/ddsctl/ddsctl/internal/learn/recording"
)

func TestADoubleEnterLeavesTheVoteOpen(t *testing.T) {
	r := roomAt(t, "failing-requests")
	r.press(t.Context(), "\r")
	r.shows("first vote is open")
}

func TestScrollingChangesNothing(t *testing.T) {
	r := roomAt(t, "failing-requests").withoutEngine()
	r.votes(1, "33")
	r.keys(down, down, down, down, up, up)
	r.shows("first vote is open: 1 vote")
}

func TestAVoteThatWasClosedTooEarlyGoesOn(t *testing.T) {
	for _, slip := range [][]string{{enter, back}, {back, enter}, {"p", back}, {"n", back}, {"q", back}} {
		r := roomAt(t, "failing-requests")
		r.votes(3, "33")
		late := r.join()

		r.keys(slip...)
		assert.Regexp(t, "^200 ", late.vote("44"), slip)
		assert.NotContains(t, late.state(), `"result"`)
		r.shows("first vote is open: 4 votes")
	}
}

func TestOnlyVOpensAVoteOnceTheAnswerIsKnown(t *testing.T) {
	r := roomAt(t, "failing-requests")
	r.votes(3, "33")
	late := r.join()

	for _, keys := range [][]string{{"a", back}, {back, enter}, {enter, back}} {
		r.keys(keys...)
		assert.Regexp(t, "^409 .*closed", late.vote("44"), keys)
		r.shows(`What\s+percentage`, "first vote: 3 votes", "v opens a separate one", "Enter show the result")
	}

	r.keys("v")
	late.state()
	assert.Regexp(t, "^200 ", late.vote("44"))
}

func TestBackUndoesEveryStepOfALecture(t *testing.T) {
	r := newRoom(t, "replicated-service").withoutEngine()
	slides := r.walk()
	assert.LessOrEqual(t, len(slides), 15, "two questions with their fixes")

	aboveKeys := func(screen string) string { return screen[:strings.LastIndex(screen, "Enter")] }
	var revisited []string
	for len(r.history) > 0 {
		r.keys(back)
		assert.NotContains(t, r.screen(), "is open")
		if !strings.Contains(r.screen(), "stays closed") {
			revisited = append(revisited, aboveKeys(r.screen()))
		}
	}

	var want []string
	for _, s := range slices.Backward(slides) {
		if !strings.Contains(s, "is open") && !strings.Contains(s, "Find a neighbour") {
			want = append(want, aboveKeys(s))
		}
	}
	assert.Equal(t, want, revisited)

	r.keys(enter, enter)
	assert.Equal(t, slides[4], r.screen(), "the result returns without another run")
}

func TestCtrlCAsksAndPhonesLearnOfTheEnd(t *testing.T) {
	r := roomAt(t, "failing-requests")
	p := r.join()

	r.keys(interrupt)
	r.shows(`End the lecture\?`)
	assert.False(t, r.ended)
	assert.NotContains(t, p.state(), `"over"`)

	r.keys(interrupt)
	assert.True(t, r.ended)
	assert.Contains(t, p.state(), `"over":true`)
}

func useTemporaryState(t *testing.T) {
	t.Cleanup(xdg.Reload)
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	xdg.Reload()
}

// saveForTest saves the lecture in a temporary state folder.
func (r *room) saveForTest() {
	useTemporaryState(r.t)
	r.saveNow()
}

func (r *room) saveNow() {
	r.saver = newSaver(r.file())
	r.save()
	r.saver.close()
}

// restart starts the lecture again, and answers its question. It also returns what was printed.
func (r *room) restart(answer string) (*room, string) {
	again := newRoom(r.t, r.arguments...).withoutEngine()

	var printed strings.Builder
	require.NoError(r.t, again.offerToResume(r.t.Context(), console.New(strings.NewReader(answer), &printed, &printed)))
	again.publish()
	return again, printed.String()
}

func TestAResumedLectureHasAllItsSlides(t *testing.T) {
	r := newRoom(t, "sharded-redis").withoutEngine()
	r.walk()
	r.keys(back)
	r.saveForTest()

	again, _ := r.restart("\n")
	for len(r.history) > 0 {
		require.Equal(t, r.screen(), again.screen())
		r.keys(back)
		again.keys(back)
	}
}

// That release took the last demonstration for a part of the last question, and accepted 42.
func TestAReleasedLectureResumesWithItsVotesAndVerdicts(t *testing.T) {
	useTemporaryState(t)
	r := newRoom(t, "reduce-histogram")
	text, err := os.ReadFile("testdata/released-6e3b8b8c.json")
	require.NoError(t, err)
	require.NoError(t, os.MkdirAll(filepath.Dir(r.file()), 0o700))
	require.NoError(t, os.WriteFile(r.file(), text, 0o600))
	r.clock = time.Date(2027, 1, 3, 14, 0, 0, 0, time.UTC)

	require.NoError(t, r.offerToResume(t.Context(), console.New(strings.NewReader("\n"), io.Discard, io.Discard)))
	r.shows("Can you merge percentiles", "first vote: 2 votes")
	r.keys("q")
	r.shows(`The middle or the tail\?: 2 of 3 right`, ": 3 of 3 right")
}

func TestVotesThatAreNotResumedAreKept(t *testing.T) {
	for reason, change := range map[string][2]string{
		"with 1 voter": {},
		"have changed": {"exercise eject", "exercise other"},
		"is damaged":   {`"at":0`, `"at":99`},
	} {
		r := newRoom(t, "sharded-redis")
		r.keys(enter)
		r.votes(1, "33")
		r.saveForTest()
		text, err := os.ReadFile(r.file())
		require.NoError(t, err)
		changed := strings.Replace(string(text), change[0], change[1], 1)
		require.NoError(t, os.WriteFile(r.file(), []byte(changed), 0o600))

		again, printed := r.restart("n\n")
		again.keys(enter)
		again.shows("is open: 0 votes")
		assert.Contains(t, printed, reason)
		_, kept, _ := strings.Cut(printed, "kept in ")
		assert.FileExists(t, strings.TrimSpace(kept))
	}
}

func TestTheFirstSlideWarnsUnderWSL(t *testing.T) {
	t.Setenv("WSL_DISTRO_NAME", "Ubuntu")
	r := newRoom(t, "topz").withoutEngine()
	stop, err := r.serve(Options{Listen: "127.0.0.1:0"})
	require.NoError(t, err)
	stop()

	r.address = "http://192.0.2.7:7070"
	r.keys("j")
	r.shows("WSL hides", "networkingMode=mirrored", "A recording replaces")
}

func TestTheOtherButtonsOfAClickerReopenNoVote(t *testing.T) {
	r := roomAt(t, "failing-requests")
	r.votes(3, "33")
	r.keys("s")
	for _, key := range []string{"b", "B", "\x1b"} {
		r.keys(key)
		r.shows("To go back, press ←")
		assert.Regexp(t, "^409 ", r.join().vote("44"), "%q", key)

		r.keys("m", key)
		r.shows("Find a neighbour")
	}

	r.keys(back)
	r.shows("is open: 3 votes")
}

func TestAnUnusualResultOffersAnotherRun(t *testing.T) {
	r := roomAt(t, "failing-requests")
	it := r.item()
	r.play = func(_ context.Context, recorder *recording.Recorder, _ labtest.Cue) error {
		attempt := &recording.Attempt{Try: recording.Measured, Evidence: evidenceFor(it)}
		recorder.Note(recording.Note{Attempt: attempt})
		return nil
	}
	doubled := *it.question.Predict
	doubled.Number = new(*doubled.Number)
	doubled.Number.Measure.Scale *= 2
	it.question.Predict = &doubled

	r.keys("r")
	r.wait(0)
	r.shows("has given no result", "other than what the lab usually shows", "r run again")
	assert.NotContains(t, r.screen(), "grade")
}

func TestAFractionComesBackShort(t *testing.T) {
	assert.Contains(t, roomAt(t, "failing-requests").join().vote("１/３"), `"vote":"33.3 %"`)
}
