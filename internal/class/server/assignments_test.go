package server

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
)

func TestTheInstructorAcceptsADoubtfulMark(t *testing.T) {
	r := serve(t, func(o *Options) {
		o.Judge = func(string, string, []byte, string) class.Judgement {
			return class.Judgement{Verdict: class.Contradicted, Why: "it fails"}
		}
	})
	ada := r.join("Ada")
	_, err := ada.Submit(t.Context(), ada.ID, work(t, 5))
	require.NoError(t, err)
	points := func(want float64) {
		t.Helper()
		require.Eventually(t, func() bool {
			row, err := ada.Student(t.Context(), ada.ID)
			require.NoError(t, err)
			return row.Points == want
		}, time.Minute, 10*time.Millisecond)
	}
	points(0)
	share := class.Acceptance{Student: ada.ID, Lab: "cache", Exercise: "share"}
	require.Equal(t, http.StatusUnauthorized, status(t, ada.Accept(t.Context(), share)))
	require.NoError(t, r.instructor().Accept(t.Context(), share))
	points(5)
	require.NoError(t, r.instructor().Reject(t.Context(), share))
	points(0)
	require.Equal(t, http.StatusNotFound, status(t, r.instructor().Accept(t.Context(), class.Acceptance{Student: "0123456789abcdef", Lab: "cache", Exercise: "share"})))
	require.Equal(t, http.StatusUnprocessableEntity, status(t, r.instructor().Accept(t.Context(), class.Acceptance{Student: ada.ID, Lab: "extra", Exercise: "credit"})))
}

func TestTheInstructorAssignsExercisesAndStudentsSeeWhatIsDue(t *testing.T) {
	r := serve(t, nil)
	ada, grace := r.join("Ada"), r.join("Grace")
	_, err := ada.Submit(t.Context(), ada.ID, work(t, 5))
	require.NoError(t, err)

	due := time.Now().Add(-time.Hour).UTC().Truncate(time.Second) // before Ada has submitted
	one := class.Assignment{Name: "one", Exercises: []string{"cache/share"}, Due: due, Late: 50, Extensions: []class.Extension{{Student: grace.ID, Due: due.Add(time.Minute)}}}
	kept, err := r.instructor().Assign(t.Context(), one)
	require.NoError(t, err)
	require.Positive(t, kept.Revision)
	one.Revision = kept.Revision
	require.Equal(t, one, kept)

	list, err := ada.Due(t.Context(), ada.ID)
	require.NoError(t, err)
	require.Equal(t, []board.Due{{Name: "one", Exercises: one.Exercises, Due: due, Late: 50, Passed: 1, Of: 1, Points: 2.5, Worth: 5}}, list)
	list, err = grace.Due(t.Context(), grace.ID)
	require.NoError(t, err)
	require.Equal(t, due.Add(time.Minute), list[0].Due)
	require.True(t, list[0].Extended)
	row, err := ada.Student(t.Context(), ada.ID)
	require.NoError(t, err)
	require.Equal(t, []any{2.5, 5, 1}, []any{row.Points, row.Worth, row.Late})
	require.Eventually(t, func() bool { // the watch brings it to all servers
		view, err := r.instructor().Roster(t.Context())
		require.NoError(t, err)
		return len(view.Assignments) == 1 && view.Students[0].Points == 2.5
	}, time.Minute, 10*time.Millisecond)

	// A change that does not know the latest one is refused, and so are exercises that do not exist or are taken.
	_, err = r.instructor().Assign(t.Context(), class.Assignment{Name: "one", Exercises: []string{"cache"}})
	require.Equal(t, http.StatusConflict, status(t, err))
	_, err = r.instructor().Assign(t.Context(), class.Assignment{Name: "two", Exercises: []string{"cache"}})
	require.ErrorContains(t, err, "cache/share already belongs to the assignment one")
	_, err = r.instructor().Assign(t.Context(), class.Assignment{Name: "two", Exercises: []string{"cache/nothing"}})
	require.ErrorContains(t, err, "the server's catalogue has no cache/nothing")
	_, err = r.instructor().Assign(t.Context(), class.Assignment{Name: "two", Exercises: []string{"cache/share"}, Late: 101})
	require.Equal(t, http.StatusBadRequest, status(t, err))

	one.Late = 100
	_, err = r.instructor().Assign(t.Context(), one)
	require.NoError(t, err)
	require.NoError(t, r.instructor().Unassign(t.Context(), "one"))
	require.Equal(t, http.StatusNotFound, status(t, r.instructor().Unassign(t.Context(), "one")))
	all, err := r.instructor().Assignments(t.Context())
	require.NoError(t, err)
	require.Empty(t, all)
}

func TestOnlyTheInstructorCorrectsMarks(t *testing.T) {
	r := serve(t, nil)
	ada := r.join("Ada")
	mark := class.SetMark{Lab: "cache", Exercise: "share", Points: 2, Reason: "<b>ill</b>"}
	require.Equal(t, http.StatusUnauthorized, status(t, ada.SetMark(t.Context(), ada.ID, mark)))
	_, err := ada.UndoMark(t.Context(), ada.ID, "cache", "share", nil)
	require.Equal(t, http.StatusUnauthorized, status(t, err))
	code, _ := r.try(r.browser(), ada.bearer, request{"PATCH", "/api/students/" + ada.ID + "/marks/cache/share", "{}"})
	require.Equal(t, http.StatusUnauthorized, code)
	_, err = ada.Regrade(t.Context(), class.RegradeRequest{Exercises: []string{"cache"}})
	require.Equal(t, http.StatusUnauthorized, status(t, err))
	require.Equal(t, http.StatusNotFound, status(t, r.instructor().SetMark(t.Context(), "0123456789abcdef", mark)))

	require.NoError(t, r.instructor().SetMark(t.Context(), ada.ID, mark))
	require.Eventually(t, func() bool {
		_, page := r.try(r.browser(), r.tokens.Instructor, request{"GET", "/student/" + ada.ID, ""})
		return strings.Contains(page, "set by the instructor: &lt;b&gt;ill&lt;/b&gt;")
	}, time.Minute, 10*time.Millisecond)
}

func TestACopyEarnsNothingInAnyViewOfTheStudent(t *testing.T) {
	r := serve(t, func(o *Options) {
		o.Judge = func(string, string, []byte, string) class.Judgement {
			return class.Judgement{Verdict: class.Confirmed, Points: 5}
		}
	})
	_, err := r.instructor().Assign(t.Context(), class.Assignment{Name: "one", Exercises: []string{"cache"}})
	require.NoError(t, err)
	students := []member{r.join("Ada"), r.join("Bob")}
	for _, s := range students {
		_, err := s.Submit(t.Context(), s.ID, work(t, 5))
		require.NoError(t, err)
	}
	require.Eventually(t, func() bool {
		var inRows, inAssignments float64
		for _, s := range students {
			row, err := s.Student(t.Context(), s.ID)
			require.NoError(t, err)
			due, err := s.Due(t.Context(), s.ID)
			require.NoError(t, err)
			inRows += row.Points
			inAssignments += due[0].Points
		}
		return inRows == 5 && inAssignments == 5
	}, time.Minute, 10*time.Millisecond)
	var pages string
	for _, s := range students {
		_, page := r.try(r.browser(), r.tokens.Instructor, request{"GET", "/student/" + s.ID, ""})
		pages += page
	}
	require.Contains(t, pages, "<b>5</b> points in 1 doubtful grade, not counted")
}
