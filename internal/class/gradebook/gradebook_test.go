package gradebook

import (
	"bytes"
	"encoding/csv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
)

// marks returns the export of a class: Ada has worked on two labs, Émile on one, and Zoë has not submitted anything.
func marks(students ...class.Student) board.Export { return lecture(students...).Export(time.Time{}) }

func lecture(students ...class.Student) *board.Board {
	b := board.New(board.Course{Labs: []board.Lab{
		{Slug: "cache", Exercises: []board.Exercise{{ID: "hit", Worth: 2}, {ID: "miss", Worth: 3}}},
		{Slug: "lock", Exercises: []board.Exercise{{ID: "hold", Worth: 6}, {ID: "lose", Worth: 4}}}, {Slug: "other", Exercises: []board.Exercise{{ID: "x", Worth: 1}}},
		{Slug: "queue", Exercises: []board.Exercise{{ID: "order", Worth: 5}}}}})
	for _, s := range students {
		b.Join(s)
	}
	passed := time.Unix(1_800_000_000, 0)
	submit := func(id, lab, exercise string, points float64, worth int) {
		b.Submit(class.Record{Student: id, Key: lab, Lab: lab, Received: passed, Exercises: map[string]class.Exercise{exercise: {Attempts: 1, Points: points, Worth: worth, Passed: &passed}}})
	}
	submit("1", "queue", "order", 4.5, 5)
	submit("1", "cache", "hit", 2, 2)
	submit("2", "cache", "miss", 3, 3)
	return b
}

func class3() board.Export {
	return marks(class.Student{ID: "1", Name: "Ada", Number: "0042", Email: "ada@example.org", Group: "B"},
		class.Student{ID: "2", Name: "Émile", Email: "emile@example.org"}, class.Student{ID: "3", Name: "Zoë", Email: "zoe@example.org"})
}

func table(t *testing.T, format string, e board.Export) [][]string {
	t.Helper()
	f, found := Find(format)
	require.True(t, found)
	var text bytes.Buffer
	missing, err := f.Write(&text, e)
	require.NoError(t, err)
	require.Empty(t, missing)
	lines, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(text.String(), "\ufeff"))).ReadAll()
	require.NoError(t, err)
	return lines
}

func TestTheGradebookHasARowForEachStudentAndAColumnForEachLab(t *testing.T) {
	lines := table(t, "gradebook", class3())
	require.Equal(t, []string{"name", "number", "email", "group", "points", "of", "cache", "queue"}, lines[0][:8])
	require.Equal(t, []string{"Ada", "0042", "ada@example.org", "B", "6.5", "10", "2", "4.5"}, lines[1][:8])
	require.Equal(t, []string{"Émile", "", "emile@example.org", "", "3", "10", "3", ""}, lines[2][:8])
	require.Equal(t, []string{"Zoë", "", "zoe@example.org", "", "0", "10", "", ""}, lines[3][:8], "a student who has not submitted anything is there, too")
	require.Len(t, lines, 4)
}

func TestMoodleFindsEachStudentByOneColumn(t *testing.T) {
	require.Equal(t, [][]string{
		{"Email address", "Name", "Total (%)", "cache (of 5)", "queue (of 5)"},
		{"ada@example.org", "Ada", "65", "2", "4.5"}, {"emile@example.org", "Émile", "30", "3", "0"}, {"zoe@example.org", "Zoë", "0", "0", "0"},
	}, table(t, "moodle", class3()))
}

func TestAStudentWhomMoodleCannotIdentifyIsLeftOutAndNamed(t *testing.T) {
	f, _ := Find("moodle")
	var text bytes.Buffer
	missing, err := f.Write(&text, marks(class.Student{ID: "1", Name: "Ada", Number: "42"}, class.Student{ID: "2", Name: "Émile", Number: "43"}, class.Student{ID: "3", Name: "Zoë", Email: "zoe@example.org"}))
	require.NoError(t, err)
	require.Equal(t, []string{"Zoë"}, missing)
	require.Contains(t, text.String(), "ID number")
	require.NotContains(t, text.String(), "Zoë")

	text.Reset()
	_, err = f.Write(&text, marks(class.Student{ID: "1", Name: "Ada"}))
	require.ErrorIs(t, err, ErrNobody)
	require.Empty(t, text.String())
}

