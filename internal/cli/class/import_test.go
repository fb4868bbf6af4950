package class

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/console/exit"
)

func TestPointsWithoutEvidenceAreWithheldWhateverTheSenderSays(t *testing.T) {
	l := newLecturer(t)
	l.ok("assign", lab)
	now := time.Now()
	large := class.Exercise{Points: 3, Worth: 3, Passed: &now, Evidence: strings.Repeat("0", 64), Size: 70_000}
	asOlderVersion := claim(map[string]class.Exercise{
		"which-shard": {Points: 2, Worth: 2, Passed: &now}, "failing-requests": {Points: 3, Worth: 3, Passed: &now},
	})
	asOlderVersion.Import = &class.Import{} // a record without a time of storing would be one of an older version
	said := l.ok("import", l.archive(files{
		inMoodle(ada): l.work(ada, l.answer(first), asOlderVersion),
		inMoodle(bob): l.work(bob, claim(map[string]class.Exercise{"eject": large})),
		inMoodle(cy):  l.work(cy, claim(map[string]class.Exercise{"eject": {Points: 1, Worth: 3}})),
	}))
	require.Equal(t, "1 0 0", l.points())
	for _, list := range []string{said, l.listed()} {
		require.Contains(t, list,
			ada+": 5 points withheld in sharded-redis/which-shard, sharded-redis/failing-requests")
		require.Contains(t, list, bob+": 3 points withheld in sharded-redis/eject\n  why: the submission says that")
		require.Contains(t, list, cy+": 1 point withheld in sharded-redis/eject\n  why: there is no evidence")
	}
	l.requireSameListOnPage()

	l.choose(said, ada, "to give 0")
	l.choose(said, bob, "to count the work")
	l.choose(said, cy, "to count the work")
	require.Equal(t, "1 3 1", l.points())
	require.Contains(t, l.listed(), nobody)
	l.requireSameListOnPage()

	more := l.work(cy, claim(map[string]class.Exercise{"eject": {Points: 2.9, Worth: 3}}))
	require.Contains(t, l.ok("import", l.archive(files{inMoodle(cy): more})), cy+": 2.9 points withheld",
		"accepting some points does not cover later ones")
}

func TestTheLecturerDecidesBetweenAnAuthorAndABackdatedCopy(t *testing.T) {
	l := newLecturer(t)
	l.assign("week-1", first)
	before := time.Now()
	own := l.answer(first)
	l.ok("import", l.archive(files{inMoodle(bob): l.work(bob, dated(own, before))}))
	said := l.ok("import", l.archive(files{inMoodle(ada): l.work(ada, own)}))
	require.Equal(t, "0 0 0", l.points(), "neither the time in a file nor the order of imports decides")
	for _, list := range []string{said, l.listed()} {
		require.Regexp(t, ada+": 1 point withheld .*\n  why: Bob Stone has the same measurements", list)
		require.Regexp(t, bob+": 1 point withheld .*\n  why: Ada Lovelace has the same measurements", list)
	}
	l.choose(said, ada, "to count the work")
	l.choose(said, bob, "to give 0")
	require.Equal(t, "1 0 0", l.points())
	require.Contains(t, l.listed(), nobody)
}

func TestTheHintForALateFileLeavesPunctualStudentsAlone(t *testing.T) {
	l := newLecturer(t)
	l.assign("week-1", first)
	download := l.archive(files{
		"lovelaceada_11_21_work.ddsctl":   l.work(ada, l.answer(first)),
		"stonebob_LATE_12_22_work.ddsctl": l.work(bob, l.answer(first)),
	})
	l.dueNow("week-1")
	l.ok("accept", cy, "--assignment", "week-1")
	before := l.listed()
	_, trial, code := l.run("import", download, "--dry-run")
	require.Equal(t, exit.Unmet, code, trial)
	require.Contains(t, trial, "the grades of 1 student would change:\n  Ada Lovelace: from 0 to 1 of 1 points")
	require.Equal(t, "0 0 0", l.points())
	require.Equal(t, before, l.listed(), "a trial leaves no trace")

	said := l.choose(trial, bob, "to count Canvas's late files as late")
	require.Equal(t, "1 0.5 0", l.points())
	require.Contains(t, said, bob+": 0.5 points lost for late work")
	require.NotContains(t, said, ada)
	l.ok("import", download)
	require.Equal(t, "1 0.5 0", l.points())

	require.Contains(t, l.choose(said, bob, "to believe the student's clock"), "+0.5 no longer late")
	require.Equal(t, "1 1 0", l.points())
	require.Contains(t, l.listed(), nobody)
	l.requireSameListOnPage()
}

