package class

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class/board"
)

func TestAStandingExtensionOutlastsTheAssignmentsThatHadIt(t *testing.T) {
	l := newLecturer(t)
	l.ok("assign", lab, "--name", "week-1", "--due", "2099-01-15")
	l.ok("assign", "--all", "--extend", "2d", "--student", ada)
	l.ok("assign", "--name", "week-1", "--extend", "5d", "--student", ada)

	assign := func(lab, name string) string {
		listed, said, _ := l.run("assign", lab, "--name", name, "--due", "2099-01-22")
		require.Contains(t, listed, name, said)
		return listed
	}
	const extended = "extended for " + ada + ": Saturday, 24 January 2099"
	require.Contains(t, assign("deadlines", "week-2"), extended)
	l.ok("assign", "--remove", "week-1", "--remove", "week-2")
	require.Contains(t, assign("deadlines", "week-2"), extended)

	l.ok("assign", "--all", "--extend", "none", "--student", ada)
	require.NotContains(t, assign("topz", "week-3"), "extended")
}

func TestTheRulesOfARemovedStudentAreRemovedToo(t *testing.T) {
	const question = lab + "/" + first
	l := newLecturer(t)
	l.ok("assign", lab, "--name", "week-1", "--due", "2099-01-15")
	l.ok("assign", "--all", "--extend", "4d", "--student", ada, "--student", bob)
	l.ok("assign", "--name", "week-1", "--extend", "5d", "--student", ada)
	l.ok("assign", "--name", "week-1", "--excuse", "--student", ada, "--student", cy)
	l.ok("mark", "--all", question, "1", "--reason", "unclear")
	l.ok("mark", ada, question, "--undo")

	l.ok("roster", "--remove", ada, "--yes")
	added := l.output("assign", "deadlines", "--due", "2099-01-22")
	require.Equal(t, 1, strings.Count(added, "extended for"), added)
	require.Contains(t, added, "extended for "+bob)
	require.Contains(t, l.output("assign"), "excused: "+cy)
	require.NotContains(t, l.output("assign", "-o", "json")+l.output("assign", "--all", "-o", "json"), l.ids[ada])
}

func TestAMarkForAllCoversLaterStudents(t *testing.T) {
	const question = lab + "/" + first
	l := newLecturer(t)
	l.assign("week-1", first)
	l.ok("mark", ada, question, "0.25", "--reason", "before")
	l.ok("mark", "--all", question, "1", "--reason", "unclear")
	l.ok("roster", "--import", l.write("more.csv", []byte("Name,E-mail\nZoe Zell,zoe@example.org\n")))
	require.Equal(t, "1 1 1 1", l.points())

	l.ok("mark", bob, question, "0.5", "--reason", "afterwards")
	l.ok("mark", cy, question, "--undo")
	require.Equal(t, "1 0.5 0 1", l.points())

	l.ok("mark", "--all", question, "--undo")
	require.Equal(t, "0.25 0.5 0 0", l.points())
}

func TestASecondUndoForAllKeepsTheStudentsOwnMarks(t *testing.T) {
	const question = lab + "/" + first
	l := newLecturer(t)
	l.assign("week-1", first)
	undoTwice := func(want string) {
		l.ok("mark", "--all", question, "1", "--reason", "unclear")
		require.Contains(t, l.output("assign"), "grades for all students:\n   "+question+": 1 of 1 points (unclear)\n")
		l.ok("mark", "--all", question, "--undo")
		require.NotContains(t, l.output("assign"), "unclear")

		said := l.ok("mark", "--all", question, "--undo")
		require.Contains(t, said, "has no grade for all students, so there is nothing to undo")
		require.Equal(t, want, l.points())
	}

	l.ok("mark", ada, question, "0.75", "--reason", "office hour")
	l.ok("mark", bob, question, "0.5", "--reason", "the laptop broke")
	undoTwice("0.75 0.5 0")

	l.ok("mark", ada, bob, cy, question, "0.25", "--reason", "the same for each")
	undoTwice("0.25 0.25 0.25")
}

// output runs a command that must succeed, and returns what it prints on stdout.
func (l *lecturer) output(arguments ...string) string {
	l.t.Helper()
	out, said, code := l.run(arguments...)
	require.Zero(l.t, code, said)
	return out
}

