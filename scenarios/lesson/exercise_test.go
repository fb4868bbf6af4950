package lesson

import (
	"context"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/format"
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
