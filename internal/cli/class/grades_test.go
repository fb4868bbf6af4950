package class

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/exit"
)

func TestEveryCommandSaysWhoseGradesChangeAndHasADryRun(t *testing.T) {
	l := newLecturer(t)
	l.assign("week-1", first)
	adas := l.answer(first)
	l.dueNow("week-1")
	l.ok("import", l.archive(files{inMoodle(ada): l.work(ada, adas), inMoodle(bob): l.work(bob, l.answer(first))}))
	const (
		question = lab + "/" + first
		late     = " (" + question + " -0.5 late)"
	)
	groups := l.write("groups.csv", []byte("Name,E-mail,Group\n"+bob+",bob@example.org,A\n"))
	moved := l.write("groups.csv", []byte("Name,E-mail,Group\n"+bob+",bob@example.org,B\n"))
	l.ok("roster", "--import", groups)
	for _, step := range []struct{ command, want string }{
		{"assign --name week-1 --late none", bob + ": from 0.5 to 0 of 1 points" + late},
		{"assign --name week-1 --extend 2d --group A", bob + ": from 0 to 1 of 1 points"},
		{"roster --import " + moved, bob + ": from 1 to 0 of 1 points"},
		{"assign --name week-1 --excuse --student ada@example.org", ada + ": from 1 of 1 to 0 of 0 points"},
		{"assign --name week-1 --excuse=false --student ada@example.org", ada + ": from 0 of 0 to 1 of 1 points"},
		{"mark --all " + question + " 1 --reason unfair", bob + ": from 0 to 1 of 1 points"},
		{"mark --all " + question + " --undo", cy + ": from 1 to 0 of 1 points"},
		{"mark bob@example.org cy@example.org " + question + " 0.5 --reason ill", cy + ": from 0 to 0.5 of 1"},
		{"roster --merge ada@example.org cy@example.org", ada + ": out of the exports, with 1 of 1 points"},
		{"roster --unmerge " + l.ids[ada], ada + ": in the exports, with 1 of 1 points"},
		{"roster --drop ada@example.org", ada + ": out of the exports, with 1 of 1 points"},
		{"roster --readmit ada@example.org", ada + ": in the exports, with 1 of 1 points"},
		{"assign --remove week-1", ada + ", " + cy + ": the same points, but of "},
		{"roster --remove ada@example.org --yes", ada + ": out of the exports"},
	} {
		before := l.grades()
		trial := l.ok(append(strings.Fields(step.command), "--dry-run")...)
		require.Regexp(t, `would change:\n(?s:.*)\Q`+step.want+`\E`, trial, step.command)
		require.Equal(t, before.Students, l.grades().Students, step.command)
		require.Regexp(t, `have changed:\n(?s:.*)\Q`+step.want+`\E`, l.ok(strings.Fields(step.command)...))
	}
}

func TestAcceptingADoubtfulGradeHasADryRun(t *testing.T) {
	l := newLecturer(t)
	l.assign("week-1", first)
	copied := l.answer(first)
	l.ok("import", l.archive(files{inMoodle(ada): l.work(ada, copied), inMoodle(bob): l.work(bob, copied)}))
	const want = "Ada Lovelace, Bob Stone: from 0 to 1 of 1 points"
	require.Contains(t, l.ok("accept", ada, bob, lab+"/"+first, "--dry-run"), want)
	require.Equal(t, "0 0 0", l.points())
	require.Contains(t, l.ok("accept", ada, bob, lab+"/"+first), want)
	require.Equal(t, "1 1 0", l.points())
}

func TestAssigningNextWeeksWorkChangesNoGrade(t *testing.T) {
	l := newLecturer(t)
	l.assign("week-1", first)
	l.ok("import", l.archive(files{inMoodle(ada): l.work(ada, l.answer(first))}))
	require.Contains(t, l.ok("assign", "topz", "--due", "2126-01-01"), "no grade has changed")
}

func TestMistakesInNamingSeveralStudentsChangeNothing(t *testing.T) {
	l := newLecturer(t)
	l.assign("week-1", first)
	for want, arguments := range map[string][]string{
		"either --all or the names":     {"mark", "--all", ada, lab + "/" + first, "1", "--reason", "r"},
		"the exercise is missing":       {"accept", "--all"},
		"the student is missing":        {"accept", "--assignment", "week-1"},
		`is called "Nobody"`:            {"mark", ada, "Nobody", lab + "/" + first, "1", "--reason", "r"},
		`there is no assignment "week"`: {"accept", ada, "--assignment", "week"},
		"is not listed with late or":    {"accept", ada, "--assignment", "week-1"},
	} {
		_, said, code := l.run(arguments...)
		require.NotZero(t, code, said)
		require.Contains(t, said, want)
	}
	require.Equal(t, "0 0 0", l.points())
}

