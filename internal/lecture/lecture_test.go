package lecture

import (
	"context"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/labtest"
	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/hint"
)

func TestEnterLeadsThroughTwoVotesToTheResult(t *testing.T) {
	r := roomAt(t, "failing-requests").withoutEngine()
	own := r.join()
	own.vote("90")
	assert.Contains(t, own.vote("about 33 percent"), `"vote":"33 %"`)
	r.votes(6, "1/3")
	r.votes(2, "44,5")
	r.shows(`What\s+percentage`, "first vote is open: 9 votes")
	assert.NotRegexp(t, "33|44", r.screen())
	r.keys(enter)
	r.shows(`\n +33 % +█+ +7\n`, "first vote: 9 votes", "neighbour")
	r.keys(enter)
	assert.Regexp(t, "^409 .*closed", own.vote("50"), "it was meant for the first round")
	own.state()
	own.vote("44")
	r.votes(2, "100")
	r.votes(1, "0")
	r.keys(enter)
	r.wait(6 * time.Second)
	r.shows("RECORDING, not the live lab", "redis-2: killed")
	r.wait(longestReplay)
	r.shows("the room's median", `measured[^%]* 4\d %`, "From a recording")
	r.keys(enter)
	r.shows(`A recorded run measured 4\d %`, `✓ \d`, "first vote: 2 of 9 right +second vote: 1 of 4 right",
		"mistake: too high. The proxy has", "From a recording")
	assert.Regexp(t, "first vote, 33 %, was too low.*second vote, 44 %, was close enough", own.state())
	r.keys("e")
	r.shows("(?i)hashing")

	r.keys(back, enter)
	r.shows("The fix", `- auto_eject_hosts: false\n \+ auto_eject_hosts: true`)
	r.keys(enter)
	r.wait(longestReplay)
	r.shows(`a fixed ring +▇+ \d{3} of [\d,]+ +0 % +the control`, `eject dead shards .* a trade-off`, "Enter finish")

	t.Chdir(t.TempDir())
	r.keys(enter, "w")
	r.shows("2 of 9, then 1 of 4 right", "saved lecture-sharded-redis-")
	saved, err := os.ReadFile(strings.TrimPrefix(r.notice, "saved "))
	require.NoError(t, err)
	assert.Contains(t, string(saved), "\nfailing-requests,2,100,2,too high,A recorded run measured 4")
	assert.False(t, r.ended)
	r.keys("q")
	assert.True(t, r.ended)
}

func TestALectureGoesOnWithoutVotesOrAMeasurement(t *testing.T) {
	r := roomAt(t, "failing-requests")
	r.keys(enter)
	r.shows(`What\s+percentage`, "show of hands", "Enter run the lab")

	r.play = func(ctx context.Context, _ *recording.Recorder, _ labtest.Cue) error { <-ctx.Done(); return ctx.Err() }
	r.keys(enter, enter)
	r.shows("LIVE", "x stop +p recording")
	r.keys("x")
	r.wait(0)

	r.play = func(_ context.Context, recorder *recording.Recorder, _ labtest.Cue) error {
		for _, n := range r.recorded.Notes {
			if n.Step == "failing-requests" && isCommonAttempt(n) {
				attempt, sample := *n.Attempt, *n.Attempt.Evidence.Measure
				sample.Blunt, attempt.Evidence.Measure = "kill", &sample
				recorder.Note(recording.Note{Attempt: &attempt})
			}
		}
		return nil
	}
	r.keys("r")
	r.wait(0)
	r.shows(`\? The lab has given no result`, "had no effect", "Enter play the recording")
	assert.NotContains(t, r.join().state(), `"result"`)
	r.recorded = nil
	r.keys(enter)
	r.shows(`The author's answer is 4\d %`, "nothing was measured")
}

func TestMenusLeadToQuestionsAndSolutions(t *testing.T) {
	r := newRoom(t, "leaf-count")
	r.keys("m")
	r.shows("▶ 1 .* fifty")
	r.keys(down, enter)
	r.shows("2/2", "first vote is open")

	r.keys("d", down, down)
	r.shows("▶ 3 .* solution")
	r.keys(enter)
	r.shows(`- HEDGE_AFTER = None`, `\+ HEDGE_AFTER = 0\.15`, "Enter run the lab")
	r.keys("n")
	r.shows("2/2", "first vote is open")
}

