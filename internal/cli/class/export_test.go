package class

import (
	"encoding/csv"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func cellsOf(t *testing.T, file string) [][]string {
	t.Helper()
	rows, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(file, "\ufeff"))).ReadAll()
	require.NoError(t, err)
	return rows
}

func TestTwoWeeksOfOneLabNeverShareAColumn(t *testing.T) {
	l := withoutClass(t)
	l.serve()
	l.ok("roster", "--import", "testdata/canvas/students.csv")
	l.ok("assign", "design-shop/failures", "--name", "week-11")
	l.ok("assign", "design-shop/change", "--name", "week-12")
	l.ok("mark", ada, "design-shop/failures", "3", "--reason", "an example")
	l.ok("mark", ada, "design-shop/change", "1", "--reason", "an example")
	columns := func(flags ...string) string {
		rows := cellsOf(t, l.output(append([]string{"export", "-o", "canvas"}, flags...)...))
		return fmt.Sprint(rows[0][5:], rows[1][5:], rows[3][5:])
	}

	require.Equal(t, "[week-11] [6] [3]", columns("--assignment", "week-11"))
	require.Equal(t, "[week-12] [4] [1]", columns("--assignment", "week-12"))
	require.Equal(t, "[week-11 week-12] [6 4] [3 1]", columns())
	require.Contains(t, l.output("export", "-o", "moodle", "--assignment", "week-12"), "week-12 (%),week-12 (of 4)")
}

func TestAnExportCountsOnlyTheStudentsInItsFile(t *testing.T) {
	l := newLecturer(t)
	l.ok("roster", "--import", l.write("more.csv", []byte("Name\nDee Adams\n")))

	said := l.ok("export", "-o", "moodle", "--file", filepath.Join(t.TempDir(), "moodle.csv"))

	require.Contains(t, said, "wrote the grades of 3 students")
	require.Contains(t, said, "would not identify them: Dee Adams")
}

func TestAClosedLinkIsNotPrinted(t *testing.T) {
	l := newLecturer(t)
	l.ok("link", "--close")
	for _, format := range []string{"table", "json"} {
		printed := l.output("link", "-o", format)
		require.Contains(t, printed, "closed")
		require.NotContains(t, printed, "/join")
		require.NotContains(t, printed, l.links.Short)
	}

	l.ok("link", "--open")
	require.Contains(t, l.output("link"), l.links.Join)
}

func TestTheRosterTellsNamesakesApart(t *testing.T) {
	l := withoutClass(t)
	l.serve()
	l.ok("roster", "--import", l.write("students.csv", []byte("Name,Number\nJan Novák,0042\nJan Novák,0043\n")))

	said := l.ok("mark", "Jan Novák (0043)", lab+"/"+first, "1", "--reason", "oral exam")

	require.Contains(t, said, "(0043): from 0")
	require.Regexp(t, `Jan Novák \(0043\) +1 of`, l.output("roster"))
}
