package main

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/answer"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/guidetext"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/lesson/moment"
)

const root = "../../.."

// recordedScene returns the scene of a lab. It changes to the root of the repository.
func recordedScene(t *testing.T, slug string) scene {
	t.Chdir(root)
	course, err := labs.Catalogue()
	require.NoError(t, err)
	s, err := sceneOf(t.Context(), course[slices.IndexFunc(course, func(e labs.Entry) bool { return e.Slug == slug })])
	require.NoError(t, err)
	return s
}

func TestASceneGoesFromTheHealthyLabToItsMomentAndItsCure(t *testing.T) {
	s := recordedScene(t, "sharded-redis")
	for _, columns := range []int{wideColumns, narrowColumns} {
		frames, err := s.film(t.Context(), columns)
		require.NoError(t, err)
		const healthy = 1
		last := len(frames) - 1
		text := func(i int) string { return textOf(frames[i].Canvas) }
		assert.NotRegexp(t, `%|/s`, text(0), "the figures are covered")
		assert.Regexp(t, `^.*All .*succeed`, text(healthy))
		assert.NotRegexp(t, `down|dead|kill|✗`, text(healthy))
		assert.Contains(t, text(last-1), "kill")
		assert.NotContains(t, text(last-1), s.answered.step.Card.Sentence[:20])
		assert.Contains(t, text(last), s.answered.step.Card.Sentence[:20])
		assert.NotRegexp(t, `ddsctl|twemproxy|Enter|/s`, text(last), "no header, topology or keys")

		frames, err = s.cured.film(t.Context(), columns)
		require.NoError(t, err)
		assert.NotContains(t, text(0), "kill")
		assert.Regexp(t, `(?s)recorded: .*a fixed ring.*▇ \d{3}.*eject dead shards.*a trade-off`, text(len(frames)-1))
	}
}

func TestAClipShowsNoFaultsOfEarlierSteps(t *testing.T) {
	frames, err := recordedScene(t, "config-sidecar").film(t.Context(), wideColumns)
	require.NoError(t, err)
	for _, frame := range frames {
		require.NotContains(t, textOf(frame.Canvas), "kill etcd")
	}
	require.Contains(t, textOf(frames[len(frames)-1].Canvas), "kill app")
}

func TestANumberIsComparedWithWhatItsRunMeasured(t *testing.T) {
	q := recordedScene(t, "sharded-redis").question
	assert.Contains(t, q.Replies[format.TooLow], "the product that everyone wants", "from the script")
	assert.Contains(t, q.Replies[format.TooHigh], "The other two shards", "from the script")
	assert.Regexp(t, `^4\d %$`, q.Number.Measured)
	assert.True(t, 33 < q.Number.Low && q.Number.Low < 44 && 44 < q.Number.High, "%+v", q.Number)
}

func TestARemarkComesFromTheLabUnlessTheScriptReplacesIt(t *testing.T) {
	assert.Contains(t, recordedScene(t, "reduce-sum").question.Replies[format.TooHigh], "A mean of means")
}

func TestEveryLabHasASceneThatStandsAloneAndKeepsItsAnswer(t *testing.T) {
	course, err := labs.Catalogue()
	require.NoError(t, err)
	all, err := scripts()
	require.NoError(t, err)
	assert.Len(t, all, len(course), "%s has a scene for a lab that does not exist", scriptsFile)
	for _, entry := range course {
		t.Run(entry.Slug, func(t *testing.T) {
			s := recordedScene(t, entry.Slug)
			assert.True(t, strings.HasSuffix(s.question.Text, "?"), "it must end with its question")
			for _, text := range textsOf(s) {
				assert.Empty(t, needsLesson.FindString(text), "replace this in %s: %s", scriptsFile, text)
			}
			assert.Empty(t, givenAway(t, s), "set `covered: true` in %s", scriptsFile)
			fitsItsExercise(t, s)
			endsWithItsCard(t, s)
			card, err := s.card(t.Context())
			require.NoError(t, err)
			assert.Regexp(t, `\pL{3}`, textOf(card), "its picture in the gallery is empty")
			assert.NotRegexp(t, `▸ replay|the metrics return`, textOf(card))
		})
	}
}

