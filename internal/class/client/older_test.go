package client

import (
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class"
)

func TestAnOlderServerGetsWhatItKnows(t *testing.T) {
	var got []map[string]any // the exercises in each request
	old := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var body struct{ Exercises map[string]map[string]any }
		if err := json.NewDecoder(r.Body).Decode(&body); err != nil {
			t.Error(err)
		}
		got = append(got, body.Exercises["share"])
		if _, unknown := body.Exercises["share"]["wrong"]; unknown {
			w.WriteHeader(http.StatusBadRequest)
			_ = json.NewEncoder(w).Encode(class.Failure{Error: `malformed request: json: unknown field "wrong"`})
			return
		}
		_ = json.NewEncoder(w).Encode(class.Receipt{Key: "k"})
	}))
	defer old.Close()
	c, err := New(Link{Server: old.URL}, "")
	require.NoError(t, err)
	defer c.Close()
	s := class.Submission{Exercises: map[string]class.Exercise{"share": {Attempts: 1, Worth: 5, Wrong: new(2), Size: 70_000, Evidence: strings.Repeat("0", 64)}}}
	receipt, err := c.Submit(t.Context(), "ada", s)
	require.NoError(t, err)
	require.Equal(t, "k", receipt.Key)
	require.Equal(t, map[string]any{"attempts": 1.0, "points": 0.0, "worth": 5.0}, got[1])
	require.Equal(t, 2, *s.Exercises["share"].Wrong, "the submission itself stays as it is")
}

func TestAServerThatKnowsNoAnswersGetsEverythingElse(t *testing.T) {
	var got class.Submission
	old := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		got = class.Submission{}
		if err := json.NewDecoder(r.Body).Decode(&got); err != nil || got.Answers != nil {
			w.WriteHeader(http.StatusBadRequest)
		}
		_ = json.NewEncoder(w).Encode(class.Failure{Error: `malformed request: json: unknown field "answers"`})
	}))
	defer old.Close()
	c, err := New(Link{Server: old.URL}, "")
	require.NoError(t, err)
	defer c.Close()
	states := map[string]class.Exercise{"share": {Attempts: 1, Wrong: new(1), LabVersion: "0123456789abcdef"}}
	answers := map[string][]class.Answer{"share": {{Key: "a"}}}
	_, err = c.Submit(t.Context(), "ada", class.Submission{Exercises: states, Answers: answers})
	require.NoError(t, err)
	require.Equal(t, states, got.Exercises)
}
