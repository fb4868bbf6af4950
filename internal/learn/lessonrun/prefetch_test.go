package lessonrun

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestABuildInTheBackgroundGivesWayToAMeasurement(t *testing.T) {
	started, finish, running := make(chan struct{}), make(chan struct{}), false
	a := &Prefetch{job: func(ctx context.Context) {
		running = true
		defer func() { running = false }()
		started <- struct{}{}
		select {
		case <-ctx.Done():
		case <-finish:
		}
	}}
	a.Resume(t.Context())
	<-started
	a.Pause()
	require.False(t, running)

	a.Resume(t.Context())
	<-started
	close(finish)
	<-a.ended
	a.Pause()
	a.Resume(t.Context())
	require.Nil(t, a.cancel, "a finished build does not start again")
}
