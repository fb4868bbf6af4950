package acceptance

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// assignable returns the exercises, rounds, stages and cases of the catalogue, by the names that a class assigns.
func assignable(t *testing.T) map[string][]format.Exercise {
	all, err := cases.Catalogue()
	require.NoError(t, err)
	entries, err := labs.Catalogue()
	require.NoError(t, err)
	byLab, slugs := cases.Exercises(all), labs.Briefs()
	for _, e := range entries {
		slugs = append(slugs, e.Slug)
	}
	for ; len(slugs) > 0; slugs = slugs[1:] {
		lab, err := labs.Open(t.Context(), slugs[0], labs.Options{})
		require.NoError(t, err)
		byLab[lab.Slug] = lab.Format.Exercises
		if stages := lab.Implementation(); stages != "" && stages != lab.Slug {
			slugs = append(slugs, stages)
		}
	}
	return byLab
}

// exercises.txt has the latest edition of its release in the first line, and then each LAB/EXERCISE.
func TestAReleasedAssignmentOfAWholeLabKeepsItsExercises(t *testing.T) {
	today := assignable(t)
	eachRelease(t, "exercises.txt", func(t *testing.T, path string) {
		lines := strings.Split(strings.TrimSpace(string(contents(t, path))), "\n")
		var assignment class.Assignment
		_, err := fmt.Sscanf(lines[0], "edition %d", &assignment.Edition)
		require.NoError(t, err)
		released := lines[1:]
		for _, name := range released {
			lab, _, _ := strings.Cut(name, "/")
			assignment.Exercises = append(assignment.Exercises, lab)
		}
		assignment = assignment.Migrated()
		var included []string
		for lab, exercises := range today {
			for _, e := range exercises {
				if assignment.Includes(lab, e.ID) {
					included = append(included, lab+"/"+e.ID)
				}
			}
		}
		assert.ElementsMatch(t, released, included,
			"list a new exercise in internal/class, with a number above %d", assignment.Edition)
	})
}
