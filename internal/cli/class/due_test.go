package class

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
)

func TestAnEarlierDueTimeSaysWhoseGradebookChanges(t *testing.T) {
	l := newLecturer(t)
	l.assign("week-1", first)
	l.ok("import", l.archive(files{inMoodle(ada): l.work(ada, l.answer(first))}))
	l.ok("assign", "topz", "--name", "week-2", "--due", "2126-01-01")
	before, _, _ := l.run("export", "-o", "moodle")
	said := l.ok("assign", "--name", "week-2", "--due", time.Now().Format(time.RFC3339Nano))
	after, _, _ := l.run("export", "-o", "moodle")
	require.NotEqual(t, before, after)
	require.Contains(t, said, "all 3 students: the same points, but of 9 instead of 1")
	require.Contains(t, l.ok("assign", "--name", "week-1", "--due", "2126-01-01"), ada+": from 1 of 9 to 0 of 8")
	require.Contains(t, l.ok("assign", "--name", "week-1", "--due", "none", "--dry-run"), ada+": from 0 of 8 to 1 of 9")
}

func TestWorkFromBeforeAPartOfItsAssignmentNeedsAttention(t *testing.T) {
	l := newLecturer(t)
	l.assign("week-1", first)
	early := l.work(ada, l.answer(first))
	l.ok("assign", lab+"/"+first, lab+"/"+second, "--name", "week-1")
	said := l.ok("import", l.archive(files{inMoodle(ada): early, inMoodle(bob): l.work(bob, l.answer(first))}))
	require.Contains(t, said, "1 case needs your attention:\n\n"+ada+": 1 point missed in "+lab+"/"+second)
	l.choose(said, ada, "to leave it out")
	require.Contains(t, l.listed(), nobody)
}

func TestWorkWithAnOlderClassFileNeedsAttentionWhenItIsDue(t *testing.T) {
	a := newAuthor(t)
	a.ok("assign", "--name", "week-1", "--due", "2126-01-01")
	a.addQuestion()
	require.NotContains(t, a.ok("assign", "--labs", a.labs), "attention")
	stale := a.work(bob, a.answers("c", "b"))
	a.ok("assign", "--file", a.file)
	a.ok("import", a.archive(files{inMoodle(bob): stale, inMoodle(cy): a.work(cy, a.answers("c", "b"))}))
	a.dueNow("week-1")
	require.Contains(t, a.listed(), "5 points each missed in lag/extra\n  who: Ada Lovelace, Bob Stone\n")
}

func TestAnOpenAssignmentDoesNotLoseItsLabInSilence(t *testing.T) {
	a := newAuthor(t)
	weekOne := a.labs
	a.labs = t.TempDir()
	a.addLab("next")
	require.NotRegexp(t, "warning|attention", a.ok("assign", "--labs", a.labs), "week-1 is over")
	require.Contains(t, a.ok("assign", "--name", "week-1", "--extend", "2d"), "all 3 students: no lab for week-1")
	a.ok("assign", "--labs", weekOne)
	said := a.ok("assign", "--labs", a.labs)
	require.Contains(t, said, "warning: the assignment week-1 is still open")
	a.choose(said, "all 3 students", "to end it")
	require.Contains(t, a.listed(), nobody)
}

func TestOneCommandGivesMoreTimeForAllAssignments(t *testing.T) {
	l := newLecturer(t)
	l.assign("week-1", first)
	l.dueNow("week-1")
	l.ok("assign", "--all", "--extend", "2d", "--student", ada)
	l.assign("week-2", second)
	l.dueNow("week-2")
	late := func(name string) []byte { return l.work(name, l.answer(first), l.answer(second)) }
	l.ok("import", l.archive(files{inMoodle(ada): late(ada), inMoodle(bob): late(bob)}))
	require.Equal(t, "2 1 0", l.points())
	require.Contains(t, l.ok("assign", "--all", "--extend", "none", "--student", ada), ada+": from 2 to 1 of 2")
	_, said, _ := l.run("assign", "--all", "--extend", "2126-01-01", "--student", ada)
	require.Contains(t, said, "takes a duration")
}

func TestStudentsWithoutAnyWorkShareOneEntryInWhichNamesStayApart(t *testing.T) {
	const dana, nur = "דנה (Dana) כהן", "نور حسن"
	l := newLecturer(t)
	l.enrol(dana, nur)
	l.assign("week-1", first)
	l.assign("week-2", second)
	l.ok("import", l.archive(files{inMoodle(ada): l.work(ada, l.answer(first), l.answer(second))}))
	l.dueNow("week-1")
	l.dueNow("week-2")
	list := l.listed()
	require.Contains(t, list, "1 case needs your attention:\n\n4 students: no work for any assignment\n")
	require.Contains(t, l.page(), "<bdi>'"+dana+"'</bdi> <bdi>'"+nur+"'</bdi>")
	l.choose(list, "4 students", "to grade without it")
	require.Contains(t, l.listed(), nobody)
}

func TestADryRunCreatesNoClass(t *testing.T) {
	l := withoutClass(t)
	l.data = filepath.Join(l.data, "class")
	said := l.ok("roster", "--import", l.write("list.csv", []byte("Name\n"+ada)), "--class", "Tpyo", "--dry-run")
	require.Regexp(t, "^would create the class Tpyo.*\n.*add 1,", said)
	require.NoDirExists(t, l.data)
}

func TestAWiderToleranceGradesWrongNumbersAgain(t *testing.T) {
	a := newAuthor(t)
	a.edit("lab.yaml", "points: 4, "+choices,
		"points: 4, predict: {number: {measure: {value: errors, scale: 100}, tolerance: {absolute: 2}}}}\n")
	a.edit("answers.yaml", "later: {answer: a}", "later: {solution: {number: 50}}")
	a.ok("assign", "--name", "week-1", "--due", "none", "--file", a.file)
	guess := func(name string, numbers ...string) []byte {
		s := a.answers(numbers...)
		s.Exercises = map[string]class.Exercise{"later": s.Exercises["after-save"]}
		s.Answers = map[string][]class.Answer{"later": s.Answers["after-save"]}
		return a.work(name, s)
	}
	a.ok("import", a.archive(files{
		inMoodle(ada): guess(ada, "44.5"), inMoodle(bob): guess(bob, "0", "55"), inMoodle(cy): guess(cy, "100"),
	}))
	a.edit("lab.yaml", "absolute: 2", "absolute: 10")
	said := a.update("points if you regrade lag/later\n  who: Ada Lovelace (+4), Bob Stone (+2)\n")
	a.choose(said, "2 students", "to grade by the new key")
	require.Equal(t, "5 2.5 0", a.points())
}
