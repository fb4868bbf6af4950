package acceptance

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs"
	"github.com/ddsctl/ddsctl/labs/format"
)

// hasCompleteAnswers reports whether each question about a number has a solution, and each task also a wrong one.
func hasCompleteAnswers(t *testing.T, lab *labs.Lab) bool {
	right, err := lab.ModelSolutions()
	require.NoError(t, err)
	wrong, err := lab.WrongSolutions()
	require.NoError(t, err)
	return !slices.ContainsFunc(lab.Format.Exercises, func(ex format.Exercise) bool {
		if ex.Predict != nil {
			return ex.Predict.Number != nil && right[ex.ID].Number == ""
		}
		return !right[ex.ID].Acts() || len(wrong[ex.ID]) == 0
	})
}

// withLabTest returns a copy of a lab's script in which `ddsctl lab test` plays the lesson.
func withLabTest(t *testing.T, script string) string {
	return rewritten(t, script, func(lines []string) []string {
		require.Contains(t, lines, "lesson")
		end := slices.Index(lines, "lesson")
		budgets := slices.DeleteFunc(lines[:end], func(line string) bool { return !strings.HasPrefix(line, "budget ") })
		return slices.Concat([]string{
			"exec ddsctl lab init --all $SLUG ./tested",
			"exits 0 $DDSCTL_NODE_BINARY lab test ./tested --trust",
			"exec ddsctl lab up $SLUG",
		}, budgets, lines[end+1:])
	})
}

func TestEachLabHasWrongSolutionsInItsAnswersOrItsScript(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)
	for _, entry := range catalogue {
		script, err := os.ReadFile(filepath.Join(labScripts, entry.Slug+".txtar"))
		require.NoError(t, err)
		if !strings.Contains(string(script), "\nwrong") {
			lab, err := labs.Open(t.Context(), entry.Slug, labs.Options{})
			require.NoError(t, err)
			require.True(t, hasCompleteAnswers(t, lab), entry.Slug)
		}
	}
}
