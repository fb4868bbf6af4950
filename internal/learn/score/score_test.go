package score

import (
	"encoding/json"
	"testing"

	"github.com/adrg/xdg"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
	"github.com/ddsctl/ddsctl/scenarios/exercise/progress"
	"github.com/ddsctl/ddsctl/scenarios/expect"
)

var question = format.Exercise{ID: "which", Points: 4, Hints: []format.Hint{{Text: "look", Cost: 1}},
	Predict: &format.Predict{Answer: format.ClearAnswer("b")}}

func newSheet(t *testing.T, version string) Sheet {
	t.Cleanup(xdg.Reload)
	t.Setenv("XDG_STATE_HOME", t.TempDir())
	xdg.Reload()
	return For("shop", version)
}

func answer(t *testing.T, s Sheet, key string) progress.Exercise {
	t.Helper()
	evidence := exercise.Evidence{Answer: key}
	state, err := s.Record(question, evidence, s.Grade(question, evidence))
	require.NoError(t, err)
	return state
}

func TestThePointsThatAreAnnouncedAreEarned(t *testing.T) {
	s := newSheet(t, "")
	require.InDelta(t, 2, s.NextAnswer(question, answer(t, s, "a")), 0)
	_, state, err := s.Hint(question)
	require.NoError(t, err)
	require.InDelta(t, 1, s.NextAnswer(question, state), 0)
	require.InDelta(t, 1, answer(t, s, "b").Best, 0)

	done, err := s.Load()
	require.NoError(t, err)
	exercises := []format.Exercise{question, {ID: "x", Points: 3}}
	require.Equal(t, Total{Passed: 1, Points: 1, Worth: 7}, s.Sum(exercises, done))
}

func TestARevealedAnswerEarnsNothing(t *testing.T) {
	s := newSheet(t, "")
	state, err := s.Reveal(question)
	require.NoError(t, err)
	require.Zero(t, s.NextAnswer(question, state))
	require.Zero(t, answer(t, s, "b").Best)
}

func TestOnlyAPassLeavesEvidenceAndItNamesTheVersionOfTheLab(t *testing.T) {
	s := newSheet(t, "0123456789abcdef")
	answer(t, s, "a")
	text, err := s.Evidence(question.ID)
	require.NoError(t, err)
	require.Nil(t, text)

	answer(t, s, "b")
	text, err = s.Evidence(question.ID)
	require.NoError(t, err)
	var stored exercise.Evidence
	require.NoError(t, json.Unmarshal(text, &stored))
	require.Equal(t, exercise.Evidence{Version: exercise.EvidenceVersion, Lab: "shop", LabVersion: "0123456789abcdef",
		Exercise: "which", Answer: "b"}, stored)

	for version, want := range map[string]bool{"0123456789abcdef": true, "": true, "fedcba9876543210": false} {
		passed, err := For("shop", version).Passed(question)
		require.NoError(t, err)
		require.Equal(t, want, passed, version)
	}
}

func TestWhatCouldNotBeMeasuredCostsNothing(t *testing.T) {
	s := newSheet(t, "")
	state, err := s.Record(question, exercise.Evidence{Answer: "a"}, exercise.Result{Verdict: expect.Unknown})
	require.NoError(t, err)
	require.Empty(t, state.Attempts)
	require.InDelta(t, 4, answer(t, s, "b").Best, 0)

	task := format.Exercise{ID: "task", Points: 4}
	for range 2 {
		state, err = s.Record(task, exercise.Evidence{}, exercise.Result{Verdict: expect.Unknown, Points: 2})
		require.NoError(t, err)
	}
	require.InDelta(t, 2, state.Best, 0, "the checks that held")
	require.Len(t, state.Attempts, 1)
	require.Nil(t, state.Passed)
}