func TestOneQuestionCanBeNamed(t *testing.T) {
	folder := filepath.Join(t.TempDir(), "mine")
	_, err := labs.Init(t.Context(), "rate-limiting", folder)
	require.NoError(t, err)

	for given, want := range map[string][2]string{
		"rate-limiting":         {"rate-limiting"},
		"rate-limiting/refused": {"rate-limiting", "refused"},
		folder:                  {folder},
		folder + "/refused":     {folder, "refused"},
		"./missing":             {"./missing"},
	} {
		ref, question := splitQuestion(t.Context(), given, false)
		assert.Equal(t, want, [2]string{ref, question})
	}

	_, err = newLecture((&room{t: t}).selections([]string{"rate-limiting/bursts"}), "", time.Now)
	assert.Contains(t, hint.Of(err), "questions or tasks: refused, as-allowed, burst, two-limit")
}

func TestTheLabIsPreparedDuringTheVoteAndOutOfSight(t *testing.T) {
	r := roomOn(t, "replicated-service", "while-it-starts")
	r.started.Store(new(error))
	steps := make(chan struct{})
	r.play = func(ctx context.Context, recorder *recording.Recorder, cue labtest.Cue) error {
		for i, s := range r.recorded.Snapshots[:5] {
			s.Time = time.Now().Add(time.Duration(i) * time.Second)
			recorder.Add(s)
		}
		steps <- struct{}{}
		<-cue.Start
		steps <- struct{}{}
		cue.Begun()
		close(steps)
		<-ctx.Done()
		return ctx.Err()
	}

	r.advance(t.Context())
	require.NotNil(t, r.prepared)
	<-steps
	r.shows("first vote is open")

	r.keys("r")
	r.advance(t.Context())
	r.shows("Preparing the lab")
	<-steps
	<-steps
	r.advance(t.Context())
	r.shows("LIVE", "dictionary-2")
}

func TestNoBarMixesRightAndWrongVotes(t *testing.T) {
	r := roomOn(t, "caching-layer", "gathered")
	for _, round := range []map[string]int{
		{"0": 30, "0.5": 20, "1": 40, "2": 30, "10": 30, "25": 40, "50": 10},
		{"0": 20, "0.5": 30, "1": 70, "2": 30, "10": 20, "25": 25, "50": 5},
	} {
		for text, n := range round {
			r.votes(n, text)
		}
		r.keys("s", "v")
	}
	r.keys("p")
	r.wait(longestReplay)
	r.keys(enter)

	r.shows("20 of 200 right.*30 of 200 right", `✓ .*█ +20 +█+ +30\n`, `\n +1 +█+ +40 +█+ +70\n`,
		`\n +0 +█+ +30 +█+ +20\n`, `\n +2 +█+ +30 +█+ +30\n`)
}

func TestTwoCampsGetTwoBarsAndOnlyOneIsRight(t *testing.T) {
	r := roomOn(t, "sharding-proxy", "moved-by-consistent")
	third := r.join()
	third.vote("33")
	r.votes(22, "33")
	r.votes(23, "25")
	for guess := range 40 {
		r.votes(1, strconv.Itoa(2*guess+2))
	}
	r.keys("s")
	r.shows(`What\s+percentage\s+of\s+keys`, `\n +25 % +█+ +23\n`, `\n +33 % +█+ +23\n`, `\n +\d+ to 80 % `)

	r.watch()
	r.keys(enter)
	r.shows(`What percentage of keys`, `✓ 18 to 30 %`, `\n +33 % +█+ +23\n`, "too high. The fair share")
	assert.Regexp(t, "33 %, was too high.*counts the new shard", third.state())
}

func TestVotesThatDifferOnlyByRoundingShareABar(t *testing.T) {
	bar := regexp.MustCompile(`(?m)^ +(\d.*) % +█+ +(\d+)$`)
	for _, c := range []struct {
		votes map[string]int
		want  string
	}{
		{map[string]int{"0": 9, "33": 8, "1/3": 2, "33.3": 2}, "0: 9, 33: 12"},
		{map[string]int{"2/3": 2, "67": 3, "68": 1}, "67: 5, 68: 1"},
		{map[string]int{"66": 1, "2/3": 2, "67": 3}, "66 to 67: 6"},
		{map[string]int{"1/8": 2, "13": 1, "1/3": 1}, "13: 3, 33.3: 1"},
		{map[string]int{"33": 1, "34": 2}, "33: 1, 34: 2"},
		{map[string]int{"2": 1, "2.5": 2, "3": 3, "3.3": 4, "3.33": 1}, "2: 1, 2.5: 2, 3: 3, 3.3: 5"},
	} {
		r := roomOn(t, "replicated-service", "while-it-starts")
		for text, n := range c.votes {
			r.votes(n, text)
		}
		r.keys("s")

		var bars []string
		for _, found := range bar.FindAllStringSubmatch(r.screen(), -1) {
			bars = append(bars, found[1]+": "+found[2])
		}
		assert.Equal(t, c.want, strings.Join(bars, ", "), r.screen())
	}
}

