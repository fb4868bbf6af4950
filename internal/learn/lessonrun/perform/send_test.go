package perform

import (
	"context"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/learn/labenv/fakelab"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

// sendingLab notes the workloads of the single requests that it sends.
type sendingLab struct {
	*fakelab.Lab
	canSend bool
	sent    []string
}

func (l *sendingLab) CanSend() bool { return l.canSend }

func (l *sendingLab) SendNext(_ context.Context, workload string, _ int) (string, error) {
	l.sent = append(l.sent, workload)
	return "", nil
}

// arrangeSend arranges a step that sends a request, on a lab that was opened in advance, as in a lesson.
func arrangeSend(t *testing.T, canSend bool) (sent []string, err error) {
	lab := &sendingLab{Lab: fakelab.New(t), canSend: canSend}
	needs := []format.Step{{Send: &format.Send{Workload: "shop"}}, {Await: format.AwaitResponse}}

	synctest.Test(t, func(t *testing.T) {
		watched := NewWatchedLab(t.Context(), lab, format.LessonStep{Needs: needs})
		defer watched.Release()
		defer watched.Stop()
		err = exercise.Arrange(t.Context(), watched, needs, exercise.Options{})
	})
	return lab.sent, err
}

func TestALessonCanSendARequestInItsNeeds(t *testing.T) {
	sent, err := arrangeSend(t, true)
	require.NoError(t, err)
	require.Equal(t, []string{"shop"}, sent)

	sent, err = arrangeSend(t, false)
	require.ErrorContains(t, err, "this lab has no single requests")
	require.Empty(t, sent)
}