func TestAfterTheDueTimeTheListNamesWhoHasNoWork(t *testing.T) {
	l := newLecturer(t)
	l.assign("week-1", first)
	old := l.work(ada, l.answer(first))
	l.dueNow("week-1")
	l.ok("import", l.archive(files{inMoodle(ada): old}))
	l.choose(l.listed(), "2 students", "to grade without it")
	l.ok("assign", lab+"/"+second, "--name", "week-2", "--due", "2126-01-01")
	require.Contains(t, l.listed(), nobody, "week-2 is not due")

	l.dueNow("week-2")
	_, said, _ := l.run("import", l.archive(files{inMoodle(ada): old, inMoodle(cy): old[:len(old)-9]}))
	for _, list := range []string{said, l.listed()} {
		require.Regexp(t, ada+": no work for week-2\n  why: the upload .* has only other work, so it may be an", list)
		require.Contains(t, list, bob+": no work for week-2\n  why: nothing was handed in")
		require.Contains(t, list, cy+": no work for week-2\n  why: the upload could not be used")
	}
	l.requireSameListOnPage()
	_, said, _ = l.run("export", "-o", "moodle", "--assignment", "week-1")
	require.NotContains(t, said, "week-2")

	l.choose(l.listed(), bob, "to leave it out of the total")
	l.ok("accept", cy, "--without-upload")
	l.ok("assign", "--name", "week-2", "--extend", "2d", "--student", ada)
	require.Contains(t, l.listed(), nobody)
}

func TestThePageListsMissingWorkWhenTheDueTimePasses(t *testing.T) {
	l := newLecturer(t)
	l.ok("assign", lab, "--due", time.Now().Add(3*time.Second).Format(time.RFC3339Nano))
	require.Eventually(t, func() bool {
		return strings.Contains(l.page(), "<b>all 3 students</b>: no work for "+lab)
	}, time.Minute, 100*time.Millisecond)
}

func TestAFileThatReplacesADamagedOneIsToldFromAMissingOne(t *testing.T) {
	l := newLecturer(t)
	l.assign("week-1", first)
	adas, bobs := l.work(ada, l.answer(first)), l.work(bob, l.answer(first))
	l.dueNow("week-1")
	_, said, code := l.run("import", l.archive(files{inMoodle(ada): adas, inMoodle(bob): bobs[:len(bobs)-9]}))
	require.Equal(t, exit.Unmet, code, said)
	require.Contains(t, l.ok("import", l.write("again.ddsctl", bobs)), "why: it replaces an upload that could not be")
}

func TestStudentsWithTheSameReasonShareAnEntry(t *testing.T) {
	l := newLecturer(t)
	var names []string
	for i := range 27 {
		names = append(names, fmt.Sprintf("Student%02d Example", i))
	}
	l.enrol(names...)
	l.ok("assign", lab, "--name", "week-1", "--late", "50%")
	all := files{}
	for _, name := range names[6:] {
		all[inMoodle(name)] = l.work(name, l.answer(first))
	}
	l.dueNow("week-1")
	for _, name := range names[:5] {
		all[inMoodle(name)] = l.work(name, l.answer(first))
	}
	all[inMoodle(names[5])] = l.work(names[5], l.answer(first), l.answer(second))
	l.ok("import", l.archive(all))
	list := l.listed()
	t.Log(list)
	require.Contains(t, list, "2 cases need your attention")
	require.Contains(t, list, "3 students: no work for week-1\n  who: Ada Lovelace, Bob Stone, Cy Young\n")
	require.Regexp(t, `6 students: points lost for late work in week-1\n  who: Student00 Example \(0.5\), .* `+
		`Student05 Example \(1\)\n`, list)
	require.Len(t, l.grades().Attention, 9, "scripts still get an entry for each student")
	l.requireSameListOnPage()

	before := l.points()
	require.Contains(t, l.choose(list, "6 students", "to leave it late"), "no grade has changed")
	l.choose(list, "3 students", "to grade without it")
	require.Contains(t, l.listed(), nobody)
	require.Equal(t, before, l.points())
	require.Contains(t, l.choose(list, "6 students", "to count it as in time"), "the grades of 6 students have")
	require.NotContains(t, l.points(), "0.5")
}