// dueDay returns the day of the month on which the first question is due for a student with a mark in it.
func (l *lecturer) dueDay(name string) int {
	l.t.Helper()
	marks := l.grades().Marks
	i := slices.IndexFunc(marks, func(m board.Mark) bool { return m.Name == name && m.Exercise == first })
	require.GreaterOrEqual(l.t, i, 0)
	return marks[i].Due.UTC().Day()
}

func TestAFurtherExtensionNeverShortensADeadline(t *testing.T) {
	l := newLecturer(t)
	l.ok("mark", "--all", lab+"/"+first, "0", "--reason", "so that the export has the due dates")
	l.ok("assign", "--all", "--extend", "3d", "--student", ada)
	l.ok("assign", lab, "--name", "week-1", "--due", "2099-01-15", "--zone", "UTC")

	for _, step := range []struct {
		command string
		day     int
		says    string
	}{
		{"--name week-1 --extend 1d", 18, "the later date counts"},
		{"--name week-1 --extend none", 18, "18 January 2099 at 23:59:59 UTC (3d for all assignments)"},
		{"--all --extend 2d", 18, "keeps the longer extension, 3d"},
		{"--name week-1 --extend 5d", 20, ""},
		{"--name week-1 --extend 4d", 20, "keeps the longer extension, until Tuesday, 20 January"},
		{"--all --extend 1w", 22, ada + ": 1w"},
		{"--name week-1 --extend none", 22, ""},
		{"--name week-1 --extend none", 15, ""},
		{"--all --extend 1w", 22, ""},
		{"--all --extend none", 15, ""},
		{"--all --extend none", 15, "nothing to withdraw"},
	} {
		out, said, code := l.run(append(strings.Fields("assign "+step.command), "--student", ada)...)
		require.Zero(t, code, said)
		require.Contains(t, out+said, step.says, step.command)
		require.Equal(t, step.day, l.dueDay(ada), step.command)
		require.Equal(t, 15, l.dueDay(bob), step.command)
	}
}

func TestAStandingExtensionFollowsTheDueDate(t *testing.T) {
	l := newLecturer(t)
	l.ok("mark", ada, lab+"/"+first, "0", "--reason", "so that the export has the due date")
	l.ok("assign", lab, "--name", "week-1", "--due", "2099-01-15", "--zone", "UTC")
	l.ok("assign", "--all", "--extend", "3d", "--student", ada)

	l.ok("assign", "--name", "week-1", "--extend", "2d")
	require.Equal(t, 20, l.dueDay(ada))
	l.ok("assign", "--name", "week-1", "--due", "none")
	l.ok("assign", "--name", "week-1", "--due", "2099-01-01", "--zone", "UTC")
	require.Equal(t, 4, l.dueDay(ada))

	l.ok("assign", "--name", "week-1", "--extend", "none", "--student", ada)
	require.Contains(t, l.output("assign"), ada+": 3d, except in week-1")
	l.ok("assign", "--remove", "week-1")
	l.ok("assign", lab, "--name", "week-1", "--due", "2099-01-01", "--zone", "UTC")
	require.Equal(t, 4, l.dueDay(ada), "the exception has gone with its assignment")
}

func TestStandingRulesNeedNoAssignmentAndNoServer(t *testing.T) {
	l := withoutClass(t)
	l.enrol(ada, bob)
	l.ok("assign", "--all", "--extend", "3d", "--student", ada)
	require.Equal(t, "extensions for all assignments:\n   "+ada+": 3d\n", l.output("assign"))
	require.JSONEq(t, `{"extensions": [{"student": "`+l.ids[ada]+`", "duration": "3d"}], "marks": []}`,
		l.output("assign", "--all", "-o", "json"))

	l.ok("assign", "--all", "--extend", "none", "--student", ada)
	require.Contains(t, l.ok("assign", "--all"), "there is no extension for all assignments")
}

func TestAnEmptyStudentDoesNotExtendForEverybody(t *testing.T) {
	_, said, code := withoutClass(t).run("assign", "--name", "week-1", "--extend", "2d", "--student", "")
	require.Equal(t, 2, code)
	require.Contains(t, said, "--student or --group is empty")
}