func TestNoCaptionCallsAFaultOverWhileRequestsFail(t *testing.T) {
	failures := regexp.MustCompile(`(\d ?%|all) fail|✗ ?\d`)
	over, failing := 0, 0
	for _, slug := range []string{"replicated-service", "retry-storm", "thundering-herd", "circuit-breaker"} {
		r := newRoom(t, slug).withoutEngine()
		for r.cover == uncovered {
			for r.keys("p"); r.run != nil; r.wait(time.Second) {
				screen := r.screen()
				if strings.Contains(screen, "The fault is over") {
					over++
					assert.NotRegexp(t, failures, screen)
				}
				if failures.MatchString(screen) {
					failing++
				}
			}
			r.keys("n")
		}
	}
	assert.Positive(t, over)
	assert.Positive(t, failing)
}

func TestTheTimelineBeginsAfterTheSetUp(t *testing.T) {
	r := roomOn(t, "replicated-service", "while-it-starts")
	const leftOver = `dictionary-[13] .*loading`
	frames := 0
	for r.keys("p"); r.run != nil; r.wait(time.Second / 2) {
		if screen := r.screen(); strings.Contains(screen, "Now dictionary-2") {
			frames++
			assert.Regexp(t, `dictionary-2 +━+ ?serving`, screen, "it shows the healthy lab first")
			assert.NotRegexp(t, leftOver, screen)
		}
	}
	assert.Positive(t, frames)

	r.keys("e")
	var explanation string
	for range r.pages() {
		explanation += r.screen()
		r.keys(down)
	}
	assert.Regexp(t, `dictionary-2 .*503 loading`, explanation)
	assert.NotRegexp(t, leftOver, explanation)
}

func TestEachPhaseOfARunHasASentence(t *testing.T) {
	for question, want := range map[string][]string{
		"sharding-proxy/what-the-store-pays": {
			settingUp, "A fourth shard has joined. Measuring: requests that reach the store.",
		},
		"thundering-herd/afterwards": {
			settingUp, "Now web is frozen.", "Requests still fail, although no fault is active.",
			"Requests still fail, although no fault is active. Measuring: failed requests after the server is back.",
		},
		"replicated-service/while-it-starts": {
			settingUp, "Now dictionary-2 restarts.",
			"Now dictionary-2 is starting up, and requests fail. Measuring: failed lookups while the replica loads.",
		},
	} {
		r := newRoom(t, question)
		r.keys(enter)
		isWanted := func(caption string) bool { return slices.Contains(want, caption) }
		captions := r.watch()

		assert.Equal(t, settingUp, captions[0])
		assert.Equal(t, want, slices.DeleteFunc(captions, func(c string) bool { return !isWanted(c) }))
	}
}

func TestTheSetUpIsNoPartOfTheExperiment(t *testing.T) {
	r := roomOn(t, "sharding-proxy", "what-the-store-pays")
	frames := 0
	for r.keys("p"); r.run != nil; r.wait(time.Second / 2) {
		if screen := r.screen(); strings.Contains(screen, "has joined") {
			frames++
			assert.NotContains(t, screen, "store 100 %")
		}
	}
	assert.Positive(t, frames)
}

func TestAResultKeepsItsQuestion(t *testing.T) {
	r := roomOn(t, "mysql-health", "full-disk")
	r.votes(1, "A")
	r.keys("a")
	r.shows(`(?s)What\s+fails\?.*✓ . +only .?INSERT`)

	r.watch()
	r.shows(`(?s)fails?\b[^?]*\?.*✓ . +only .?INSERT`, "From a recording")
	r.keys(enter)
	r.shows(`(?s)What fails\?.*✓ . +only .?INSERT.* of 1 right`)
}

func TestAQuestionThatAnExperimentAnswersGetsItsRecordedTable(t *testing.T) {
	r := roomOn(t, "hot-shard", "split-or-replicate")
	r.votes(1, "A")
	r.keys("a")
	r.shows(`(?s)Does splitting the shard help.*the control.*better.*no clear difference.*✓`, "From a recording")
}

