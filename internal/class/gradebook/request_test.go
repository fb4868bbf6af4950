package gradebook

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
)

var due = time.Unix(1_800_000_100, 0)

// twoWeeks returns a class with two assignments, in which Zoë has no work and is excused from the first.
func twoWeeks() (*board.Board, []class.Assignment) {
	b := lecture(class.Student{ID: "1", Name: "Ada", Number: "1"}, class.Student{ID: "2", Name: "Émile", Number: "2"},
		class.Student{ID: "3", Name: "Zoë"}, class.Student{ID: "4", Name: "Yan", Number: "4"},
		class.Student{ID: "5", Name: "Wu", Number: "5"})
	weeks := []class.Assignment{
		{Name: "week-1", Exercises: []string{"cache"}, Due: due, Excused: []class.Excuse{{Student: "3"}}},
		{Name: "week-2", Exercises: []string{"queue"}, Due: due},
	}
	for _, a := range weeks {
		b.Assign(a)
	}
	return b, weeks
}

func export(t *testing.T, q Request, all board.Export, weeks []class.Assignment) (board.Export, File) {
	t.Helper()
	selected, err := q.Select(all, weeks)
	require.NoError(t, err)
	file, err := q.File(selected)
	require.NoError(t, err)
	return selected, file
}

func TestTheCountAndTheNotesDescribeTheFile(t *testing.T) {
	b, weeks := twoWeeks()
	all := b.Export(due.Add(time.Hour))
	for _, format := range []string{"gradebook", "moodle", "canvas", "csv", "json"} {
		for _, assignment := range []string{"", "week-1", "week-2"} {
			q := Request{Format: format, Assignment: assignment}
			if q.Check() != nil {
				continue
			}
			_, file := export(t, q, all, weeks)

			found := 0
			for _, row := range all.Students {
				isInFile := strings.Contains(string(file.Text), row.Name)
				isLeftOut := false
				for _, note := range file.Notes {
					isNamed := strings.Contains(note, row.Name)
					isLeftOut = isLeftOut || isNamed && strings.HasPrefix(note, "left out")
					require.False(t, isNamed && !isInFile && !strings.HasPrefix(note, "left out"), "%v: %s", q, note)
				}
				require.NotEqual(t, isInFile, isLeftOut, "%v: %s", q, row.Name)
				if isInFile {
					found++
				}
			}
			require.Equal(t, found, file.Students, q)
		}
	}
}

func TestAWeeksMissingWorkIncludesAFreeHintAndExcludesTheExcused(t *testing.T) {
	b, weeks := twoWeeks()
	hint := map[string]class.Exercise{"hit": {Hints: 1, Worth: 2}}
	b.Submit(class.Record{Student: "5", Key: "hint", Lab: "cache", Received: due.Add(-time.Hour), Exercises: hint})

	selected, _ := export(t, Request{Format: "xlsx", Assignment: "week-1"}, b.Export(due.Add(time.Hour)), weeks)
	var missing []string
	for _, e := range selected.ByReason {
		if e.Kind == "missing" {
			missing = append(missing, e.Name+": "+e.What+": "+e.Why)
		}
	}
	require.Equal(t, []string{
		"Wu: no work for week-1: an exercise was opened, but none was attempted",
		"Yan: no work for week-1: nothing was handed in",
	}, missing)
}

func TestACommentOnAnUntriedExerciseIsExportedAndChangesNoGrade(t *testing.T) {
	b, weeks := twoWeeks()
	early := Request{Format: "gradebook", Early: true}
	for _, at := range []time.Time{due.Add(-time.Hour), due.Add(time.Hour)} {
		b.SetMarks("4", nil)
		before, plain := export(t, early, b.Export(at), weeks)
		b.SetMarks("4", []class.SetMark{{Lab: "cache", Exercise: "hit", Comment: new("please start")}})
		after, commented := export(t, early, b.Export(at), weeks)

		require.Contains(t, string(commented.Text), "cache/hit: please start")
		for line := range strings.Lines(string(plain.Text)) {
			require.Contains(t, string(commented.Text), strings.TrimSpace(line)+",")
		}
		require.Equal(t, before.Students, after.Students)
		require.Equal(t, before.ByReason, after.ByReason)
		require.Equal(t, before.NotDue, after.NotDue)
	}
}

func TestAGroupsFileHasOnlyItsStudents(t *testing.T) {
	b := lecture(class.Student{ID: "1", Name: "Ada", Number: "1", Group: "A and B"},
		class.Student{ID: "2", Name: "Émile", Number: "2", Group: "A"},
		class.Student{ID: "3", Name: "Émile", Group: "B"}, class.Student{ID: "4", Name: "Yan", Number: "4"})
	b.Assign(class.Assignment{Name: "week-1", Exercises: []string{"other"}, Due: due,
		Excused: []class.Excuse{{Student: "1"}, {Student: "2"}, {Student: "3"}}})
	all := b.Export(due.Add(time.Hour))
	require.NotEmpty(t, all.ByReason, "Yan has no work")

	for _, format := range []string{"gradebook", "moodle", "canvas", "csv"} {
		selected, file := export(t, Request{Format: format, Group: "b"}, all, nil)
		require.Contains(t, string(file.Text), "Ada", format)
		require.NotContains(t, string(file.Text), "Yan", format)
		require.Empty(t, selected.ByReason)
		// Canvas would give the grade to the Émile of the other group.
		require.Equal(t, format == "gradebook", strings.Contains(string(file.Text), "Émile"), format)
	}

	_, err := Request{Format: "moodle", Group: "C"}.Select(all, nil)
	require.ErrorContains(t, err, `no student is in the group "C"`)
	require.ErrorContains(t, Request{Format: "json", Group: "B"}.Check(), "needs another format")
}

func TestAnEarlyExportDoesNotRecommendItsOwnFlag(t *testing.T) {
	b, weeks := twoWeeks()
	for _, isEarly := range []bool{false, true} {
		_, file := export(t, Request{Format: "gradebook", Early: isEarly}, b.Export(due.Add(-time.Hour)), weeks)
		notes := strings.Join(file.Notes, "\n")
		require.Contains(t, notes, "not due yet")
		require.Equal(t, !isEarly, strings.Contains(notes, "--early"), notes)
	}
}
