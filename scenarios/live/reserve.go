package live

import (
	"context"
	"errors"
	"fmt"
	"os"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/lock"
)

// reservePatience is how long a trial waits for another one, which may just be ending.
const reservePatience = 3 * time.Second

// reservation is the lock that the trials on one handle share.
type reservation struct {
	mu     sync.Mutex
	held   *lock.Lock
	trials int
}

func (r *reservation) end() {
	r.mu.Lock()
	defer r.mu.Unlock()
	_ = r.held.Release() // at the latest, it is released when the process ends
}

// Reserve implements trial.Guard.
func (l *Lab) Reserve(ctx context.Context) (release func(), err error) {
	if l.unreadable != nil { // its invariants and the statistics of its components would be left out
		next := "`ddsctl lab lint DIR` shows the mistakes in a lab's files"
		if !l.attached {
			next += fmt.Sprintf("; if they have moved, run `ddsctl lab apply DIR --name %s`", l.Project)
		}
		return nil, hint.Wrap(l.unreadable, "%s", next)
	}

	r := &l.reservation
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.trials == 0 {
		if r.held, _, err = lockTrials(ctx, l.options, l.Project); err != nil {
			return nil, err
		}
	}
	r.trials++

	return sync.OnceFunc(func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.trials--
		if r.trials == 0 {
			_ = r.held.Release() // at the latest, it is released when the process ends
		}
	}), nil
}

// RequireNoTrial returns an error if another process is measuring a project. A runner calls it before it prepares the
// lab for its own trial.
func RequireNoTrial(ctx context.Context, project string, options Options) error {
	held, holder, err := lockTrials(ctx, options, project)
	if holder.PID == os.Getpid() {
		err = nil
	}
	return errors.Join(err, held.Release())
}

func lockTrials(ctx context.Context, options Options, project string) (*lock.Lock, lock.Holder, error) {
	waiting, cancel := context.WithTimeout(ctx, reservePatience)
	defer cancel()

	var holder lock.Holder
	held, err := lock.Acquire(waiting, options.LockDir, options.Address+" "+project+" trial",
		func(h lock.Holder) { holder = h })
	if errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil {
		err = hint.Wrap(fmt.Errorf("another measurement is under way in %s (process %d)", project, holder.PID),
			"wait until it has ended, or stop it")
	}
	return held, holder, err
}

// RenewFaults implements trial.Guard.
func (l *Lab) RenewFaults(ctx context.Context, lease time.Duration, ids ...string) error {
	return l.faults.Extend(ctx, lease, ids...)
}