func TestManyVotesForTheMaximumDoNotSqueezeTheOthers(t *testing.T) {
	r := roomAt(t, "failing-requests")
	*r.item().question.Predict.Number = format.Number{Unit: "ms"}
	for text, n := range map[string]int{"100": 40, "1000": 60, "2000": 78, "60000": 22} {
		r.votes(n, text)
	}
	r.keys("s")

	r.shows(`\b40\b`, `\b60\b`, `\b78\b`, `\b22\b`)
}

func TestALearnerAlonePredictsOnTheRecording(t *testing.T) {
	r := aloneIn(t, "sharded-redis")
	r.shows("RECORDING", "no points")
	r.keys("n", enter)
	r.shows("Type your prediction first")
	r.keys("r")
	r.shows("needs a live lab")
	r.keys("7", "0", "0", enter)
	r.shows(`What\s+percentage`)

	r.keys("1", "/", "5", erase, "4", enter)
	r.wait(longestReplay)
	r.shows("RECORDING", "your prediction", "Your prediction, 25 %, was too low")

	r.keys("n", "b")
	r.shows("Your prediction: B")
	r.keys(enter)
	r.wait(longestReplay)
	r.shows("Your prediction, B, was")
}

func TestNoAnswerReachesAPhoneBeforeTheResult(t *testing.T) {
	r := roomAt(t, "when-it-dies")
	r.play = func(context.Context, *recording.Recorder, labtest.Cue) error { return nil }
	known, err := r.item().question.Known()
	require.NoError(t, err)
	const secrets = `"result"|"right"|no other owner`
	p := r.join()
	for _, key := range []string{"v", "s", "v", "s", "r"} {
		r.keys(key)
		assert.NotRegexp(t, secrets, p.state()+p.vote(known.Answer), "after %s", key)
	}
	r.wait(0)
	r.shows("no result") // none of the claims was seen
	r.keys("a")
	assert.Regexp(t, `"result".*"right":true.*no other owner`, p.state())
	r.keys(enter)
	r.shows("✓ " + known.Answer + "  an error every time.*\n +█+ 100 % +█+ 100 %")
}

func TestAPhoneCanOnlyVote(t *testing.T) {
	for _, id := range []string{"failing-requests", "when-it-dies"} {
		r := roomAt(t, id)
		p, before := r.join(), r.screen()
		for _, text := range []string{"hello", "<b>A</b>", "\x1b[2J", "NaN", "101", "Z", ""} {
			assert.Regexp(t, `^422 \S`, p.vote(text))
		}
		assert.Regexp(t, "^413 .*too long", p.vote(strings.Repeat("1", 101)))
		for _, path := range []string{"/screen", "/projector.js", "/page/projector.html"} {
			assert.Equal(t, http.StatusNotFound, p.send("GET", path, "").Code)
		}
		p.cookie = "ddsctl-voter=unknown"
		assert.Regexp(t, "^403 ", p.vote("1"))
		assert.Equal(t, before, r.screen())
	}
}

func TestAFloodStopsNoOtherVoterAtItsAddress(t *testing.T) {
	r := roomAt(t, "failing-requests")
	calm, busy, stranger := r.join(), r.join(), &phone{room: r}
	for range 2000 {
		busy.vote("1")
		stranger.send("GET", "/", "")
	}
	assert.Regexp(t, "^429 too many requests", busy.vote("1"))
	assert.Contains(t, stranger.send("GET", "/", "").Body.String(), "too many new voters")
	assert.Equal(t, http.StatusOK, calm.send("GET", "/", "").Code)
	assert.Regexp(t, "^200 ", calm.vote("2"))
	r.wait(time.Second)
	assert.Regexp(t, "^200 ", busy.vote("1"))
	r.votes(1, "3")
	r.shows("3 votes")
}

func TestAnAbsurdVoteDoesNotSqueezeTheHistogram(t *testing.T) {
	r := roomAt(t, "failing-requests")
	n := r.item().question.Predict.Number
	n.Min, n.Max, n.Unit = nil, nil, "requests"
	r.votes(1, "1e300")
	r.votes(1, "-1e300")
	r.keys("s")
	r.shows("2 votes")
	r.keys("v")
	r.votes(1, "1e300")
	r.votes(1, "-1e300")
	r.votes(10, "3")
	r.votes(10, "8")
	r.keys("s")
	r.shows(`\n +3 .*█ +10\n`, `\n +8 .*█ +10\n`, `\n +1e\+300 `)
}

func TestARecordingOfAnotherLabIsRefused(t *testing.T) {
	err := newRoom(t, "topz").useRecording("../learn/recording/builtin/recordings/config-sidecar.jsonl.zst")
	assert.ErrorContains(t, err, "is not a recording of the lesson of topz")
}
