package labtest

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/labenv/fakelab"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

func TestASaboteurSpoilsOneFileOfTheSolutionOrReplacesIt(t *testing.T) {
	lab, err := labs.Open(t.Context(), "../../../labs/ch08-functions/faas-signup", labs.Options{})
	require.NoError(t, err)
	test := &tester{lab: lab}
	test.solutions, err = lab.ModelSolutions()
	require.NoError(t, err)
	tasks := lab.Format.Exercises
	at := slices.IndexFunc(tasks, func(ex format.Exercise) bool { return ex.ID == "once-each" })
	all, err := test.sabotages(tasks[at])
	require.NoError(t, err)
	onTheSolution := map[string]bool{}
	for _, s := range all {
		onTheSolution[s.About] = s.solution.Acts()
	}
	require.Equal(t, editsIn(test.solutions["name-missing"]), test.editsBefore(tasks[at]))
	require.Equal(t, map[string]bool{
		"subscribe.py has a syntax error": true, "subscribe.py reports success and does nothing": true,
		"welcome.py has a syntax error": true, "welcome.py reports success and does nothing": true,
		"subscribe.py swallows its errors": false, "welcome.py swallows its errors": false,
	}, onTheSolution)
}

func TestASaboteurCountsOnlyIfItHasArrivedAndDoesNotPass(t *testing.T) {
	for name, c := range map[string]struct {
		reply string
		users []string // the services that run the file
		want  expect.Verdict
	}{
		"it is rejected":       {"silence", []string{"web"}, expect.Holds},
		"it passes":            {"PONG", []string{"web"}, expect.Fails},
		"the old program runs": {"silence", nil, expect.Unknown},
	} {
		synctest.Test(t, func(t *testing.T) {
			ex := fakelab.PingTask()
			f := fakelab.New(t, ex)
			f.Stale = c.users
			test := newTester(t, f)
			test.current = t.TempDir()
			file := filepath.Join(test.current, "reply")
			require.NoError(t, os.WriteFile(file, []byte("PONG"), 0o600))
			f.Prints = func() string {
				text, err := os.ReadFile(file)
				require.NoError(t, err)
				return string(text)
			}
			s := sabotage{File: "reply", Text: c.reply}
			verdict, detail, err := test.trySaboteur(t.Context(), ex, s)
			require.NoError(t, err)
			require.Equal(t, c.want, verdict, "%s: %s", name, detail)
		})
	}
}

func TestNoSaboteurCountsIfTheRightSolutionHasFailed(t *testing.T) {
	ex := fakelab.PingTask()
	test := newTester(t, fakelab.New(t, ex))
	test.solutions = map[string]labs.ModelSolution{ex.ID: {Commands: []string{"true"}}}
	test.sabotaged, test.unsolved[ex.ID], test.found = []format.Exercise{ex}, true, func(Finding) {}
	require.NoError(t, test.saboteurs(t.Context()))
	require.Equal(t, []expect.Verdict{expect.Unknown}, verdicts(test.report.Findings))
	require.Contains(t, test.report.Findings[0].Detail, "the right solution has not passed")
}
