package client

import (
	"context"
	"errors"
	"iter"
	"maps"
	"reflect"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
)

const (
	methodLease    = "traffic.lease"
	methodEndLease = "traffic.end-lease"
)

// Lease makes the traffic client undo all later changes to its workloads when the connection ends, as it does if this
// process is killed. end ends the lease earlier, and undoes the changes only if it is asked to.
func (c *Client) Lease(ctx context.Context) (end func(ctx context.Context, undo bool) error, _ error) {
	next, stop := iter.Pull2(c.to.Stream(ctx, methodLease, nil))
	if _, err, _ := next(); err != nil {
		stop()
		return nil, err
	}

	return func(ctx context.Context, undo bool) error {
		defer stop()
		return c.to.Call(ctx, methodEndLease, undo, nil)
	}, nil
}

// checkpoint contains the workloads at the start of a lease, by name.
type checkpoint map[string]savedWorkload

type savedWorkload struct {
	*started
	spec           workload.Spec
	active, paused bool
}

// lease emits one item once it has saved the workloads, and restores them when its call ends.
func (r *Role) lease(ctx context.Context, _ struct{}, emit func(any) error) error {
	<-r.begun
	r.leasing.Lock()
	err := r.rollBack() // an earlier holder has died, and its call has not ended yet
	saved := checkpoint{}
	for name, s := range r.all() {
		saved[name] = savedWorkload{s, s.run.Workload(), !over(s.run), s.run.State() == traffic.Paused}
	}
	r.leased = &saved
	r.leasing.Unlock()

	if err == nil && emit(true) == nil {
		<-ctx.Done()
	}

	r.leasing.Lock()
	defer r.leasing.Unlock()
	if r.leased != &saved {
		return nil
	}
	return errors.Join(err, r.rollBack())
}

func (r *Role) endLease(_ context.Context, undo bool) (struct{}, error) {
	r.leasing.Lock()
	defer r.leasing.Unlock()
	if !undo {
		r.leased = nil
	}
	return struct{}{}, r.rollBack()
}

func (r *Role) all() map[string]*started {
	r.mu.Lock()
	defer r.mu.Unlock()
	return maps.Clone(r.running)
}

// rollBack ends the lease, if there is one, and restores its workloads. The caller holds r.leasing.
func (r *Role) rollBack() (err error) {
	if r.leased == nil {
		return nil
	}
	saved := *r.leased
	r.leased = nil

	r.haltAll(slices.DeleteFunc(r.runningNames(), func(name string) bool { return saved[name].active }))
	r.mu.Lock()
	maps.DeleteFunc(r.running, func(name string, s *started) bool { return saved[name].started == nil && over(s.run) })
	r.mu.Unlock()

	for name, was := range saved {
		hasFinished := over(was.run) && !was.halted.Load()
		if was.active && !hasFinished {
			err = errors.Join(err, r.reinstate(name, was))
		}
	}
	return err
}

// reinstate lets a workload run as it did. It restarts the workload only if it has ended or was changed.
func (r *Role) reinstate(name string, was savedWorkload) error {
	s := r.find(name)
	if s == nil || over(s.run) || !reflect.DeepEqual(s.run.Workload(), was.spec) {
		if _, err := r.launchAll([]workload.Spec{was.spec}); err != nil {
			return err
		}
		s = r.find(name)
	}

	var change workload.Change
	if was.paused != (s.run.State() == traffic.Paused) {
		change.Pause = &was.paused
	}
	if s.run.Workload().Arrival.Rate != was.spec.Arrival.Rate { // a start replaces a rate of 0 with the default
		change.Rate = &was.spec.Arrival.Rate
	}
	if change.Empty() {
		return nil
	}
	r.revision.Add(1)
	return s.run.Change(change)
}
