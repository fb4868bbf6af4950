package acceptance

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/console/exit"
)

// list writes a list of students, and returns its path.
func (c *course) list(text string) string {
	file := filepath.Join(c.t.TempDir(), "students.csv")
	require.NoError(c.t, writeFile(file, text))
	return file
}

// refused returns the error of an instructor's command that must fail.
func (c *course) refused(arguments ...string) string {
	c.t.Helper()
	_, words, code := c.call(c.folder, append(append([]string{"class"}, arguments...), "--data", c.data)...)
	require.Equal(c.t, exit.Failed, code, words)
	return words
}

func TestEachNamedStudentGetsTheDecision(t *testing.T) {
	c := startCourse(t, nil)
	const headings = "Name,Number,E-mail,Group\n"
	c.teach("roster", "--import", c.list(headings+"Wen Zhao,1005,wen@example.org,A\nXia Ito,1006,xia@example.org,B\n"),
		"--import", c.list(headings+"Tom Berg,1002,tom@example.org,C\nWen Zhao,1005,wen@example.org,C\n"))
	c.teach("assign", "lect-quiz", "--due", "2126-01-15")
	require.Contains(t, c.teach("export", "-o", "canvas"), `"wen@example.org","A, C",`+"\n")

	said := c.teach("assign", "lect-quiz", "--extend", "2d", "--student", "Wen Zhao", "--student", "Xia Ito",
		"--group", "A", "--group", "C")
	require.Regexp(t, `(?s)for Wen Zhao.*for Xia Ito.*for group A.*for group C`, said)
	said = c.teach("assign", "lect-quiz", "--extend", "none", "--student", "Wen Zhao", "--group", "A", "--group", "C")
	require.Equal(t, 1, strings.Count(said, "extended for"), said)
	require.Contains(t, c.refused("assign", "lect-quiz", "--extend", "none", "--student", "Ada"), "no extension")

	require.Contains(t, c.teach("assign", "lect-quiz", "--excuse", "--student", "Ada"), "excused: Ada")
	require.Contains(t, c.ok(c.ada, "class", "assignments"), "you are excused")
	require.Contains(t, c.teach("assign", "lect-quiz", "--tries", "2"), "excused: Ada")
	require.NotContains(t, c.teach("assign", "lect-quiz", "--excuse=false", "--student", "Ada"), "excused")

	require.Contains(t, c.refused("roster", "--remove", "Ada", "--remove", "Nobody", "--yes"), `"Nobody"`)
	require.Regexp(t, `removed Tom Berg.*\n.*removed Xia Ito`,
		c.teach("roster", "--remove", "Tom Berg", "--remove", "Xia Ito", "--yes"))
	require.Len(t, c.settled().Students, 3)
}

func TestMarksStayWithTheirStudent(t *testing.T) {
	c := startCourse(t, nil)
	c.teach("assign", "lect-quiz")
	guest := t.TempDir()
	c.ok(guest, "class", "join", c.links().Join, "--name", "A. Lovelace")
	c.answer(guest, "bits", "a")
	c.answer(c.ada, "newest", "b")
	c.settled()
	require.Contains(t, c.refused("roster", "--merge", "Ada", "A. Lovelace"), "name the duplicate first")
	require.Contains(t, c.teach("roster", "--merge", "A. Lovelace", "Ada"), "counts for Ada, who has 2 of 2 points")
	require.Contains(t, c.ok(guest, "class", "status"), "newest")
	require.Contains(t, c.teach("export", "--evidence", t.TempDir()), "wrote 2 evidence files")

	swapped := c.list("Name,Number\nAda,2\nBob,1\n")
	require.Regexp(t, `(?s)line 2: Ada \(2\) has the number that the class has for Bob \(2\).*add --match name`,
		c.refused("roster", "--import", swapped))
	c.teach("roster", "--import", swapped, "--match", "name")
	c.teach("roster", "--drop", "Ada")
	exported := c.teach("export", "-o", "csv")
	require.Contains(t, exported, "left out, because they are dropped: Ada\n")
	require.Equal(t, 1, strings.Count(exported, "Ada"), "only the note names her")
	c.restart()
	c.teach("roster", "--readmit", "Ada")
	c.settled()
	require.Regexp(t, `"2","Ada",100,2\s+"1","Bob",0,0\s`, c.teach("export", "-o", "moodle"))

	require.Contains(t, c.teach("assign", "lect-quiz", "--personal"),
		"Ada: from 2 to 0 of 2 points (lect-quiz/bits -1, lect-quiz/newest -1)")
	c.teach("assign", "lect-quiz", "--personal=false", "--due", "2126-01-15")
	require.Regexp(t, `"2","Ada",,\s+"1","Bob",,\s`, c.teach("export", "-o", "moodle"))
	require.Regexp(t, `"2","Ada",100,2\s+"1","Bob",,\s`, c.teach("export", "-o", "moodle", "--early"))

	c.edit("quiz/lab.yaml", "text: 0110", "text: 0001")
	c.restart()
	require.Contains(t, c.refused("regrade", "lect-quiz/bits"), `Ada answered a, "0110", which would now be read`)
	c.teach("roster", "--unmerge", "A. Lovelace")
	require.Equal(t, 1.0, c.settled().Students[0].Points)
}
