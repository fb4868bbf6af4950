package score

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/classfile"
	"github.com/ddsctl/ddsctl/internal/class/intake"
)

// delivery is a submission, and the position of the event with which the server got it.
type delivery struct {
	class.Submission
	record string
	event  int
}

// compareWithFiles repeats the term with most submissions in files, which are imported at its end, in any order. Some
// of them have also reached the server, and one file of each student is an earlier part of another.
func (t *term) compareWithFiles() {
	events := slices.Clone(t.events)
	works := map[string][]class.Submission{}
	for _, d := range t.deliveries {
		way := pick(t, "server", "both", "file", "file")
		if way != "server" {
			works[d.record] = append(works[d.record], d.Submission)
		}
		if way == "file" {
			events[d.event] = func(*board.Board) {}
		}
	}
	folder := t.t.TempDir()
	for _, s := range t.records {
		all := works[s.ID]
		sender := t.records[t.recordOf(cmp.Or(s.MergedInto, s.ID))].Name
		for _, part := range [][]class.Submission{all, all[:t.random.IntN(len(all)+1)]} {
			text, err := classfile.Work{Student: s.ID, Submissions: part}.Encode()
			require.NoError(t.t, err)
			name := fmt.Sprintf("%s_%d_assignsubmission_file_work.ddsctl", sender, t.random.Uint32())
			require.NoError(t.t, os.WriteFile(filepath.Join(folder, name), text, 0o600))
		}
	}
	source, err := intake.Open(folder)
	require.NoError(t.t, err)
	planner := intake.NewPlanner(class.Overview{Students: t.records}, intake.Options{Now: t.tick()})
	for _, f := range source.Files {
		result, planned := planner.Plan(f)
		require.Contains(t.t, []intake.Outcome{intake.Imported, intake.Repeated}, result.Outcome, result.Why)
		for _, one := range planned {
			record, err := one.Record(result.Student, one.Received)
			require.NoError(t.t, err)
			events = append(events, func(b *board.Board) { b.Submit(record) })
		}
	}
	byServer := t.board().Export(t.now())
	t.events = events
	mixed := t.board().Export(t.now())
	require.NotEqual(t.t, byServer.Submissions, mixed.Submissions, "the files were used")
	require.Equal(t.t, byServer.Marks, mixed.Marks)
	for _, format := range []string{"moodle", "canvas"} {
		require.Equal(t.t, t.table(format, byServer), t.table(format, mixed))
	}
}
