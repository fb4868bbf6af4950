package client

import (
	"context"
	"net"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/control"
)

func TestATemporaryClientEndsWithinAMinuteOfItsOwner(t *testing.T) {
	for name, ownedFor := range map[string]time.Duration{"never connected": 0, "connected for an hour": time.Hour} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				owner, began := NewOwner(), time.Now()
				if ownedFor > 0 {
					here, there := net.Pipe()
					time.AfterFunc(ownedFor, func() { _ = here.Close() })
					go control.ServeStream(t.Context(), there, owner.Handlers())
					go Dial(control.Dial(t.Context(), here)).Hold(t.Context())
				}

				require.ErrorIs(t, owner.Watch(t.Context()), ErrOwnerGone)
				require.WithinRange(t, time.Now(), began.Add(ownedFor+time.Second), began.Add(ownedFor+time.Minute))
			})
		})
	}
}

func TestATemporaryClientThatIsStoppedReportsNoError(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	stop()
	require.NoError(t, NewOwner().Watch(ctx))
}
