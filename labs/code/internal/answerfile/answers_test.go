package answerfile_test

import (
	"crypto/rand"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/internal/fixture"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/ostest"
)

const quizLab = `version: 1
title: Quiz
answers: answers.yaml
exercises:
  - id: one
    title: One
    text: Which?
    predict:
      choices: [{key: a, text: A}, {key: b, text: B}]
# a comment that stays
    hints:
    - text: |
        Look at this:

        # a heading

  - id: two
    title: Two
    text: Do it.
    do: {checks: [{text: c, expect: errors < 1%}]}`

const quizAnswers = `# a note of the author
one:
  answer: b
  explanation: |
    First line.

    Second line.

two:
  explanation: Short.
`

// quiz returns a lab with an answers file. changes are pairs of old and new texts in any of its files.
func quiz(t *testing.T, changes ...string) string {
	t.Helper()
	r := strings.NewReplacer(changes...)
	return fixture.Write(t, t.TempDir(),
		map[string]string{"compose.yaml": r.Replace("services: {web: {image: nginx}}\n"),
			"lab.yaml": r.Replace(quizLab), "answers.yaml": r.Replace(quizAnswers), "site/index.html": "hello"})
}

func textOf(t *testing.T, dir, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(dir, name))
	require.NoError(t, err)
	return string(text)
}

func requireQuizAnswers(t *testing.T, dir string) {
	t.Helper()
	exercises := fixture.Open(t, dir, "").Format.Exercises
	require.True(t, exercises[0].Predict.Answer.Is("one", "b"))
	require.False(t, exercises[0].Predict.Answer.Is("one", "a"))
	require.Equal(t, "Look at this:\n\n# a heading\n", exercises[0].Hints[0].Text)
	for i, want := range []string{"First line.\n\nSecond line.\n", "Short."} {
		text, err := exercises[i].Explanation.Open(exercises[i].ID)
		require.NoError(t, err)
		require.Equal(t, want, text)
	}
}

func TestALearnersCopyHasTheAnswersOnlySealed(t *testing.T) {
	for name, changes := range map[string][]string{
		"as it is":            nil,
		"Windows line ends":   {"\n", "\r\n"},
		"a byte-order mark":   {"version: 1\ntitle: Quiz\nanswers: answers.yaml\n", "\ufeffanswers: answers.yaml\nversion: 1\ntitle: Quiz\n"},
		"keys after the list": {"errors < 1%}]}", "errors < 1%}]}\n\n# first steps\ntry:\n  - {run: x}\n"},
	} {
		t.Run(name, func(t *testing.T) {
			original, mine := quiz(t, changes...), t.TempDir()
			requireQuizAnswers(t, original)
			files, err := labs.InitForLearner(t.Context(), original, mine)
			require.NoError(t, err)
			require.Equal(t, []string{"compose.yaml", "lab.yaml", "site/index.html"}, files)
			requireQuizAnswers(t, mine)
			require.NotRegexp(t, `First|Short|answer: b|answers`, textOf(t, mine, "lab.yaml"))
			require.Contains(t, textOf(t, mine, "lab.yaml"), "# a comment that stays")
		})
	}
}

func TestAnExerciseThatCannotTakeItsSealsIsNamed(t *testing.T) {
	for place, changes := range map[string][]string{
		"lab.yaml:8:14: ": {"predict:\n      choices: [{key: a, text: A}, {key: b, text: B}]", "predict: {choices: [{key: a, text: A}, {key: b, text: B}]}"},
		"lab.yaml:17:5: ": {"- id: two", "- &two\n    id: two"},
	} {
		mine := filepath.Join(t.TempDir(), "mine")
		_, err := labs.InitForLearner(t.Context(), quiz(t, changes...), mine)
		require.ErrorContains(t, err, place+"must have one key per line")
		require.NoDirExists(t, mine)
	}
}

