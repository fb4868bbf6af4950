package acceptance

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
)

// course is a class with the labs in testdata/lecturer, and the students Ada and Bob.
type course struct {
	*classProcess
	folder, ada, bob string
}

// startCourse serves the class after prepare, which may be nil, has changed the labs.
func startCourse(t *testing.T, prepare func(*course)) *course {
	t.Helper()
	if testing.Short() {
		t.Skip("builds the binary")
	}
	t.Parallel()
	c := &course{classProcess: &classProcess{t: t}, folder: t.TempDir(), ada: t.TempDir(), bob: t.TempDir()}
	require.NoError(t, os.CopyFS(c.folder, os.DirFS(filepath.Join("testdata", "lecturer"))))
	if prepare != nil {
		prepare(c)
	}
	c.classProcess = startClass(t, "--name", "Autumn", "--labs", c.folder)
	list := filepath.Join(t.TempDir(), "students.csv")
	c.ok(c.ada, "class", "join", c.links().Join, "--name", "Ada")
	c.ok(c.bob, "class", "join", c.links().Join, "--name", "Bob")
	require.NoError(t, writeFile(list, "Name,Number\nAda,1\nBob,2\n"))
	c.teach("roster", "--import", list)
	return c
}

// teach runs a command of the instructor.
func (c *course) teach(arguments ...string) string {
	c.t.Helper()
	return c.ok(c.folder, slices.Concat([]string{"class"}, arguments, []string{"--data", c.data})...)
}

// edit replaces a text in a file of the lecturer.
func (c *course) edit(file, old, with string) {
	c.t.Helper()
	file = filepath.Join(c.folder, file)
	text := string(contents(c.t, file))
	require.Contains(c.t, text, old)
	require.NoError(c.t, writeFile(file, strings.Replace(text, old, with, 1)))
}

func (c *course) restart() {
	c.kill()
	c.start("--labs", c.folder)
}

// answer returns what a student reads after answering a question of the quiz, rightly or wrongly.
func (c *course) answer(student, id, key string) string {
	text, words, _ := c.call(student, "exercise", "answer", id, key, "--lab", "lect-quiz")
	return text + words
}

func TestATotalIsTheSumOfItsColumnsAfterPointsHaveChanged(t *testing.T) {
	c := startCourse(t, nil)
	c.teach("assign", "lect-quiz", "lect-stale/what-is-read")
	c.answer(c.bob, "bits", "a")
	c.answer(c.bob, "newest", "b")
	c.edit("quiz/lab.yaml", "    title: Versions", "    points: 9\n    title: Versions")
	c.restart()
	require.Contains(t, c.answer(c.ada, "newest", "b"), "9 of 9 points")
	c.ok(c.ada, "exercise", "answer", "when-it-dies", "b", "--lab", "sharded-redis") // it is not assigned
	c.settled()

	moodle := c.teach("export", "-o", "moodle")
	require.Contains(t, moodle, "Total (%),lect-quiz (of 11)")
	require.Regexp(t, `"1","Ada",81.82,9\s+"2","Bob",90.91,10\s`, moodle)
	require.Regexp(t, `Ada +9 of 11 .*\nBob +10 of 11 `, c.teach("roster"))
	require.Regexp(t, `newest +9 of 9 .*it earned 1 of 1 points before the lab changed`, c.ok(c.bob, "class", "status"))
	require.Contains(t, c.ok(c.bob, "class", "assignments"), "10 of 11")
	require.Contains(t, c.ok(c.bob, "exercise", "progress", "lect-quiz"), "10 of 10")
}

