package answerfile_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/answer"
	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

const countAnswers = "count:\n"

func controlIn(t *testing.T, dir string) *answer.Control {
	t.Helper()
	lab, err := labs.Open(t.Context(), dir, labs.Options{})
	require.NoError(t, err)
	c, err := answer.ControlOf(lab.Format.Exercises[1])
	require.NoError(t, err)
	return c
}

func TestCopiesOfALabHaveItsNumbersButDoNotShowThem(t *testing.T) {
	const numbers = "  solution: {number: about 4711}\n  wrong_numbers: [815]\n"
	dir := misled(t, t.TempDir(), countAnswers, countAnswers+numbers)
	learner, handout := filepath.Join(t.TempDir(), "copy"), filepath.Join(t.TempDir(), "handout")
	_, err := labs.InitForLearner(t.Context(), dir, learner)
	require.NoError(t, err)
	_, _, err = labs.InitForClass(t.Context(), dir, handout)
	require.NoError(t, err)
	want := &answer.Control{Right: 4711, Wrong: []float64{815}}
	for _, folder := range []string{dir, learner, handout} {
		require.Equal(t, want, controlIn(t, folder))
		text, err := os.ReadFile(filepath.Join(folder, "lab.yaml"))
		require.NoError(t, err)
		require.NotRegexp(t, `\b(4711|815)\b`, string(text))
	}
	_, err = labs.Unseal(learner)
	require.NoError(t, err)
	text, err := os.ReadFile(filepath.Join(learner, "lab.yaml"))
	require.NoError(t, err)
	require.Contains(t, string(text), "4711 815")
	require.Equal(t, want, controlIn(t, learner))
}

func TestAQuestionInFlowStyleIsStillCopied(t *testing.T) {
	const number = "number: {min: 0, measure: {value: errors}, tolerance: {absolute: 1}}"
	dir := misled(t, t.TempDir(), countAnswers, countAnswers+"  solution: {number: 7}\n",
		"predict:\n      "+number, "predict: {"+number+"}")
	learner := filepath.Join(t.TempDir(), "copy")
	_, err := labs.InitForLearner(t.Context(), dir, learner)
	require.NoError(t, err)
	require.Nil(t, controlIn(t, learner))
}

func TestLintRefusesAToleranceThatIncludesAWrongNumber(t *testing.T) {
	sources, err := fs.Glob(os.DirFS("../../.."), "ch*/https-sidecar")
	require.NoError(t, err)
	for _, c := range []struct{ folder, answers, want string }{
		{"own", "solution: {number: 33}", `^$`}, // wrong numbers are optional
		{"own", "solution: {number: 33}\n  wrong_numbers: [25, 35]", `^$`},
		{"own", "solution: {number: 33}\n  wrong_numbers: [25, 34]",
			`lab.yaml:14:\d+: exercise count: the tolerance accepts 32 to 34, and so the wrong number 34`},
		{"own", "solution: {number: 33}\n  wrong_numbers: [25, 34, '> 33.5']", `^$`},
		{"own", "solution: {number: 33}\n  wrong_numbers: ['<40']", `rule out the right one, 33`},
		{"own", "wrong_numbers: [25]", `has wrong numbers, but no right one`},
		{"own", "solution: {number: many}", `warning: exercise count has a number that a learner could not enter`},
		{"own", "solution: {number: 3}\n  wrong_numbers: [-1]", `\d: exercise count has a number .* minimum is 0`},
		{"own", "solution: {number: 3, personal: 4}", `has no personal form`},
		{"own", "solution: {number: 3}\n  wrong_numbers: ['{{rate}}']", `a placeholder: add solution.personal`},
		{"labs/" + sources[0], "solution: {number: 33}", `names no typical mistake: add wrong_numbers`},
	} {
		dir := misled(t, filepath.Join(t.TempDir(), c.folder), countAnswers, countAnswers+"  "+c.answers+"\n")
		all, err := labs.Lint(t.Context(), dir, labs.LintOptions{})
		require.NoError(t, err)
		var found diag.Problems
		for _, f := range all {
			if strings.Contains(f.Text, "count") && !strings.Contains(f.Text, "no hints") {
				found = append(found, f)
			}
		}
		require.Regexp(t, c.want, found.Error(), c.answers)
	}
}