func TestALaterImportCorrectsATime(t *testing.T) {
	l := newLecturer(t)
	l.assign("week-1", first)
	all := files{inMoodle(ada): l.work(ada, l.answer(first)), inMoodle(bob): l.work(bob, l.answer(first))}
	inTime := time.Now().Format(time.RFC3339Nano)
	l.dueNow("week-1")
	all[inMoodle(cy)] = l.work(cy, l.answer(first))
	download := l.archive(all)
	for _, step := range []struct{ flags, want string }{
		{"--received now", "0.5 0.5 0.5"},
		{"--received " + inTime + " --student ada@example.org", "1 0.5 0.5"},
		{"--received clock", "1 1 0.5"},
		{"--received now --assignment week-1", "1 1 0.5"}, // a later download repeats the files that were in time
		{"--received now --student bob@example.org", "1 0.5 0.5"},
	} {
		before := l.points()
		arguments := append([]string{"import", download}, strings.Fields(step.flags)...)
		trial := l.ok(append(arguments, "--dry-run")...)
		require.Equal(t, before, l.points())
		require.Equal(t, before == step.want, strings.Contains(trial, "no grade would change"), trial)
		l.ok(arguments...)
		require.Equal(t, step.want, l.points(), step.flags)
	}
	l.choose(l.listed(), bob, "to leave it late")
	require.Equal(t, "1 0.5 0.5", l.points())
	require.Contains(t, l.listed(), nobody)
}

func TestNextWeeksFileDoesNotChangeLastWeeksLateness(t *testing.T) {
	l := newLecturer(t)
	l.assign("week-1", first)
	l.assign("week-2", second)
	before := time.Now()
	adas := l.answer(first)
	l.dueNow("week-1")
	l.ok("import", l.archive(files{inMoodle(ada): l.work(ada, adas)}))
	next := l.archive(files{
		inMoodle(ada): l.work(ada, adas, l.answer(second)),
		inMoodle(bob): l.work(bob, dated(l.answer(first), before), l.answer(second)),
		inMoodle(cy):  l.work(cy, l.answer(first), l.answer(second)),
	})
	l.dueNow("week-2")
	trial := l.ok("import", next, "--received", "now", "--dry-run")
	require.Contains(t, trial, "Ada Lovelace: from 1 to 2 of 2 points", "the time is not meant for week 2")
	require.Contains(t, trial, "name the one that you mean with --assignment")

	said := l.ok("import", next)
	require.Equal(t, "2 1.5 1.5", l.points(), "a backdated file earns no more than an honest late one")
	require.Regexp(t, bob+": 0.5 points lost for late work .*\n  why: it was not among the files for week-1", said)
	l.requireSameListOnPage()
	l.choose(said, cy, "to count it as in time")
	require.Equal(t, "2 1.5 2", l.points())

	l.ok("import", l.archive(files{inMoodle(ada): l.work(ada, l.answer(second))}))
	l.choose(l.listed(), bob, "to believe the student's clock") // it is still listed after another import
	require.Equal(t, "2 2 2", l.points())
	require.Contains(t, l.listed(), nobody)
}

func TestAMailedFileDoesNotMakeTheDownloadLate(t *testing.T) {
	l := newLecturer(t)
	l.assign("week-1", first)
	mailed := l.write("work_2026_12_31.ddsctl", l.work(cy, l.answer(first)))
	download := l.archive(files{inMoodle(ada): l.work(ada, l.answer(first))})
	l.dueNow("week-1")
	l.ok("accept", bob, "--assignment", "week-1")
	require.Contains(t, l.ok("import", mailed), "work_2026_12_31.ddsctl, with the work of Cy Young")
	require.Contains(t, l.ok("import", download), nobody)
	require.Equal(t, "1 0 1", l.points())
}