// needsLesson matches what only makes sense in a lesson: a command, or a word about its other steps or its screen.
var needsLesson = regexp.MustCompile("(?im)" + strings.Join([]string{
	`^(?:    |\$ |\x60{3})`, `ddsctl `, `127\.0\.0\.1`, `localhost`, `run the command`,
	`\bthe (?:check|view|dashboard)\b`, `\b(?:next|last|previous|this) (?:task|question|exercise)`,
	`\blesson`, `\bvariant`, `original lab`,
	`as you know`, `\byou (?:have )?(?:seen|saw|found)`, `have you (?:seen|found)`,
	`\A[^.]*\bagain\b[^.]*\.[^\n]*\?\z`, // a question that begins with something that happens "again"
}, "|"))

// textsOf returns all that a visitor reads in a scene.
func textsOf(s scene) []string {
	q := s.question
	texts := slices.AppendSeq([]string{q.Text, q.Explanation, s.answered.step.Card.Sentence}, maps.Values(q.Replies))
	for _, c := range q.Choices {
		texts = append(texts, c.Text)
	}
	if s.script.Cure != nil {
		texts = append(texts, s.script.Cure.Change, s.cured.step.Card.Sentence)
	}
	return texts
}

func endsWithItsCard(t *testing.T, s scene) {
	for _, columns := range []int{wideColumns, narrowColumns} {
		result, err := s.answered.result(t.Context(), columns)
		require.NoError(t, err)
		assert.Regexp(t, `(?s)^─ .*\n▶ .*\.\s*$`, textOf(result), "a title, and a whole sentence")
		if s.question.Number == nil {
			statesItsAnswer(t, s, columns)
			continue
		}

		p := predictionsOf(s.answered.step.Card, columns)
		assert.Contains(t, textOf(result), "measured: "+s.question.Number.Measured)
		assert.Contains(t, p.Screen, "measured: "+s.question.Number.Measured)
		assert.NotContains(t, p.Screen, "…")
		for length, bar := range p.Bars[1 : len(p.Bars)-1] {
			require.Equal(t, length, strings.Count(bar, "▇"))
		}
	}
}

func statesItsAnswer(t *testing.T, s scene, columns int) {
	letters := strings.NewReplacer(" ", "", "\n", "", "`", "").Replace
	right := s.question.Choices[slices.IndexFunc(s.question.Choices, func(c choice) bool { return c.Right })]
	result, err := s.answered.result(t.Context(), columns)
	require.NoError(t, err)
	assert.Contains(t, letters(textOf(result)), letters("Answer: "+right.Text))

	asking, err := s.asking(t.Context(), columns)
	require.NoError(t, err)
	assert.NotContains(t, textOf(asking), "Answer:")
}

func TestALaterImageOvertakesThoseOfTheDeadShard(t *testing.T) {
	result, err := recordedScene(t, "image-pipeline").answered.result(t.Context(), wideColumns)
	require.NoError(t, err)
	assert.Regexp(t, `(?s)no counted-1.*4 join`, textOf(result))
}

func fitsItsExercise(t *testing.T, s scene) {
	ex, _, err := s.script.exerciseIn(s.lab.Format)
	require.NoError(t, err)
	assert.Subset(t, ex.Choices(), slices.AppendSeq(slices.Clone(s.script.Omit), maps.Keys(s.script.Choices)))
	assert.Subset(t, slices.Collect(maps.Keys(s.question.Replies)), slices.Collect(maps.Keys(s.script.Replies)))
	if n := s.question.Number; n != nil {
		control, err := answer.ControlOf(ex)
		require.NoError(t, err)
		require.NotNil(t, control, "a visitor cannot guess a number that differs in each run")
		assert.True(t, n.Contains(control.Right), "%+v", n)
		return
	}
	assert.True(t, slices.ContainsFunc(s.question.Choices, func(c choice) bool { return c.Right }))
}

var (
	// figureWithUnit matches a number in a frame, with a percent sign or /s.
	figureWithUnit = regexp.MustCompile(`(\d+(?:\.\d+)?) ?(%|/s)`)
)

