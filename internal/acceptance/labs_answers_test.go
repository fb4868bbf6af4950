package acceptance

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// solveCommand is the script command that plays a whole lesson with the lab's answers file, and removes the lab.
const solveCommand = "solve"

// lookups has the command lines that print the answers that differ between runs, by "LAB/EXERCISE".
var lookups = map[string]string{
	"topz/which-one": "curl --silent http://127.0.0.1:20230/topz.txt | awk '/worker-b/ {print $1}'",
}

// solveWithLabTest is `solve` as an author does it, who also tries the wrong solutions. Incidents and programs have
// tests of their own.
func solveWithLabTest(ts *testscript.TestScript, _ bool, _ []string) {
	checkout, err := filepath.Abs(repository)
	ts.Check(err)
	folders, err := filepath.Glob(filepath.Join(checkout, "labs", "ch*", ts.Getenv("SLUG")))
	ts.Check(err)
	test := []string{"0", ts.Getenv("DDSCTL_NODE_BINARY"), "lab", "test", "--trust", "--only", "lesson"}
	exitsInTheEnd(ts, false, append(test, folders...))
}

// solve is `solve` as a learner does it, in a terminal.
func (l *learner) solve(ts *testscript.TestScript, _ bool, _ []string) {
	solutions, err := l.lab.ModelSolutions()
	ts.Check(err)
	exercises := l.lab.Format.Exercises
	for _, step := range l.lab.Format.Lesson {
		if i := slices.IndexFunc(exercises, func(ex format.Exercise) bool { return ex.ID == step.Exercise }); i >= 0 {
			l.lesson(ts, false, []string{step.Exercise})
			l.right(ts, false, []string{l.work(ts, exercises[i], solutions[step.Exercise])})
		}
	}
	l.lesson(ts, false, nil)
	ts.Check(ts.Exec("ddsctl", "lab", "down", l.lab.Slug))
}

// work carries out a solution, and returns the line that the learner enters then.
func (l *learner) work(ts *testscript.TestScript, ex format.Exercise, solution labs.ModelSolution) string {
	if ex.Predict != nil && ex.Predict.Number == nil {
		choice, _ := ex.Predict.Answer.Reveal(ex.ID, ex.Predict.Choices)
		return choice.Key
	}
	if line, ok := lookups[l.lab.Slug+"/"+ex.ID]; ok {
		ts.Check(ts.Exec("bash", "-c", line))
		return strings.TrimSpace(ts.ReadFile("stdout"))
	}
	folder := "./my-" + l.lab.Slug
	if _, err := os.Stat(ts.MkAbs(folder)); err != nil && ex.Edit != nil {
		l.enter(ts, false, []string{fmt.Sprintf("ddsctl lab init %s %s", l.lab.Slug, folder)})
	}
	start := "ddsctl lab up " + folder
	if ex.Variant != "" {
		start += " --variant " + ex.Variant
	}
	for _, round := range solution.Rounds() {
		for _, edit := range round.Edits {
			path := ts.MkAbs(filepath.Join(folder, edit.File))
			text, err := edit.Apply(ts.ReadFile(path))
			ts.Check(err)
			ts.Check(writeFile(path, text))
		}
		switch {
		case len(round.Edits) == 0:
		case strings.Contains(l.prompt, "save a file"): // a key would arrive during the check that the save starts
			l.read(ts)
		default:
			l.enter(ts, false, []string{start})
		}
		for _, line := range round.Commands {
			l.enter(ts, false, []string{line})
		}
	}
	return solution.Number
}

func TestEveryLabHasAllSolutions(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	for _, entry := range catalogue {
		lab, err := labs.Open(t.Context(), entry.Slug, labs.Options{})
		require.NoError(t, err)
		require.NotEmpty(t, lab.Format.Exercises, "%s needs exercises", lab.Slug)
		right, err := lab.ModelSolutions()
		require.NoError(t, err)
		wrong, err := lab.WrongSolutions()
		require.NoError(t, err)
		for _, ex := range lab.Format.Exercises {
			switch {
			case ex.Predict == nil:
				require.True(t, right[ex.ID].Acts(), "%s/%s needs a solution", lab.Slug, ex.ID)
				require.NotEmpty(t, wrong[ex.ID], "%s/%s needs a wrong solution", lab.Slug, ex.ID)
			case ex.Predict.Number != nil && lookups[lab.Slug+"/"+ex.ID] == "":
				require.NotEmpty(t, right[ex.ID].Number, "%s/%s needs a number", lab.Slug, ex.ID)
			}
		}
	}
}
