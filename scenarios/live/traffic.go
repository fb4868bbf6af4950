package live

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/origin"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
	"github.com/ddsctl/ddsctl/scenarios/traffic/client"
)

// Traffic returns a client that controls the lab's traffic. While the lab is reserved, its changes have a lease.
func (l *Lab) Traffic(ctx context.Context) (*client.Client, error) {
	connection, err := l.Client(ctx)
	if err != nil {
		return nil, err
	}
	if err := l.leaseTraffic(ctx, connection); err != nil {
		return nil, err
	}
	return client.Dial(connection).Hiding(l.filter()), nil
}

// RunningWorkloads returns the workloads that the lab's traffic client is sending.
func (l *Lab) RunningWorkloads(ctx context.Context) ([]workload.Spec, error) {
	c, err := l.Traffic(ctx)
	if err != nil {
		return nil, err
	}

	all, err := c.Show(ctx, false)
	var running []workload.Spec
	for _, status := range all {
		if status.Now != nil {
			running = append(running, status.Workload)
		}
	}
	return running, err
}

// StartTraffic starts workloads. Without arguments, it starts all workloads of the lab that are not running.
func (l *Lab) StartTraffic(ctx context.Context, specs ...workload.Spec) error {
	c, err := l.Traffic(ctx)
	if err != nil {
		return err
	}
	if len(specs) == 0 {
		_, err = c.StartOwn(ctx)
	} else {
		_, err = c.Start(ctx, origin.MoveTargets(specs, l.Moved)...)
	}
	return err
}

// StopTraffic stops every workload.
func (l *Lab) StopTraffic(ctx context.Context) error {
	c, err := l.Traffic(ctx)
	if err != nil {
		return err
	}
	_, err = c.Stop(ctx)
	return err
}

// SetTraffic changes a running workload, or all of them if the name is empty.
func (l *Lab) SetTraffic(ctx context.Context, name string, change workload.Change) error {
	c, err := l.Traffic(ctx)
	if err != nil {
		return err
	}
	_, err = c.Set(ctx, name, change)
	return err
}

// TrafficRevision implements trial.Guard. It returns 0 if the lab has no traffic client.
func (l *Lab) TrafficRevision(ctx context.Context) (int64, error) {
	connection, err := l.Client(ctx)
	if errors.Is(err, helper.ErrAbsent) {
		return 0, nil
	}
	if err != nil {
		return 0, err
	}
	return client.Dial(connection).Revision(ctx)
}

// CanSend implements step.Sender: a running lab has single requests.
func (*Lab) CanSend() bool { return true }

// SendNext acts as one more user of a workload that is running or paused: it sends one operation of the mix, counted
// from 1, or all steps. failure is why the user's request failed, or "" if it succeeded.
func (l *Lab) SendNext(ctx context.Context, name string, operation int) (failure string, err error) {
	c, err := l.Traffic(ctx)
	if err != nil {
		return "", err
	}
	return c.SendNext(ctx, name, operation)
}

// preparationTimeout is how long RestoreTraffic waits for workloads that write their keys first.
const preparationTimeout = 30 * time.Second

// RestoreTraffic restores the lab's own traffic to what it was when the lab started, and waits until restarted workloads
// send requests, so that they can be measured. It does nothing if the lab has no traffic client.
func (l *Lab) RestoreTraffic(ctx context.Context) error {
	c, err := l.Traffic(ctx)
	if errors.Is(err, helper.ErrAbsent) {
		return nil
	}
	if err != nil {
		return err
	}
	if err := c.Restore(ctx); err != nil {
		return err
	}
	for begin := time.Now(); time.Since(begin) < preparationTimeout; {
		all, err := c.Show(ctx, false)
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(all, func(s client.Status) bool { return s.State == traffic.Preparing }) {
			return nil
		}
		if err := stoppable.Sleep(ctx, 100*time.Millisecond); err != nil {
			return err
		}
	}
	return nil // the measurement reports workloads that cannot start
}