func TestLateWorkStaysLateIfItIsHandedInAgainWithAnEarlierTime(t *testing.T) {
	l := newLecturer(t)
	l.assign("week-1", first)
	before := time.Now()
	l.dueNow("week-1")
	late := l.answer(first)
	l.ok("import", l.write("work.ddsctl", l.work(bob, late)))
	l.ok("import", l.write("work.ddsctl", l.work(bob, dated(late, before))))
	require.Equal(t, "0 0.5 0", l.points())
}

func TestAnUploadIsReadAsStudentsSendItOrIsListedUnderTheirName(t *testing.T) {
	l := newLecturer(t)
	l.ok("assign", lab)
	const folder = "_8_assignsubmission_file/"
	download := l.archive(files{
		ada + folder + "work.ddsctl":     l.work(ada, l.answer(first)),
		ada + folder + "work (1).ddsctl": l.work(ada, l.answer(second)), // from her other machine
		ada + folder + "report.pdf":      []byte("%PDF"),
		bob + folder + "work.zip":        l.zipped(files{"lab/work.ddsctl": l.work(bob, l.answer(first)), "a": nil}),
		cy + folder + "work.zip":         l.zipped(files{"screenshot.png": nil}),
	})
	said := l.ok("import", download)
	require.Equal(t, "2 1 0", l.points())
	for _, list := range []string{said, l.listed()} {
		require.Contains(t, list, "1 case needs your attention:\n\nCy Young: could not use "+cy+folder+"work.zip\n"+
			"  why: it is a ZIP archive without a file of `ddsctl class submit`")
	}
	l.requireSameListOnPage()
	roster, _, _ := l.run("roster")
	require.Regexp(t, `Cy Young .* unusable upload`, roster)
	l.choose(said, cy, "to grade without it")
	require.Contains(t, l.ok("import", download), nobody, "the same archive does not list it again")

	damaged := l.work(cy, l.answer(first))
	_, said, code := l.run("import", l.archive(files{inMoodle(cy): damaged[:len(damaged)-9]}))
	require.Equal(t, exit.Unmet, code)
	require.Contains(t, said, "Cy Young: could not use")
	require.Contains(t, l.ok("import", l.write("again.ddsctl", damaged)), nobody)
	require.Equal(t, "2 1 1", l.points())
}

func TestAFileUnderAnUnknownNameIsListedWithTheCommandThatImportsIt(t *testing.T) {
	l := newLecturer(t)
	l.assign("week-1", first)
	download := l.archive(files{
		inMoodle("Team 1"): l.work(ada, l.answer(first)), inMoodle(bob): l.work(bob, l.answer(first)),
	})
	l.dueNow("week-1")
	l.ok("accept", cy, "--assignment", "week-1")
	_, said, _ := l.run("import", download)
	require.Contains(t, said, "your list has no student or group 'Team 1'")
	require.Contains(t, l.choose(l.listed(), ada, "to count it for Ada Lovelace"), nobody)
	require.Equal(t, "1 1 0", l.points(), "her file was in the first download, so it is not late")
}

func TestAnAssignmentIsExportedWithItsOwnTotal(t *testing.T) {
	l := newLecturer(t)
	l.assign("week-1", first)
	l.assign("week-2", second)
	l.ok("import", l.archive(files{
		inMoodle(ada): l.work(ada, l.answer(first)), inMoodle(bob): l.work(bob, l.answer(first), l.answer(second)),
	}))
	l.dueNow("week-2")
	l.ok("assign", "--name", "week-2", "--extend", "2d", "--student", cy)
	text, said, _ := l.run("export", "-o", "moodle", "--assignment", "week-2")
	const want = `week-2 \(%\),week-2 \(of 1\).*\s.*Ada Lovelace",0,0\s+.*Bob Stone",100,1\s+.*Cy Young",,\s`
	require.Regexp(t, want, text, said)
}
