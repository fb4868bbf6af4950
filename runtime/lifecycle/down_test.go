package lifecycle_test

import (
	"context"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/engine/fake"
	"github.com/ddsctl/ddsctl/runtime/lifecycle"
)

// sixteenIn starts the project "lab" with 16 containers in an engine that reports info. It starts them one at a time,
// so the engine's Peak is 1.
func sixteenIn(t *testing.T, info engine.Info) (*lifecycle.Lifecycle, *fake.Engine) {
	t.Helper()
	sandbox := fake.New(fake.Options{Program: sandboxProgram, Info: info})
	serial := lifecycle.New(sandbox, lifecycle.Options{Clock: &quick{}, LockDir: t.TempDir(), Workers: 1})
	_, err := serial.Up(t.Context(), spec(t, "services: {web: {image: ok, scale: 16}}"), lifecycle.UpOptions{}, nil)
	require.NoError(t, err)
	return lifecycle.New(sandbox, lifecycle.Options{Clock: &quick{}, LockDir: t.TempDir()}), sandbox
}

func TestContainersThatTakeTheirTimeToStopDoSoTogether(t *testing.T) {
	const together = 16
	for _, info := range []engine.Info{{Name: "docker", Version: "28.1.0"}, {Name: "docker", Version: "29.0.2"}, {Name: "podman", Version: "4.3.1"}} {
		t.Run(info.Name+" "+info.Version, func(t *testing.T) {
			l, sandbox := sixteenIn(t, info)

			// No container ends before all of them have received the signal.
			var mu sync.Mutex
			asked, all := 0, make(chan struct{})
			sandbox.SetIntercept(func(ctx context.Context, call fake.Call) (before, after error) {
				if !strings.HasPrefix(call.Name, "stop ") {
					return nil, nil
				}
				mu.Lock()
				asked++
				if asked == together {
					close(all)
				}
				mu.Unlock()
				select {
				case <-all:
					return nil, nil
				case <-ctx.Done():
					return ctx.Err(), nil
				}
			})
			ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second) // reached only if they wait for each other
			defer cancel()
			_, err := l.Down(ctx, "lab", lifecycle.DownOptions{}, nil)
			require.NoError(t, err)
		})
	}
}

func TestFewContainersLeaveTogetherIfDockerMayMiscountThem(t *testing.T) {
	for _, version := range []string{"20.10.24+dfsg1", "27.5.1", "28.0.4", "dev"} {
		t.Run(version, func(t *testing.T) {
			l, sandbox := sixteenIn(t, engine.Info{Name: "docker", Version: version})
			var stops atomic.Int32
			overlapped := make(chan struct{})
			sandbox.SetIntercept(func(ctx context.Context, call fake.Call) (before, after error) {
				if !strings.HasPrefix(call.Name, "stop ") {
					return nil, nil
				}
				if stops.Add(1) == 2 {
					close(overlapped)
				}
				select {
				case <-overlapped:
				case <-ctx.Done():
				}
				time.Sleep(20 * time.Millisecond) // lets more calls begin than are allowed
				return ctx.Err(), nil
			})
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute) // reached only if no two calls overlap
			defer cancel()
			_, err := l.Down(ctx, "lab", lifecycle.DownOptions{}, nil)
			require.NoError(t, err)
			require.Greater(t, sandbox.Peak(), 1)
			require.LessOrEqual(t, sandbox.Peak(), 4)
		})
	}
}

func TestTheContainersOfAPrivateCopyLeaveOneByOneIfDockerMayMiscountThem(t *testing.T) {
	for version, oneByOne := range map[string]bool{"20.10.24+dfsg1": true, "28.1.0": false} {
		l, sandbox := sixteenIn(t, engine.Info{Name: "docker", Version: version})
		sandbox.SetIntercept(func(_ context.Context, call fake.Call) (before, after error) {
			if strings.HasPrefix(call.Name, "stop ") {
				time.Sleep(20 * time.Millisecond) // lets more calls begin than are allowed
			}
			return nil, nil
		})

		_, err := l.Down(t.Context(), "lab", lifecycle.DownOptions{Private: true}, nil)
		require.NoError(t, err)
		require.Equal(t, oneByOne, sandbox.Peak() == 1, version)
	}
}
