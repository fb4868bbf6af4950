package class

import (
	"encoding/json"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/classfile"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// The task of the lecturer's lab has two checks, for one point each.
const ownTask = "lag/own-writes"

// course is a class with the assignment week-1, which has that task.
type course struct {
	*author
	version string
}

func newCourse(t *testing.T) course {
	a := &author{lecturer: withoutClass(t), labs: t.TempDir(), file: filepath.Join(t.TempDir(), "class.ddsctl")}
	a.addLab("lag")
	a.edit("lab.yaml", "  - {id: later",
		"  - {id: own-writes, title: T, text: T, points: 2, edit: {files: [lab.yaml], "+
			"checks: [{text: A, file: {path: lab.yaml, match: one}}, "+
			"{text: B, file: {path: lab.yaml, match: two}}]}}\n"+
			"  - {id: later")
	a.enrol(ada, bob, cy)
	a.ok("assign", ownTask, "--name", "week-1", "--labs", a.labs, "--file", a.file)

	posted, err := classfile.Load(a.file)
	require.NoError(t, err)
	return course{a, posted.Labs[0].Version}
}

// attempt returns the submission of a text that is checked now. It earns a point for each of the words one and two.
func (c course) attempt(text string, source ...exercise.SourceFile) class.Submission {
	if source == nil {
		source = []exercise.SourceFile{{Name: "app.py", Text: text + "\n"}}
	}
	sample := exercise.Sample{Read: true, File: text}
	e := exercise.Evidence{
		Version: 1, Lab: "lag", LabVersion: c.version, Exercise: "own-writes", Time: time.Now().UTC(),
		Checks: []exercise.Sample{sample, sample}, Source: source,
	}
	encoded, err := json.Marshal(e)
	require.NoError(c.t, err)
	packed, err := class.Pack(encoded)
	require.NoError(c.t, err)

	points := strings.Count(text, "one") + strings.Count(text, "two")
	state := class.Exercise{Attempts: 1, Worth: 2, Points: float64(points)}
	s, pieces := claim(nil), map[string]class.Evidence{e.Exercise: packed}
	switch state.Points {
	case 0:
		s.Attempts = pieces
	case 1:
		state.Part, s.Parts = packed.Digest, pieces
	default:
		state.Passed, state.LabVersion = &e.Time, c.version
		state.Evidence, s.Evidence = packed.Digest, pieces
	}
	s.Lab, s.Exercises = e.Lab, map[string]class.Exercise{e.Exercise: state}
	return s
}

func (c course) imports(name string, work ...class.Submission) (said string) {
	return c.ok("import", c.write("work.ddsctl", c.work(name, work...)))
}

func TestCodeFromAfterTheDueDateIsShownAsALaterVersion(t *testing.T) {
	c := newCourse(t)
	punctual, part := c.attempt("one two"), c.attempt("one")
	due := time.Now().Truncate(time.Second).Add(time.Second)
	c.ok("assign", "--name", "week-1", "--due", due.Format(time.RFC3339), "--late", "0%")
	time.Sleep(time.Until(due) + time.Millisecond)
	c.ok("import", "--received", "clock", c.write("ada.ddsctl", c.work(ada, punctual, c.attempt("one two # second"))),
		c.write("bob.ddsctl", c.work(bob, part, c.attempt("one two # late"))))
	require.Equal(t, "2 1 0", c.points())

	const stamp = `\d{4}-\d\d-\d\d \d\d:\d\d`
	require.Regexp(t, `^==> Ada Lovelace, lag/own-writes \(passed, `+stamp+`\): app.py <==\none two\n\n`+
		`==> .* \(later version, passed, after the due date, `+stamp+`\): app.py <==\none two # second\n$`,
		c.output("source", ada, ownTask))
	require.Regexp(t, `(?s)\(passed in part, `+stamp+`.*\none\n.*later version, passed, after the due date.*# late`,
		c.output("source", bob, ownTask))

	m := c.grades().Marks[0]
	require.Equal(t, punctual.Exercises["own-writes"].Evidence, m.Evidence)
	require.True(t, m.Received.Equal(punctual.Time) && m.Later.Received.After(due) && !m.Late, "%+v", m)

	dir := t.TempDir()
	c.ok("source", ada, "week-1", "--dir", dir)
	require.Equal(t, map[string]string{
		"ada-lovelace/lag/own-writes/app.py":       "one two\n",
		"ada-lovelace/lag/own-writes+later/app.py": "one two # second\n",
	}, filesBelow(t, dir))

	dir = t.TempDir()
	c.ok("export", "--evidence", dir)
	require.NotContains(t, filesBelow(t, dir)[ownTask+"/"+m.Student+".json"], "second")
	require.Contains(t, filesBelow(t, dir)[ownTask+"/"+m.Student+".later.json"], "second")
}

func TestAPassThatIsNotConfirmedGivesNeitherItsTimeNorItsCode(t *testing.T) {
	c := newCourse(t)
	c.imports(ada, c.attempt("one one"), c.attempt("one two"))
	require.Equal(t, "==> app.py <==\none two\n", c.output("source", ada, ownTask))
}

func TestTheLastAttemptArrivesAlthoughItHasFailed(t *testing.T) {
	c := newCourse(t)
	older, newer := c.attempt("first try"), c.attempt("second try")
	c.imports(ada, newer)
	c.imports(ada, older)
	c.imports(bob, c.attempt("one"), c.attempt("worse"))
	require.Equal(t, "0 1 0", c.points())

	shown, said, _ := c.run("source", "--all", "week-1")
	require.Regexp(t, `(?s)Ada .*\(not passed, .*\nsecond try\n`+
		`.*in part.*\none\n.*later version, not passed.*worse`, shown)
	require.NotContains(t, shown, "first try")
	require.Contains(t, said, "no source from: Cy Young\n")

	c.serve()
	page := "/student/" + c.ids[ada]
	require.Contains(t, c.get(page), page+"/source/"+ownTask)
	require.Regexp(t, `(?s)not passed.*<pre>second try`, c.get(page+"/source/"+ownTask))

	c.imports(ada, c.attempt("one two"))
	require.Equal(t, "==> app.py <==\none two\n", c.output("source", ada, ownTask))
}

func TestAFileThatWasLeftOutNeedsAttention(t *testing.T) {
	c := newCourse(t)
	without := func() class.Submission {
		return c.attempt("one two", exercise.SourceFile{Name: "app.py", Omitted: "too large"})
	}

	said := c.imports(ada, without())
	require.Contains(t, said, "Ada Lovelace: incomplete source for "+ownTask)
	require.Contains(t, said, "could not send app.py (too large)")
	require.Contains(t, c.imports(ada, c.attempt("one two")), nobody)

	c.choose(c.imports(bob, without()), bob, "to keep the grade")
	require.Contains(t, c.ok("export"), nobody)
	require.Equal(t, "2 2 0", c.points())
}

func TestSourceReadsNamesAsOtherCommandsDo(t *testing.T) {
	const list = "Name,Number,E-mail\nSam Lee,1001,a@example.org\nSam Lee,1002,b@example.org\n"
	l := withoutClass(t)
	l.serve()
	l.ok("roster", "--import", l.write("list.csv", []byte(list)))
	l.ok("assign", "faas-2fa", "--name", "week-1")
	for _, row := range l.grades().Students {
		l.ids[row.Number] = row.ID
		source := []exercise.SourceFile{{Name: "send_code.py", Text: row.Email}}
		l.handsIn(row.Number, exercise.Evidence{Lab: "faas-2fa", Exercise: "once", Source: source})
	}

	shown := l.output("source", "--all", "week-1")
	require.Equal(t, shown, l.output("source", "--all", "faas-2fa"))
	require.Regexp(t, `Sam Lee \(1001\), faas-2fa/once .*\na@example.org`, shown)
	require.Regexp(t, `Sam Lee \(1002\), faas-2fa/once .*\nb@example.org`, shown)

	dir := t.TempDir()
	l.ok("source", "1002", "week-1", "--dir", dir)
	require.Equal(t, map[string]string{"sam-lee-1002/faas-2fa/once/send_code.py": "b@example.org"}, filesBelow(t, dir))

	for name, want := range map[string]string{
		"faas2fa":       `no lab or assignment "faas2fa"`,
		"week-2":        `no lab or assignment "week-2"`,
		"faas-2fa/onec": `faas-2fa has no exercise "onec"`,
		"topz":          "nobody has submitted source for topz",
	} {
		_, said, code := l.run("source", "--all", name)
		require.Equal(t, exit.Failed, code)
		require.Contains(t, said, want)
	}
}

func TestReasonsAndCommentsAreExportedAsFeedback(t *testing.T) {
	c := newCourse(t)
	c.imports(ada, c.attempt("one"))
	c.imports(bob, c.attempt("one"))
	require.NotContains(t, c.output("export", "-o", "moodle"), "Feedback")

	c.ok("mark", bob, ownTask, "2", "--reason", "see line 12")
	said := c.ok("mark", "--all", ownTask, "--comment", "=read the hint")
	require.Regexp(t, `(?s)no work to comment on from: Cy Young.*no grade has changed`, said)
	require.Equal(t, "1 2 0", c.points())
	for _, format := range []string{"moodle", "gradebook"} {
		require.Regexp(t, `(?i)feedback\r?\n.*,"lag/own-writes: =read the hint"\r?\n`+
			`.*lag/own-writes: 2 of 2 points, set by the instructor: see line 12 \| lag/own-writes: =read the hint`,
			c.output("export", "-o", format))
	}
	require.Contains(t, c.ok("export", "-o", "canvas"), "reasons and comments are not in this file")

	c.ok("mark", bob, ownTask, "--undo")
	c.ok("mark", ada, ownTask, "--comment", "")
	c.imports(bob, c.attempt("one two"))
	require.Equal(t, "1 2 0", c.points(), "a comment does not fix the points")
	marks := c.grades().Marks
	require.Equal(t, []string{"", "=read the hint"}, []string{marks[0].Comment, marks[1].Comment})

	for _, wrong := range [][]string{{"1", "--comment", "x"}, {"--comment", "x", "--undo"}, {"--reason", "x"}} {
		_, said, code := c.run(slices.Concat([]string{"mark", ada, ownTask}, wrong)...)
		require.Equal(t, exit.Usage, code, said)
	}
}
