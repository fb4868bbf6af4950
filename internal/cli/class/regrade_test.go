package class

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/exit"
)

// offeredUndo returns the arguments of the undo that a message offers.
func offeredUndo(t *testing.T, said string) []string {
	line := regexp.MustCompile(`ddsctl class (regrade .* --undo --id \w+)`).FindStringSubmatch(said)
	require.NotNil(t, line, said)
	return append(strings.Fields(line[1]), "--yes")
}

// refused runs a command that must fail and change no points, and returns its error.
func (a *author) refused(arguments ...string) string {
	before := a.points()
	_, said, code := a.run(arguments...)
	require.Equal(a.t, 1, code, said)
	require.Equal(a.t, before, a.points())
	return said
}

// regradeBy corrects the key of the first question, regrades it, and returns the undo that the command offers.
func (a *author) regradeBy(old, key string) []string {
	a.edit("answers.yaml", "answer: "+old, "answer: "+key)
	a.ok("assign", "--labs", a.labs)
	return offeredUndo(a.t, a.ok("regrade", "lag/after-save", "--yes"))
}

func TestARepeatedUndoOfARegradingChangesNothing(t *testing.T) {
	for _, names := range []string{"lag/after-save", "lag", "lag lag/after-save"} {
		t.Run(names, func(t *testing.T) {
			a := newAuthor(t)
			a.regradeBy("b", "[b, c]")
			require.Equal(t, "1 1 1", a.points())
			a.regradeBy("[b, c]", "c")
			require.Equal(t, "0 1 1", a.points())

			undo := strings.Fields("regrade --undo --yes " + names)
			a.ok(append(strings.Fields("regrade --undo --dry-run"), undo[3:]...)...)
			a.ok(undo...)
			require.Equal(t, "1 1 1", a.points())
			said := a.refused(undo...)
			require.Contains(t, said, "is already undone")

			earlier := offeredUndo(t, said)
			a.ok(earlier...)
			require.Equal(t, "1 0.5 0", a.points())
			require.Contains(t, a.refused(earlier...), "already undone")
			require.Contains(t, a.refused(undo...), "was not graded again")
		})
	}
}

func TestTheOfferedUndoTakesBackOnlyItsOwnRegrading(t *testing.T) {
	a := newAuthor(t)
	first := a.regradeBy("b", "[b, c]")
	require.NotContains(t, a.ok("regrade", "lag/after-save", "--yes"), "--undo", "it has stored nothing")
	a.ok(first...)
	require.Equal(t, "1 0.5 0", a.points())

	a.regradeBy("[b, c]", "c")
	require.Contains(t, a.refused(first...), "already undone")
	_, _, code := a.run("regrade", "lag", "--id", "0123abcd", "--yes")
	require.Equal(t, exit.Usage, code)
	a.ok("regrade", "lag", "--undo", "--yes")
	require.Equal(t, "1 0.5 0", a.points())
}
