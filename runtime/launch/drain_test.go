package launch_test

import (
	"context"
	"errors"
	"io"
	"net"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/runtime/engine/fake"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/launch"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// withWire is an engine whose helpers have these methods.
type withWire struct {
	*fake.Engine
	methods control.Handlers
}

func (e withWire) OpenExec(ctx context.Context, _ string, _ []string) (io.ReadWriteCloser, error) {
	near, far := net.Pipe()
	go control.ServeStream(ctx, far, e.methods)
	return near, nil
}

// detach attaches to a project whose wire has these further methods. It returns what the user sees of Down.
func detach(t *testing.T, methods control.Handlers) (waits, warnings []string) {
	inner, _ := attaching(t, -1)
	before := theirs(t, inner)
	configure := control.Func(func(context.Context, wire.Topology) (struct{}, error) { return struct{}{}, nil })
	methods[wire.MethodConfigure] = configure
	e := withWire{inner, methods}
	l := launch.New(e, launch.Options{Address: e.Address(), LockDir: t.TempDir(), NodeBinary: build(t, "1")})
	to := launch.Attachment{Project: "shop", Lab: "shop", Source: "/shop", Helpers: helper.Options{NoClient: true}}
	_, err := l.Attach(t.Context(), to, launch.Show{})
	require.NoError(t, err)
	result, err := l.Down(t.Context(), "shop", lifecycle.DownOptions{}, launch.Show{Step: func(p lifecycle.Progress) {
		if p.State == lifecycle.StepWaiting {
			waits = append(waits, p.Text)
		}
	}})
	require.NoError(t, err)
	require.Equal(t, before, state(t, inner))
	return waits, result.Warnings
}

func TestDetachingNamesTheConnectionsThatItAwaitsOrResets(t *testing.T) {
	method := control.Stream(func(_ context.Context, _ wire.DrainAsk, emit func(any) error) error {
		event := func(from string, fate wire.DrainFate) error {
			return emit(wire.DrainEvent{From: from, FromPort: 40000, To: "db", ToPort: 3306, Fate: fate})
		}
		return errors.Join(
			event("app", wire.ResetAltered), event("backup", wire.Awaited), event("backup", wire.ResetBusy))
	})
	waits, warnings := detach(t, control.Handlers{wire.MethodDrain: method})
	require.Equal(t, []string{"waiting up to 30s for the busy connection backup:40000 → db:3306"}, waits)
	require.Equal(t, []string{
		"reset the connection app:40000 → db:3306: a fault had changed its data, so it could not go on without ddsctl",
		"reset the connection backup:40000 → db:3306: it was still busy after 30s",
	}, warnings)
}

func TestAWireThatCannotDrainIsRemovedAnyway(t *testing.T) {
	waits, warnings := detach(t, control.Handlers{})
	require.Empty(t, waits)
	require.Empty(t, warnings)
}