func TestCanvasGetsItsOwnColumnsAndThePointsPossible(t *testing.T) {
	require.Equal(t, [][]string{
		{"Student", "ID", "SIS User ID", "SIS Login ID", "Section", "cache", "queue"},
		{"    Points Possible", "", "", "", "", "5", "5"},
		{"Ada", "", "0042", "ada@example.org", "B", "2", "4.5"}, {"Émile", "", "", "emile@example.org", "", "3", "0"}, {"Zoë", "", "", "zoe@example.org", "", "0", "0"},
	}, table(t, "canvas", class3()))
}

func TestAnAssignedLabThatNoStudentHasOpenedIsInItsColumn(t *testing.T) {
	b := lecture(class.Student{ID: "2", Name: "Émile", Number: "7"})
	b.Assign(class.Assignment{Name: "one", Exercises: []string{"cache", "lock"}})
	e := b.Export(time.Time{})
	lines := table(t, "gradebook", e)
	require.Equal(t, [][]string{{"points", "of", "one", "doubtful points"}, {"3", "15", "3", "0"}},
		[][]string{lines[0][4:8], lines[1][4:8]})
	require.Equal(t, [][]string{{"ID number", "Name", "Total (%)", "one (of 15)"}, {"7", "Émile", "20", "3"}},
		table(t, "moodle", e))
	lines = table(t, "canvas", e)
	require.Equal(t, [][]string{{"one"}, {"15"}, {"3"}}, [][]string{lines[0][5:], lines[1][5:], lines[2][5:]})
}

func TestStudentsWhomAPlatformWouldConfuseAreLeftOutAndNamed(t *testing.T) {
	e := marks(class.Student{ID: "1", Name: "Ada", Email: "family@example.org"}, class.Student{ID: "2", Name: "Alan", Email: "Family@example.org"},
		class.Student{ID: "3", Name: "Zoë", Email: "zoe@example.org"}, class.Student{ID: "4", Name: "Zoë"}, class.Student{ID: "5", Name: "Grace"})
	for format, want := range map[string][]string{
		"moodle": {"Ada", "Alan", "Grace", "Zoë (4)"}, "canvas": {"Zoë (4)"},
	} {
		f, _ := Find(format)
		var text bytes.Buffer
		missing, err := f.Write(&text, e)
		require.NoError(t, err)
		require.Equal(t, want, missing, format)
		require.Equal(t, 1, strings.Count(text.String(), "Zoë"), format)
		require.Contains(t, text.String(), "zoe@example.org", format)
	}
}

func TestTheColumnsHaveOnlyWhatIsAssigned(t *testing.T) {
	b := lecture(class.Student{ID: "1", Name: "Ada", Number: "1"}, class.Student{ID: "2", Name: "Émile", Number: "2"})
	b.Assign(class.Assignment{Name: "one", Exercises: []string{"cache/hit"}})
	require.Equal(t, [][]string{
		{"ID number", "Name", "Total (%)", "one (of 2)"}, {"1", "Ada", "100", "2"}, {"2", "Émile", "0", "0"},
	}, table(t, "moodle", b.Export(time.Time{})))
}

func TestCanvasNamesTheStudentsWhomItFindsOnlyByName(t *testing.T) {
	f, _ := Find("canvas")
	both := marks(class.Student{ID: "1", Name: "Ada", Number: "1"}, class.Student{ID: "2", Name: "Grace"})
	notes := f.Notes(both, false)
	require.Equal(t, []string{"Canvas can find these students only by name, so check them there: Grace"}, notes)
}

func TestALabInTwoAssignmentsHasAColumnForEach(t *testing.T) {
	b := lecture(class.Student{ID: "1", Name: "Ada", Number: "1"}, class.Student{ID: "2", Name: "Émile", Number: "2"})
	now := time.Unix(1_900_000_000, 0)
	b.Assign(class.Assignment{Name: "one", Exercises: []string{"cache/hit"}, Due: now.Add(-time.Hour)})
	two := class.Assignment{Name: "two", Exercises: []string{"cache/miss"}, Due: now.Add(time.Hour)}
	b.Assign(two)
	require.Equal(t, [][]string{
		{"ID number", "Name", "Total (%)", "one (of 2)", "two (of 3)"},
		{"1", "Ada", "100", "2", ""}, {"2", "Émile", "0", "0", ""},
	}, table(t, "moodle", b.Export(now)))
	two.Excused = []class.Excuse{{Student: "1"}}
	b.Assign(two)
	lines := table(t, "canvas", b.Export(two.Due.Add(time.Hour)))
	require.Equal(t, [][]string{{"2", "3"}, {"2", "EX"}, {"0", "3"}},
		[][]string{lines[1][5:], lines[2][5:], lines[3][5:]})
}
