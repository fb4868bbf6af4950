package labtest

import (
	"strings"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/labenv/fakelab"
	"github.com/ddsctl/ddsctl/internal/learn/lessonrun/perform"
	"github.com/ddsctl/ddsctl/internal/shell"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/lesson"
)

// newTester returns the test of a fake lab. Its shell is real.
func newTester(t *testing.T, f *fakelab.Lab) *tester {
	t.Helper()
	test := &tester{lab: f.Files, trusted: true, unsolved: map[string]bool{}}
	test.stage = perform.Stage{Env: f.Env(), Project: f.Files.Slug, Performer: test}
	var err error
	test.shell, err = shell.New(workspace.New(workspace.Config{}, console.New(nil, &test.output, &test.output)),
		f.Files.Slug)
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, test.shell.Close()) })
	return test
}

func verdicts(found []Finding) (all []expect.Verdict) {
	for _, f := range found {
		all = append(all, f.Verdict)
	}
	return all
}

func TestAStepPassesOnlyIfAllItsLinesRan(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const holds, fails, unknown = expect.Holds, expect.Fails, expect.Unknown
		test := newTester(t, fakelab.New(t))
		declared := &format.LessonStep{Claims: []format.Claim{{Text: "it greets", Prints: "hello"}}}
		for line, want := range map[string][]expect.Verdict{
			"echo hello":       {holds, holds},
			"echo goodbye":     {holds, fails},
			"false":            {fails, unknown},
			"false | less":     {unknown, unknown},
			"echo hello; vi x": {unknown, unknown},
		} {
			found, _ := test.step(t.Context(), lesson.Step{Commands: []string{line, "true"}, Declared: declared})
			require.Equal(t, want, verdicts(found), line)
			if want[0] == unknown {
				require.Contains(t, found[0].Detail, "`"+line+"` needs a terminal")
			}
		}
	})
}

func TestACommandThatHangsFailsItsStep(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		test := newTester(t, fakelab.New(t))

		found, _ := test.step(t.Context(), lesson.Step{Commands: []string{"sleep 100000"}})

		require.Equal(t, []expect.Verdict{expect.Fails}, verdicts(found))
		require.Contains(t, found[0].Detail, "it did not end within 10 minutes")
	})
}

func TestATaskMustFailUntouchedAndPassWithASolutionThatRan(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ex := fakelab.PingTask()
		f := fakelab.New(t, ex)
		f.Prints = func() string { return map[string]string{"eject": "PONG"}[f.Variant] }
		test := newTester(t, f)
		const solves = "ddsctl lab up sharded-redis --variant eject"
		for want, commands := range map[expect.Verdict][]string{
			expect.Holds: {solves}, expect.Fails: {"true"}, expect.Unknown: {solves, "vi x"},
		} {
			test.solutions = map[string]labs.ModelSolution{ex.ID: {Commands: commands}}
			found, err := test.exercise(t.Context(), ex)
			require.NoError(t, err)
			require.Equal(t, []expect.Verdict{expect.Holds, want}, verdicts(found))
		}
	})
}

func TestAQuestionMustAcceptTheAuthorsAnswerAndNotEveryOther(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ex := fakelab.CountQuestion()
		f := fakelab.New(t, ex)
		f.Prints = func() string { return "216" }
		test := newTester(t, f)
		try := func(numbers ...string) []expect.Verdict { // the right one, and the wrong ones
			test.solutions = map[string]labs.ModelSolution{ex.ID: {Number: numbers[0]}}
			require.NoError(t, ex.Predict.Control.UnmarshalText([]byte(strings.Join(numbers, " "))))
			found, _ := test.exercise(t.Context(), ex)
			return verdicts(found)
		}
		require.Equal(t, []expect.Verdict{expect.Holds, expect.Holds}, try("210"))
		require.Equal(t, []expect.Verdict{expect.Unknown, expect.Fails}, try("100"))
		require.Equal(t, []expect.Verdict{expect.Holds, expect.Holds}, try("210", "24"))
		require.Equal(t, []expect.Verdict{expect.Fails, expect.Holds}, try("210", "24", "211"), "a wrong number passes")
		ex.Predict.Number.Min, ex.Predict.Number.Max = new(210.0), new(220.0)
		require.Equal(t, []expect.Verdict{expect.Fails, expect.Holds}, try("216"))
	})
}

func TestAQuestionWithoutAVerdictNamesTheMeasuredAndTheExpectedNumber(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ex := fakelab.CountQuestion()
		require.NoError(t, ex.Predict.Control.UnmarshalText([]byte("200")))
		f := fakelab.New(t, ex)
		f.Prints = func() string { return "2" }

		found, err := newTester(t, f).exercise(t.Context(), ex)
		require.NoError(t, err)
		require.Equal(t, expect.Unknown, found[1].Verdict)
		require.Regexp(t, `^expected about 200.*, measured 2\b.*its scale`, found[1].Detail)
	})
}

func TestAClaimThatAlsoHoldsBeforeItsFaultGetsAWarning(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		test := newTester(t, fakelab.New(t))
		for line, warned := range map[string]bool{"echo ddsctl fault inject kill web": true, "echo no fault": false} {
			declared := &format.LessonStep{Claims: []format.Claim{{Text: "it is over", Expect: "faults == 0"}}}
			found, err := test.step(t.Context(), lesson.Step{Commands: []string{line}, Declared: declared})
			require.NoError(t, err)
			require.Equal(t, []expect.Verdict{expect.Holds, expect.Holds}, verdicts(found))
			require.Equal(t, warned, found[1].Warning != "", line)
		}
		declared := &format.LessonStep{Claims: []format.Claim{{Text: "it is active", Expect: "faults == 1"}}}
		step := lesson.Step{Commands: []string{"ddsctl fault inject kill web"}, Declared: declared}
		require.False(t, test.holdsBeforeFault(t.Context(), step))
	})
}
