package live

import (
	"context"
	"errors"
	"fmt"
	"os"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/runtime/lock"
	"github.com/ddsctl/ddsctl/scenarios/traffic/client"
)

// reservePatience is how long a trial waits for another one, which may just be ending.
const reservePatience = 3 * time.Second

// reservation is the lock that the trials on one handle share.
type reservation struct {
	mu     sync.Mutex
	held   *lock.Lock
	trials int

	leased   *control.Client // the connection that has the lease on the traffic, or nil
	endLease func(ctx context.Context, undo bool) error
}

// leaseTimeout limits the wait for a traffic client that may be paused.
const leaseTimeout = 30 * time.Second

// end releases the lab. Its traffic stays as it is. The caller holds r.mu.
func (r *reservation) end() {
	_ = r.settleTraffic(context.Background(), false) // otherwise the traffic client undoes the changes
	_ = r.held.Release()                             // at the latest, it is released when the process ends
}

// settleTraffic ends the lease on the traffic, even if ctx has ended. The caller holds r.mu.
func (r *reservation) settleTraffic(ctx context.Context, undo bool) error {
	if r.leased == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), leaseTimeout)
	defer cancel()

	r.leased = nil
	return r.endLease(ctx, undo)
}

// leaseTraffic makes sure that the changes to the traffic of a reserved lab do not outlast a killed process.
func (l *Lab) leaseTraffic(ctx context.Context, connection *control.Client) (err error) {
	r := &l.reservation
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.trials == 0 || r.leased == connection {
		return nil
	}
	_ = r.settleTraffic(ctx, true) // that of a lost connection

	if r.endLease, err = client.Dial(connection).Lease(ctx); err != nil {
		return fmt.Errorf("reserve the lab's traffic: %w", err)
	}
	r.leased = connection
	return nil
}

// ReturnTraffic undoes the changes to the traffic since the lab was reserved, even if ctx has ended.
func (l *Lab) ReturnTraffic(ctx context.Context) error {
	l.reservation.mu.Lock()
	defer l.reservation.mu.Unlock()
	if err := l.reservation.settleTraffic(ctx, true); err != nil {
		return fmt.Errorf("restore the traffic of %s: %w", l.Project, err)
	}
	return nil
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
			r.end()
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