// givenAway returns how the picture that goes with the question shows the answer, or "".
func givenAway(t *testing.T, s scene) string {
	picture, err := s.asking(t.Context(), wideColumns)
	require.NoError(t, err)
	figures := figureWithUnit.FindAllStringSubmatch(textOf(picture), -1)
	if s.script.Covered {
		require.Empty(t, figures)
		require.NotContains(t, textOf(picture), "▲")
		return ""
	}
	for _, f := range figures {
		value, err := strconv.ParseFloat(f[1], 64)
		require.NoError(t, err)
		n := s.question.Number
		sameUnit := n != nil && (f[2] == n.Unit || f[2] == "/s" && strings.HasSuffix(n.Unit, "per second"))
		if sameUnit && n.Contains(value) {
			return fmt.Sprintf("%s is a right answer in\n%s", f[0], textOf(picture))
		}
	}
	_, err = moment.Find(s.answered.step.Found.Moment, s.asked, s.asked[0].Time, s.asked[len(s.asked)-1].Time)
	if err == nil {
		return "nothing changes: the moment has already come in\n" + textOf(picture)
	}
	return ""
}

func TestAnAnswerOnTheScreenIsNoticed(t *testing.T) {
	for _, slug := range []string{
		"ten-percent-experiment", "log-normalizer", "rate-limiting", "ssl-termination", "leaf-count",
		"faas-decorator", "signup-flow", "reduce-histogram", "reduce-sum", "sharded-redis",
	} {
		t.Run(slug, func(t *testing.T) {
			s := recordedScene(t, slug)
			s.script.Covered = false
			assert.NotEmpty(t, givenAway(t, s))
		})
	}
}

func TestWordsOfALessonAreNoticed(t *testing.T) {
	for _, text := range []string{
		"Find it with topz:\n\n    curl --silent http://topz/topz.txt",
		"Again three shards are warm, and you add a fourth. What percentage of these keys moves?",
		"In the next task, you make the two disagree.",
		"The check kills the broker and asks the publisher.",
		"Which product have you found on this shard?",
	} {
		assert.Regexp(t, needsLesson, text)
	}
}

func TestAGuideKeepsItsResultsFolded(t *testing.T) {
	guide := withResultsFolded(guidetext.Sections("## Do\n\n```sh\n" + guidetext.SampleLegend +
		"$ up\n$ get\n#> ada\n```\n\n## Why\n\nBecause.\n\n## In the book\n"))
	assert.Equal(t, "## Do\n\n```sh\n$ up\n$ get\n```\n\n"+
		"<details markdown>\n<summary>What this printed in a recorded run</summary>\n\n"+
		"```console\n$ up\n$ get\nada\n```\n\n</details>\n\n"+
		"\n## Why\n\n<details markdown>\n<summary>Open this after you have made your predictions</summary>\n\n"+
		"Because.\n\n</details>\n\n## In the book\n", guide)
}

func TestAGuessAtTheEdgeOfTheToleranceIsOnlyClose(t *testing.T) {
	for lab, guess := range map[string]struct{ right, near float64 }{
		"reduce-count": {12, 7}, "sharded-redis": {44, 50}, "etcd-leases": {700, 1300},
	} {
		t.Run(lab, func(t *testing.T) {
			n := recordedScene(t, lab).question.Number
			assert.True(t, n.Accurate.Contains(guess.right), "%s: %+v", lab, n)
			assert.True(t, n.Contains(guess.near) && !n.Accurate.Contains(guess.near), "%s: %+v", lab, n)
		})
	}
}

func TestASceneInWhichNothingChangesAnswersAtOnce(t *testing.T) {
	for _, lab := range []string{"reduce-count", "reduce-sum", "rate-limiting", "ssl-termination"} {
		t.Run(lab, func(t *testing.T) {
			s := recordedScene(t, lab)
			frames, err := s.answered.film(t.Context(), narrowColumns)
			require.NoError(t, err)
			require.Len(t, frames, 1, lab)
			assert.Contains(t, textOf(frames[0].Canvas), "measured: "+s.question.Number.Measured)
		})
	}
}

func TestAQuestionStatesTheFactThatDecidesIt(t *testing.T) {
	for lab, fact := range map[string]string{
		"config-sidecar": "process 1", "replicated-shards": "retries", "sharded-doc-search": "suspends",
		"faas-decorator": "half a second", "sharded-redis": "11%", "reduce-sum": "means of about 13 words",
		"reduce-count": "from 7 to 10 bytes",
	} {
		t.Run(lab, func(t *testing.T) {
			s := recordedScene(t, lab)
			ex, _, err := s.script.exerciseIn(s.lab.Format)
			require.NoError(t, err)
			assert.Contains(t, s.question.Text, fact)
			assert.Contains(t, strings.Join(strings.Fields(ex.Text), " "), fact)
		})
	}
}