func TestStudentsReadThePointsThatTheClassGives(t *testing.T) {
	c := startCourse(t, nil)
	c.teach("assign", "lect-quiz", "--tries", "1")
	require.Contains(t, c.answer(c.ada, "bits", "c"), "further answers earn no points")
	said := c.answer(c.ada, "bits", "a")
	require.Contains(t, said, "   0 of 1 points")
	require.Contains(t, said, "wrong answers before the right one: 1")
	require.Zero(t, c.settled().Marks[0].Points)

	c.teach("assign", "lect-quiz", "--tries", "any", "--wrong-cost", "20%", "--due", "2001-01-01", "--late", "50%")
	c.ok(c.bob, "class", "assignments")
	c.kill() // the rules are on his disk
	require.Contains(t, c.answer(c.bob, "bits", "c"), "your next answer can earn 0.4 of 1 points")
	require.Contains(t, c.answer(c.bob, "bits", "a"), "   0.4 of 1 points")
	c.start()
	require.Regexp(t, `lect-quiz +1 +0\.4 `, c.ok(c.bob, "class", "submit"))
	c.teach("assign", "lect-quiz", "--extend", "2126-01-01", "--student", "Ada")
	rows := c.settled().Students
	require.Equal(t, []float64{0.8, 0.4}, []float64{rows[0].Points, rows[1].Points})
	require.Contains(t, c.ok(c.ada, "exercise", "list", "lect-quiz"), "0.8 of 1")
}

func TestAWrongAnswerKeyIsRepaired(t *testing.T) {
	c := startCourse(t, func(c *course) { c.edit("quiz/answers.yaml", "answer: a", "answer: b") })
	c.teach("assign", "lect-quiz", "--tries", "1")
	c.answer(c.ada, "bits", "a")
	require.Contains(t, c.answer(c.bob, "bits", "b"), "The middle bits differ.\n")
	c.edit("quiz/answers.yaml", "bits: {answer: b", "bits: {answer: a")
	c.restart()
	points := func() []float64 {
		rows := c.settled().Students
		return []float64{rows[0].Points, rows[1].Points}
	}
	require.Contains(t, c.teach("accept", "Ada", "lect-quiz/bits"), "counts with 0 of 1 points")

	const preview = `Ada +lect-quiz/bits +0 of 1 +1 of 1 +\+1\nBob +lect-quiz/bits +1 of 1 +0 of 1 +-1\n`
	require.Regexp(t, preview, c.teach("regrade", "lect-quiz", "--dry-run"))
	require.Equal(t, []float64{0, 1}, points())
	_, said, code := c.call(c.folder, "class", "regrade", "lect-quiz/bits", "--data", c.data)
	require.Equal(t, exit.Usage, code)
	require.Contains(t, said, "add --yes to change the grades")
	require.Regexp(t, preview, c.teach("regrade", "lect-quiz/bits", "--yes"))
	require.Contains(t, c.teach("regrade", "lect-quiz/bits", "--yes"), "no grade changes")
	require.Equal(t, []float64{1, 0}, points())
	require.Contains(t, c.ok(c.ada, "exercise", "progress", "lect-quiz"), "1 of 2")
	require.Regexp(t, `bits +predict +passed +1 of 1`, c.ok(c.ada, "exercise", "list", "lect-quiz"))
	require.Regexp(t, `bits +predict +tried +0 of 1`, c.ok(c.bob, "exercise", "list", "lect-quiz"))
	require.Regexp(t, `bits +0 of 1 +no +graded again`, c.ok(c.bob, "class", "status"))

	c.teach("mark", "Bob", "lect-quiz/newest", "1", "--reason", "a typing mistake")
	c.teach("mark", "Bob", "lect-quiz/newest", "0.5", "--reason", "answered in the office hour")
	c.restart()
	require.Equal(t, []float64{1, 0.5}, points())
	require.Regexp(t, `newest +0.5 of 1 .*office hour`, c.ok(c.bob, "class", "status"))
	require.Contains(t, c.teach("mark", "Bob", "lect-quiz/newest", "--undo"), "counts with 1 of 1 points")
	c.teach("mark", "Bob", "lect-quiz/newest", "1", "--undo")
	c.teach("regrade", "lect-quiz/bits", "--undo", "--yes")
	require.Equal(t, []float64{0, 1}, points())

	log := string(contents(t, filepath.Join(c.data, "audit.jsonl")))
	for _, entry := range []string{
		`"regrade".*bits from 0 to 1 of 1`, `"undo-regrade".*bits from 0 to 1 of 1`,
		`"mark".*newest from 1 to 0.5 of 1 points: answered in the office hour`, `"undo-mark".*from 1 to 0 of 1`,
	} {
		require.Regexp(t, entry, log)
	}
	for want, arguments := range map[string]string{
		"was not graded again":  "regrade lect-quiz --undo",
		"has no answer key":     "regrade lect-stale/refuse",
		"has no lect-quiz/bist": "regrade lect-quiz/bist",
		"no grade was set":      "mark Bob lect-quiz/bits --undo",
		"the range is 0 to 1":   "mark Bob lect-quiz/bits 2 --reason generous",
		"has no exercise":       "mark Bob lect-quiz/bist 1 --reason typo",
	} {
		require.Contains(t, c.fails(c.folder, append(strings.Fields("class "+arguments), "--data", c.data)...), want)
	}
}