func TestMistakesInTheAnswersHavePositions(t *testing.T) {
	for want, changes := range map[string][]string{
		`answers.yaml:9:1: lab.yaml has no exercise "twoo"; did you mean "two"?`: {"two:", "twoo:"},
		`answers.yaml:9:1: `:                                                         {"two:", "one:"},
		`answers.yaml:3:3: unknown key "answr"`:                                      {"answer: b", "answr: b"},
		`answers.yaml:3:11: the answer is not one of the choices`:                    {"answer: b", "answer: c"},
		`answers.yaml:10:11: exercise "two" has no choices`:                          {"two:", "two:\n  answer: a"},
		`answers.yaml:3:11: exercise "one" also has an answer in lab.yaml`:           {"    predict:\n", "    predict:\n      answer: b\n"},
		`answers.yaml:10:16: exercise "two" also has an explanation`:                 {"title: Two", "title: Two\n    explanation: x"},
		`answers.yaml:10:16: the sealed text was changed`:                            {"Short.", "sealed:" + strings.Repeat("A", 40)},
		`lab.yaml:9:7: a question with choices needs an answer: add it to answers.y`: {"  answer: b\n", ""},
		`lab.yaml:9:7: a question with choices needs an answer: add`:                 {quizAnswers, "# nothing yet\n"},
		`lab.yaml:8:7: a question with choices needs an answer, here or`:             {"answers: answers.yaml\n", ""},
		`lab.yaml:3:10: cannot read the answers`:                                     {"answers.yaml", "gone.yaml"},
		`lab.yaml:3:10: answers`:                                                     {"answers.yaml", "site/../answers.yaml"},
	} {
		dir := quiz(t, changes...)
		_, err := labs.Open(t.Context(), dir, labs.Options{})
		require.ErrorContains(t, err, want)
		place, _, _ := strings.Cut(want, " ")
		require.Contains(t, fixture.Lint(t, dir), place)
	}
}

func TestSealingAndOpeningKeepTheAnswersInTheirFile(t *testing.T) {
	dir := quiz(t)
	ids, err := labs.Seal(dir, rand.Reader)
	require.NoError(t, err)
	require.Equal(t, []string{"one", "two"}, ids)
	require.NotRegexp(t, `First|Short|answer: b`, textOf(t, dir, "answers.yaml"))
	requireQuizAnswers(t, dir)
	ids, err = labs.Unseal(dir)
	require.NoError(t, err)
	require.Equal(t, []string{"one", "two"}, ids)
	require.Equal(t, quizAnswers, textOf(t, dir, "answers.yaml"))
	require.Equal(t, quizLab, textOf(t, dir, "lab.yaml"))
}

func TestNoNameOfTheAnswersFileIsReadable(t *testing.T) {
	dir := quiz(t)
	fixture.Write(t, dir, map[string]string{"other.yaml": "services: {db: {image: redis}}\n"})
	require.NoError(t, os.Link(filepath.Join(dir, "answers.yaml"), filepath.Join(dir, "hard.txt")))
	names := []string{"answers.yaml", "ANSWERS.yaml", "hard.txt"}
	if ostest.TrySymlink(t, "..", filepath.Join(dir, "site", "up")) {
		names = append(names, "site/up/answers.yaml")
	}
	for _, ref := range []string{dir, filepath.Join(dir, "other.yaml")} {
		lab := fixture.Open(t, ref, "")
		for _, name := range names {
			_, err := lab.File(name)
			require.ErrorContains(t, err, name+" contains the answers")
		}
		require.Equal(t, []string{"compose.yaml"}, lab.FilesIn("`compose.yaml` `"+strings.Join(names, "` `")+"`"))
	}
}

func TestLintWarnsIfAContainerCanReadTheAnswers(t *testing.T) {
	with := func(keys string) string { return fixture.Lint(t, quiz(t, "{image: nginx}}", keys)) }
	require.Contains(t, with(`{image: nginx, volumes: [".:/app"]}}`), "service web can read answers.yaml through its mount at /app")
	require.Contains(t, with("{image: nginx, configs: [c]}}\nconfigs: {c: {file: answers.yaml}}"), "a config or secret contains answers.yaml")
	require.NotContains(t, with(`{image: nginx, volumes: ["./site:/app"]}}`), "answers.yaml")
}
