package clock

import (
	"bytes"
	"context"
	"errors"
	"os"
	"os/signal"
	"runtime"
	"syscall"
	"time"

	"github.com/ddsctl/ddsctl/images/node/beside"
	"github.com/ddsctl/ddsctl/lib/stoppable"
)

// scanInterval is how often Serve looks for processes that none of the node's other processes started, such as those of `docker exec`. They
// prepare themselves for some milliseconds before they run their program.
const scanInterval = 5 * time.Millisecond

// Serve shifts the clock of the node's programs until ctx ends, and then restores their memory. It calls ready when all of them are shifted.
func Serve(ctx context.Context, offset time.Duration, ready func()) error {
	vdso, err := ours()
	if err != nil {
		return err
	}
	want, err := shifted(vdso, offset)
	if err != nil {
		return err
	}
	return trace(func(t *tracer) error {
		t.want = want
		known, err := t.spread(nil)
		if err != nil {
			return errors.Join(err, t.restore(vdso))
		}
		ready()
		scan := time.NewTicker(scanInterval)
		defer scan.Stop()
		var latest beside.Newest
		for {
			select {
			case <-ctx.Done():
				return t.restore(vdso)
			case <-t.changes:
				t.handle()
			case <-scan.C:
				if latest.Recent() {
					known, _ = t.spread(known) // a process that cannot be changed is tried again
				}
			}
		}
	})
}

// Restore restores the memory of the node's programs after a Serve that was killed.
func Restore() error {
	vdso, err := ours()
	if err != nil {
		return err
	}
	return trace(func(t *tracer) error { return t.restore(vdso) })
}

// trace calls a function with a tracer, on a thread of its own.
func trace(run func(*tracer) error) error {
	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	t := &tracer{changes: make(chan os.Signal, 1)}
	signal.Notify(t.changes, syscall.SIGCHLD)
	defer signal.Stop(t.changes)
	return run(t)
}

func (t *tracer) restore(vdso []byte) error {
	t.want, t.leave = vdso, true
	_, err := t.spread(nil)
	return err
}

// checkTimeout is how long a program that has just started may take to get its offset.
const checkTimeout = time.Second

// Check reports whether the clocks of all programs in the node have an offset.
func Check(ctx context.Context, offset time.Duration) (bool, error) {
	vdso, err := ours()
	if err != nil {
		return false, err
	}
	want, err := shifted(vdso, offset)
	if err != nil {
		return false, err
	}
	for began := time.Now(); ; {
		right, wrong := 0, 0
		for _, pid := range beside.Numbers("/proc") {
			if !beside.InNode(pid) {
				continue
			}
			switch p, err := readLike(pid, want); {
			case errors.Is(err, errNone):
			case err == nil && bytes.Equal(p.vdso, want):
				right++
			default:
				wrong++
			}
		}
		if all := right > 0 && wrong == 0; all || time.Since(began) > checkTimeout {
			return all, nil
		}
		if err := stoppable.Sleep(ctx, scanInterval); err != nil {
			return false, err
		}
	}
}
