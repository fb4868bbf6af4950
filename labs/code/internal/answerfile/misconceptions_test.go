package answerfile_test

import (
	"crypto/rand"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/internal/fixture"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

var misledLab = map[string]string{
	"compose.yaml": "name: misled\nservices: {web: {image: ddsctl/redis}}\n",
	"lab.yaml": `version: 1
title: T
answers: answers.yaml
exercises:
  - id: quiz
    title: T
    text: T
    predict:
      choices: [{key: a, text: apple}, {key: b, text: pear}, {key: c, text: plum}]
  - id: count
    title: T
    text: T
    predict:
      number: {min: 0, measure: {value: errors}, tolerance: {absolute: 1}}
  - {id: task, title: T, text: T, do: {checks: [{text: T, expect: errors < 1%}]}}
`,
	"answers.yaml": `quiz:
  misconceptions:
    a: 'No "apple": it is #1, é, \n'
    c: |
      No plum,
      ever.
  answer: b
count:
  misconceptions: {low: Think bigger., high: Think smaller.}
`,
}

func misled(t *testing.T, dir string, changes ...string) string {
	t.Helper()
	require.NoError(t, os.MkdirAll(dir, 0o755))
	for name, text := range misledLab {
		fixture.Write(t, dir, map[string]string{name: strings.NewReplacer(changes...).Replace(text)})
	}
	return dir
}

func quizOf(t *testing.T, dir string) format.Exercise {
	t.Helper()
	lab, err := labs.Open(t.Context(), dir, labs.Options{})
	require.NoError(t, err)
	return lab.Format.Exercises[0]
}

func TestMisconceptionsAreSealedTogetherWithTheirKeys(t *testing.T) {
	dir, handout := misled(t, t.TempDir()), filepath.Join(t.TempDir(), "handout")
	require.True(t, quizOf(t, dir).Misconceptions.Sealed(), "code that prints an exercise must not give them away")
	expect := func(dir, file, pattern string) {
		t.Helper()
		sentences, err := quizOf(t, dir).Misconceptions.Sentences("quiz")
		require.NoError(t, err)
		require.Equal(t, map[string]string{"a": `No "apple": it is #1, é, \n`, "c": "No plum,\never."}, sentences)
		text, err := os.ReadFile(filepath.Join(dir, file))
		require.NoError(t, err)
		require.Regexp(t, pattern, string(text))
		require.Equal(t, !strings.Contains(pattern, "sealed"), strings.Contains(string(text), "Think bigger"))
	}
	_, _, err := labs.InitForClass(t.Context(), dir, handout)
	require.NoError(t, err)
	expect(handout, "lab.yaml", `misconceptions: sealed:\S+\n`)
	_, err = labs.Seal(dir, rand.Reader)
	require.NoError(t, err)
	expect(dir, "answers.yaml", `misconceptions: sealed:\S+\n  answer`)
	_, err = labs.Unseal(dir)
	require.NoError(t, err)
	expect(dir, "answers.yaml", `misconceptions:\n    a: `)
}

func TestMisconceptionsFollowShuffledChoices(t *testing.T) {
	quiz := quizOf(t, misled(t, t.TempDir()))
	for seed := range 12 {
		personal, err := quiz.For(strconv.Itoa(seed))
		require.NoError(t, err)
		sentences, err := personal.Misconceptions.Sentences("quiz")
		require.NoError(t, err)
		require.Len(t, sentences, 2)
		for _, c := range personal.Predict.Choices {
			require.Equal(t, c.Text != "pear", strings.Contains(sentences[c.Key], c.Text), "seed %d: %v", seed, c)
		}
	}
}

func TestLintChecksMisconceptions(t *testing.T) {
	lint := func(folder string, changes ...string) string {
		dir := misled(t, filepath.Join(t.TempDir(), folder), changes...)
		all, err := labs.Lint(t.Context(), dir, labs.LintOptions{})
		require.NoError(t, err)
		var found diag.Problems
		for _, f := range all {
			if strings.HasSuffix(f.File, "answers.yaml") {
				found = append(found, f)
			}
		}
		return found.Error()
	}
	const both = "misconceptions: {low: Think bigger., high: Think smaller.}"
	require.Empty(t, lint("own"))
	require.Empty(t, lint("own", both, "explanation: E"), "a lab for a released version")
	require.Empty(t, lint("own", both, "solution: {number: 0}\n  misconceptions: {high: Less.}"))
	sources, err := fs.Glob(os.DirFS("../../.."), "ch*/https-sidecar")
	require.NoError(t, err)
	require.Regexp(t, `\d: exercise count has no sentence .* low, high`,
		lint("labs/"+sources[0], both, "explanation: E"))
	for _, c := range []struct{ old, new, want string }{
		{"    a: ", "    b: ", `answers.yaml:3:\d+: b is a right choice`},
		{"    a: ", "    d: ", `"d" is not a wrong answer to exercise "quiz": use a, c`},
		{"low:", "less:", `use low, high`},
		{"Think bigger.", `""`, `is empty`},
		{"low: Think bigger., ", "", `warning: exercise count has no sentence .* add low below`},
		{both, "misconceptions: Think.", `must be a mapping`},
		{"count:\n", "task:\n", `only questions have misconceptions`},
	} {
		require.Regexp(t, c.want, lint("own", c.old, c.new))
	}
}
