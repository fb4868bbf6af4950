package lecture

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// route gives the author's answer to each question, and returns the IDs of the items that the lecture leads through.
func (r *room) route() (ids []string) {
	for r.cover == uncovered {
		ids = append(ids, strings.TrimPrefix(r.item().ID, "exercise "))
		r.keys("a", "n")
	}
	return ids
}

func TestQuestionsOfAnyLabsComeInTheGivenOrder(t *testing.T) {
	for arguments, want := range map[string]string{
		"caching-layer/gathered sharded-redis/when-it-dies caching-layer/hit-rate": "diagram gathered diagram " +
			"when-it-dies hit-rate grace", // a fix could answer the questions that precede it in its lesson
		"circuit-breaker/timeout circuit-breaker/visitors": "diagram timeout visitors breaker",
		"circuit-breaker/hasty circuit-breaker":            "diagram hasty visitors timeout breaker",
		"circuit-breaker/hasty circuit-breaker/hasty":      "diagram hasty",
		"topz/which-one": "diagram which-one",
		"sharding-proxy/ten-shards replicated-service/one-less": "diagram ten-shards diagram one-less n-plus-one",
	} {
		r := newRoom(t, strings.Fields(arguments)...)
		assert.Equal(t, want, strings.Join(r.route(), " "))
	}
}

func TestAQuestionThatNeedsATerminalIsSkipped(t *testing.T) {
	r := newRoom(t, "topz")
	assert.NotContains(t, r.route(), "which-one")
	r.keys("m")
	r.shows("which-one, needs a terminal")
}

func TestQuestionsWithTheSameIDKeepTheirOwnVotes(t *testing.T) {
	r := newRoom(t, "caching-layer/hit-rate", "sharded-memcache/hit-rate").withoutEngine()
	r.keys(enter)
	r.votes(2, "87")
	r.keys("n")
	r.shows("cache-2")
	r.keys(enter)
	r.shows("2/2", "is open: 0 votes")
	r.votes(1, "21")
	r.watch()
	r.saveForTest()

	again, _ := r.restart("\n")
	again.shows(`6\d %`, "From a recording")
	again.keys("m")
	again.shows("caching-layer/hit-rate", "sharded-memcache/hit-rate, done")
	assert.NotEqual(t, r.file(), newRoom(t, "caching-layer/hit-rate").file())
	assert.Equal(t, 2, again.hall.Votes(again.agenda[1].question)[0]["87"])
}

// copyOf returns a folder with sharded-redis, in one of whose files some texts are replaced.
func copyOf(t *testing.T, file string, oldAndNew ...string) string {
	folder := filepath.Join(t.TempDir(), "mine")
	_, err := labs.Init(t.Context(), "sharded-redis", folder)
	require.NoError(t, err)

	name := filepath.Join(folder, file)
	text, err := os.ReadFile(name)
	require.NoError(t, err)
	changed := strings.NewReplacer(oldAndNew...).Replace(string(text))
	require.NotEqual(t, string(text), changed)
	require.NoError(t, os.WriteFile(name, []byte(changed), 0o600))
	return folder
}

const ownQuestion = `
exercises:
  - id: partition
    title: During a partition
    text: A shard is cut off but still runs. Which property does this design give up for its keys?
    predict:
      choices:
        - {key: a, text: consistency}
        - {key: b, text: availability}
      answer: b
`

func TestACopyKeepsTheRecordingsOfItsUnchangedQuestions(t *testing.T) {
	folder := copyOf(t, "lab.yaml", "\nexercises:\n", ownQuestion,
		"\nlesson:\n", "\nlesson:\n  - exercise: partition\n", "its bestseller", "its top seller")
	r := newRoom(t, folder).withoutEngine()
	r.shows("twemproxy")

	r.keys(enter, enter)
	r.shows("During a partition", "Enter give the answer")
	r.keys(enter)
	r.shows(`(?s)Which property.*✓ . +availability`, "nothing was measured")
	assert.NotContains(t, r.screen(), "requests that fail")

	for _, it := range r.lecture.items {
		assert.Equal(t, it.demo != nil, r.recordedStep(it) != nil, it.ID)
	}
}

func TestACopyLosesTheRecordingsOfWhatHasChanged(t *testing.T) {
	for _, c := range []struct {
		file, old, new string
		lost, kept     string
	}{
		{"lab.yaml", "scale: 100", "scale: 10", "failing-requests", "when-it-dies"},
		{"lab.yaml", "scale: 100", "scale: 10", "eject", "when-it-dies"},
		{"answers.yaml", "variant: eject", `edits: [{file: twemproxy.yml, new: "a: b"}]`, "eject", "failing-requests"},
		{"lab.yaml", "count: 5000", "count: 50", "when-it-dies", ""},
		{"twemproxy.yml", "auto_eject_hosts: false", "auto_eject_hosts: true", "failing-requests", ""},
	} {
		r := newRoom(t, copyOf(t, c.file, c.old, c.new))
		for _, it := range r.lecture.items {
			switch it.ID {
			case "exercise " + c.lost:
				assert.Nil(t, r.recordedStep(it), c)
			case "exercise " + c.kept:
				assert.NotNil(t, r.recordedStep(it), c)
			}
		}

		if c.kept == "" {
			r.keys("j")
			r.shows(`does not\s`, c.file)
		}
	}
}

func TestThePlanSaysWhichRunsNeedTrust(t *testing.T) {
	folder := copyOf(t, "guide.md", "redis-cli ", "redis-cli --raw ")
	ws := workspace.New(workspace.Config{}, console.New(nil, io.Discard, io.Discard))
	defer ws.Close()

	for _, trust := range []bool{false, true} {
		plan, err := PlanOf(t.Context(), ws, Options{Labs: []string{folder + "/when-it-dies"}, Trust: trust})
		require.NoError(t, err)
		assert.Equal(t, !trust, plan.Entries[1].NeedsTrust)
	}
}