// solve leaves the progress of a student who has solved case 1 of a lab, and submits it.
func (c *course) solve(student, lab, version, answer string) {
	c.t.Helper()
	store := progress.New(filepath.Join(student, "ddsctl", "progress"), nil)
	evidence, err := json.Marshal(exercise.Evidence{
		Version: 1, Lab: lab, LabVersion: version, Exercise: "case-1", Time: time.Now(), Answer: answer,
	})
	require.NoError(c.t, err)
	require.NoError(c.t, store.KeepEvidence(lab, "case-1", evidence))
	_, err = store.Attempt(lab, "case-1", progress.Attempt{Answer: answer, Passed: true, Points: 4})
	require.NoError(c.t, err)
	c.ok(student, "class", "submit")
}

func TestALecturersIncidentsAreGradedByTheirOwnFile(t *testing.T) {
	c := startCourse(t, nil)
	c.teach("assign", "incident-lect-stale", "incident-sharded-redis/case-1")
	c.ok(c.folder, "lab", "init", "sharded-redis", filepath.Join(c.folder, "ours"), "--all")
	c.edit("ours/incidents.yaml", "[kill, redis-2]", "[kill, redis-1]")
	c.restart()
	require.Regexp(t, `lect-stale +1 +easy`, c.ok(c.ada, "incident", "list"))
	mine := filepath.Join(c.ada, "mine")
	c.ok(c.ada, "lab", "init", "lect-stale", mine)
	require.NoFileExists(t, filepath.Join(mine, "incidents.yaml"))
	require.NoError(t, filepath.WalkDir(c.ada, func(name string, _ fs.DirEntry, err error) error {
		text, _ := os.ReadFile(name)
		require.NotRegexp(t, `replica was frozen|pause, replica|had crashed`, string(text), name)
		return err
	}))

	var offers []class.Offer
	read(t, filepath.Join(c.ada, "ddsctl", "class", "labs", "offered.json"), &offers)
	versions := map[string]string{}
	for _, o := range offers {
		versions[o.Lab] = o.Version
	}
	c.solve(c.ada, "incident-lect-stale", versions["lect-stale"], "replica frozen")
	c.solve(c.ada, "incident-sharded-redis", versions["sharded-redis"], "redis-1 dead")
	c.solve(c.bob, "incident-lect-stale", "", "replica frozen") // the version is optional
	c.solve(c.bob, "incident-sharded-redis", "", "redis-2 dead")
	var marks []string
	for _, m := range c.settled().Marks {
		marks = append(marks, fmt.Sprint(m.Name, " ", m.Lab, " ", m.Judged, " ", m.Points, " ", m.Counts))
	}
	require.ElementsMatch(t, []string{
		"Ada incident-lect-stale confirmed 4 true", "Ada incident-sharded-redis confirmed 4 true",
		"Bob incident-lect-stale confirmed 4 true", "Bob incident-sharded-redis contradicted 4 false",
	}, marks)

	c.edit("lect-stale/incidents.yaml", "level: easy", "level: hard")
	c.edit("lect-stale/incidents.yaml", "cases:", `cases:
  - {seed: 2, level: easy, fault: [clock, replica, --offset, 1h], cause: c, sign: {text: t, expect: [errors > 1%]}}`)
	c.restart()
	ada := c.settled().Students[0]
	require.Equal(t, 12.0, ada.Points)
	require.Equal(t, 12, ada.Worth, "a case that needs an x86-64 processor is optional")
	require.Regexp(t, `lect-stale +1 +hard +8 of 8`, c.ok(c.ada, "incident", "list"))
	c.edit("lect-stale/incidents.yaml", "cases:", "garbage: [")
	c.restart()
	require.Equal(t, 12.0, c.settled().Students[0].Points, "a mistake in the file stops no class and costs no marks")
}
