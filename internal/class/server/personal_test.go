package server

import (
	"encoding/json"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
)

func TestAProgramWithoutPersonalQuestionsIsToldToUpdate(t *testing.T) {
	r := serve(t, func(o *Options) {
		o.Course.Labs = []board.Lab{{Slug: "cache", Exercises: []board.Exercise{{ID: "share", Worth: 5, Varies: true}, {ID: "eject", Worth: 10}}}}
	})
	ada := r.join("Ada")
	older := func(bearer, path string, body any) (int, string) {
		text, err := json.Marshal(body)
		require.NoError(t, err)
		return r.try(r.browser(), bearer, request{http.MethodPut, path, string(text)})
	}
	submit := func() (int, string) {
		s := work(t, 5)
		return older(ada.bearer, "/api/students/"+ada.ID+"/submissions/"+s.Key, s)
	}
	one, err := r.instructor().Assign(t.Context(), class.Assignment{Name: "one", Exercises: []string{"cache/eject"}, Personal: true})
	require.NoError(t, err)
	code, text := submit()
	require.Equal(t, http.StatusOK, code, "no assigned exercise varies: %s", text)

	one.Exercises = []string{"cache"}
	one, err = r.instructor().Assign(t.Context(), one)
	require.NoError(t, err)
	code, text = submit()
	require.Equal(t, http.StatusUnprocessableEntity, code)
	require.Contains(t, text, "too old for the personal questions of one: update ddsctl")
	row, err := ada.Student(t.Context(), ada.ID)
	require.NoError(t, err)
	require.Equal(t, 2, row.Submissions, "it was saved")
	_, err = ada.Submit(t.Context(), ada.ID, work(t, 5))
	require.NoError(t, err)

	one.Personal = false // an instructor's older program drops the key
	code, text = older(r.tokens.Instructor, "/api/assignments/one", one)
	require.Equal(t, http.StatusUnprocessableEntity, code)
	require.Contains(t, text, "update ddsctl")
}
