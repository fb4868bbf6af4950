package labtest

import (
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/labenv/fakelab"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/check"
)

func TestAWrongSolutionMustFailAtItsCheckAndLeaveNoEdits(t *testing.T) {
	edit := func(old, changed string) []labs.Replacement {
		return []labs.Replacement{{File: "reply", Old: old, New: changed}}
	}
	type wrong = labs.WrongSolution
	for want, mistake := range map[string]wrong{
		`^holds: it is polite: PONG$`:               {Fails: "polite", Edits: edit("silence", "PONG")},
		`^fails: it passes all checks$`:             {Fails: "polite", Edits: edit("silence", "PONG please")},
		`^fails: .*not at .*polite":\nit responds:`: {Fails: "polite", Edits: edit("silence", "please")},
		`^fails: "rude" is in the text of 0 checks`: {Fails: "rude", Edits: edit("silence", "PONG")},
		`^unknown: .*--trust`:                       {Fails: "polite", Then: []labs.Round{{Commands: []string{"ls"}}}},
		`^unknown: .*add --trust`:                   {Fails: "polite", Edits: edit("s", "S"), Undo: []string{"ls"}},
		`^unknown: .*needs a terminal`:              {Fails: "polite", Commands: []string{"vi reply"}},
		`^fails: it cannot be tried: .*\.\./reply`:  {Fails: "polite", Edits: []labs.Replacement{{File: "../reply"}}},
		`^fails: it cannot be tried: reply does not contain "a"`: {Fails: "polite", Edits: edit("silence", "a"),
			Then: []labs.Round{{Edits: edit("a", "b")}, {Edits: edit("a", "c")}}},
	} {
		synctest.Test(t, func(t *testing.T) {
			ex := fakelab.PingTask()
			ex.Do.Checks = append(ex.Do.Checks, format.Check{Text: "it is polite",
				Command: &format.Command{Node: "web", Run: []string{"ping"}, Match: "please"}})
			f := fakelab.New(t, ex)
			test := newTester(t, f)
			test.original, test.trusted = t.TempDir(), false
			reply := filepath.Join(test.original, "reply")
			require.NoError(t, os.WriteFile(reply, []byte("silence"), 0o600))
			f.Prints = func() string {
				text, err := os.ReadFile(reply)
				assert.NoError(t, err)
				return string(text)
			}
			test.wrong = map[string][]wrong{ex.ID: {mistake}}
			test.solutions = map[string]labs.ModelSolution{
				ex.ID: {Edits: edit("silence", "PONG"), Then: []labs.Round{{Edits: edit("PONG", "PONG, please")}}},
			}
			found, err := test.exercise(t.Context(), ex)
			require.NoError(t, err)
			require.Len(t, found, 3)
			assert.Equal(t, "wrong", found[1].Kind)
			assert.Regexp(t, want, string(found[1].Verdict)+": "+found[1].Detail)
			assert.Equal(t, expect.Holds, found[2].Verdict, found[2].Detail)
			assert.Equal(t, "PONG, please", f.Prints(), "only the solution stays")
		})
	}
}

func TestAWrongSolutionIsUnknownIfItsCheckWasDisturbed(t *testing.T) {
	other := exercise.Check{Text: "it responds", Verdict: expect.Fails}
	for why, want := range map[string]expect.Verdict{"disturbed": expect.Unknown, check.Skipped: expect.Fails} {
		intended := exercise.Check{Text: "it is polite", Verdict: expect.Unknown, Why: why}
		result := exercise.Result{Verdict: expect.Fails, Checks: []exercise.Check{other, intended}}

		verdict, detail := judgeMistake(result, intended)

		assert.Equal(t, want, verdict, why)
		assert.Contains(t, detail, why)
	}
}

func TestWrongSolutionsOfATaskThatCannotBeReachedAreNotTested(t *testing.T) {
	ex := fakelab.PingTask()
	ex.Needs = []string{"earlier"}
	test := newTester(t, fakelab.New(t, ex))
	test.unsolved["earlier"] = true
	test.wrong = map[string][]labs.WrongSolution{ex.ID: {{Fails: "responds", Commands: []string{"true"}}}}
	found, err := test.exercise(t.Context(), ex)
	require.NoError(t, err)
	require.Equal(t, []expect.Verdict{expect.Unknown, expect.Unknown, expect.Unknown}, verdicts(found))
}

func TestAWrongSolutionIsUndoneBeforeTheRightOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ex := fakelab.PingTask()
		f := fakelab.New(t, ex)
		f.Prints = func() string { return "silence" }
		test, home := newTester(t, f), filepath.Join(t.TempDir(), "home")
		require.NoError(t, test.shell.Isolate(home))
		note := func(word string) []string { return []string{"echo " + word + " >> order"} }
		mistake := labs.WrongSolution{Fails: "responds", Commands: note("wrong"), Undo: note("undo")}
		test.wrong = map[string][]labs.WrongSolution{ex.ID: {mistake}}
		test.solutions = map[string]labs.ModelSolution{ex.ID: {Commands: note("right")}}
		_, err := test.exercise(t.Context(), ex)
		require.NoError(t, err)
		order, err := os.ReadFile(filepath.Join(home, "order"))
		require.NoError(t, err)
		require.Equal(t, "wrong\nundo\nright\n", string(order))
	})
}
