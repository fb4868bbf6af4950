package class

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/exit"
)

func TestARepeatedUndoTakesBackOneGradeAndNamesIt(t *testing.T) {
	const question = lab + "/" + first
	for who, label := range map[string]string{ada: ada, "--all": "all students"} {
		t.Run(label, func(t *testing.T) {
			l := newLecturer(t)
			l.assign("week-1", first)
			refused := func(want string, arguments ...string) {
				before := l.points()
				_, said, code := l.run(append([]string{"mark", who, question, "--undo"}, arguments...)...)
				require.Equal(t, exit.Failed, code, said)
				require.Contains(t, said, want)
				require.Equal(t, before, l.points())
			}
			for _, grade := range [][2]string{{"0.25", "first"}, {"0.5", "draft"}, {"0.5", "second"}, {"1", "third"}} {
				l.ok("mark", who, question, grade[0], "--reason", grade[1])
			}

			l.ok("mark", who, question, "--undo", "--dry-run")
			said := l.ok("mark", who, question, "--undo")
			require.Contains(t, said, label+": undid the grade 1 of 1 points (third) in "+question)
			require.Contains(t, said, label+": the earlier grade 0.5 of 1 points (second) applies again")
			refused("the grade 1 of 1 points (third) is already undone")
			refused(question + " 0.5 --undo")

			l.ok("mark", who, question, "0.5", "--undo")
			require.Regexp(t, `^0.25 `, l.points())
			refused("the grade is 0.25 of 1 points (first), not 0.5", "0.5")

			l.ok("mark", who, question, "0.75", "--reason", "new")
			require.Contains(t, l.ok("mark", who, question, "--undo"), "undid the grade 0.75")
		})
	}
}

func TestRepeatingAnUndoForSeveralStudentsCompletesIt(t *testing.T) {
	const question = lab + "/" + first
	l := newLecturer(t)
	l.assign("week-1", first)
	l.ok("mark", "--all", question, "0.5", "--reason", "unclear")
	l.ok("mark", ada, bob, question, "1", "--reason", "oral exam")
	l.ok("mark", ada, question, "--undo")

	_, said, code := l.run("mark", ada, bob, question, "--undo")
	require.Equal(t, exit.Failed, code)
	require.Contains(t, said, ada+": the grade 1 of 1 points (oral exam) is already undone")
	require.Equal(t, "0.5 0.5 0.5", l.points())
}

func TestACommentOnAnUntriedExerciseOutlastsAnUndo(t *testing.T) {
	const question, comment = lab + "/" + first, "see page\u00a012"
	l := newLecturer(t)
	l.assign("week-1", first)
	l.ok("mark", ada, question, "--comment", "old")
	require.Contains(t, l.ok("mark", ada, question, "--comment", comment), "earlier comment for "+ada+" was: old")
	l.ok("mark", ada, question, "1", "--reason", "oral exam")

	require.Contains(t, l.ok("mark", ada, question, "--undo"), "has no grade, because nothing was submitted")
	require.Equal(t, "0 0 0", l.points())
	require.Contains(t, l.output("export", "-o", "moodle"), question+": "+comment)
}
