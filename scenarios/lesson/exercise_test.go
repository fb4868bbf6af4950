package lesson

import (
	"context"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
)

// eager is a classroom that starts on a question while it is shown.
type eager struct{ classroom }

func (e *eager) Anticipate(context.Context, format.Exercise) func() {
	_ = e.do("anticipate")
	return sync.OnceFunc(func() { _ = e.do("stop") })
}

func TestTheWorkOnAQuestionEndsBeforeAnythingElseUsesTheLab(t *testing.T) {
	ex := format.Exercise{ID: "n", Predict: &format.Predict{Number: &format.Number{Measure: format.Measure{Value: "errors"}}}}
	for input, want := range map[string]string{
		"h,l,5,q":  "anticipate,hint n,look,attempt n 5,stop",
		"$ date,q": "anticipate,stop,run date",
		"s,q":      "anticipate,stop,reveal n",
		"b,q":      "anticipate,stop,anticipate,stop",
	} {
		c := &eager{classroom{finished: map[string]bool{}, input: strings.Split(input, ",")}}
		err := Player{Screen: c, Lab: c, Tasks: c, Bookmark: c}.Play(t.Context(), []Step{asking(ex)})
		require.ErrorIs(t, err, ErrStopped)
		require.Equal(t, want, strings.Join(c.did, ","), input)
		require.Contains(t, c.shown.String(), "Measuring takes about 10 s.")
	}
}

// unmeasurable is a classroom in which no attempt has a verdict.
type unmeasurable struct{ classroom }

func (u *unmeasurable) Undecided(format.Exercise) bool { return slices.Contains(u.did, "attempt n 5") }

func TestAfterAnAttemptWithoutAVerdictTheLearnerGoesOnAndComesBack(t *testing.T) {
	question := asking(format.Exercise{ID: "n", Predict: &format.Predict{Number: &format.Number{}}})
	steps := []Step{question, {ID: "why", Text: "Because."}}
	c := &unmeasurable{classroom{finished: map[string]bool{}, input: []string{"n", "5", "n", ""}}}
	player := Player{Screen: c, Lab: c, Tasks: c, Bookmark: c}
	require.NoError(t, player.Play(t.Context(), steps))
	require.Equal(t, []string{"attempt n 5"}, c.did, "nothing is revealed")
	require.Regexp(t, `(?s)"n" is not a number.*Because`, c.shown.String())
	require.Equal(t, map[string]bool{"why": true}, c.finished)

	c.input = []string{"5", "q"}
	require.ErrorIs(t, player.Play(t.Context(), steps), ErrStopped)
	require.Len(t, c.did, 2)
}

// revising is a classroom with a copy of the lab and a solution.
type revising struct{ classroom }

func (*revising) Copy(context.Context, format.Exercise) *Copy      { return &Copy{Dir: "mine"} }
func (*revising) Solution(context.Context, format.Exercise) string { return "+ a better line" }

func (r *revising) RestoreFile(_ context.Context, _ format.Exercise, name string) {
	_ = r.do("restore " + name)
}

func TestTheKeysOfATaskWithFiles(t *testing.T) {
	task := asking(format.Exercise{ID: "e", Edit: &format.Edit{Files: []string{"a"}}})
	for input, want := range map[string]struct {
		did      string
		finished bool
	}{
		"n":       {"prepare e", false},
		"u a,d,n": {"prepare e,restore a", false},
		",d,":     {"prepare e,attempt e", true},
		"s,d,":    {"prepare e,reveal e", true},
	} {
		c := &revising{classroom{finished: map[string]bool{}, input: strings.Split(input, ","), solved: true}}
		require.NoError(t, Player{Screen: c, Lab: c, Tasks: c, Bookmark: c}.Play(t.Context(), []Step{task}))
		require.Equal(t, want.did, strings.Join(c.did, ","), input)
		require.Equal(t, want.finished, c.finished[task.ID], input)
		require.Equal(t, want.finished, strings.Contains(c.shown.String(), "a better line"), input)
	}
}
