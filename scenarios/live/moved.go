package live

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/egress"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
	"github.com/ddsctl/ddsctl/scenarios/traffic/client"
)

// A moved copy gets startTries times startWait to work for calmLength. It must then keep working for proofLength.
const (
	startTries  = 6
	startWait   = 10 * time.Second
	calmLength  = 2 * time.Second
	proofLength = 3 * time.Second
)

// CheckMove returns an egress.ErrMoved if the lab is a copy on another subnet that has called the old one, or that is
// unhealthy without a fault. Call it once the traffic of a test runs. It returns at once for any other lab.
func (l *Lab) CheckMove(ctx context.Context) error {
	if len(l.Moved) == 0 {
		return nil
	}

	checkCalls := func() error {
		refused, err := l.Refused(ctx)
		if err != nil {
			return err
		}
		return refused.Check(nil)
	}
	faults, err := l.Faults(ctx)
	if err != nil {
		return err
	}
	if len(faults) > 0 {
		return checkCalls()
	}

	workloads, err := l.activeWorkloads(ctx)
	if err != nil {
		return err
	}
	seen := observe.Watch(ctx, l, observe.Options{})
	defer seen.Close()

	why, err := whyUnhealthy(ctx, seen, workloads, checkCalls)
	if why == "" || err != nil {
		return err
	}
	if hostload.ExcusesLateness(hostload.Of(seen.Since(time.Time{}))) {
		why += ", and " + hostload.Mark
	}
	return egress.Unhealthy(l.Moved.Old(), errors.New(why))
}

// activeWorkloads returns the names of the workloads that send requests, or are about to.
func (l *Lab) activeWorkloads(ctx context.Context) (names []string, err error) {
	c, err := l.Traffic(ctx)
	if errors.Is(err, helper.ErrAbsent) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}

	all, err := c.Show(ctx, false)
	for _, s := range all {
		isDue := s.State == client.Idle && s.Own && !s.Workload.Manual
		if isDue || s.State == traffic.Running || s.State == traffic.Preparing {
			names = append(names, s.Workload.Name)
		}
	}
	return names, err
}

// whyUnhealthy returns "" if all nodes work and all requests succeed. The lab has time to start, but only one try at
// staying healthy, so that luck cannot hide occasional failures. An error of checkCalls ends the wait.
func whyUnhealthy(ctx context.Context, seen *observe.Buffer, workloads []string, checkCalls func() error) (
	why string, err error,
) {
	illness := illnessOf(workloads)
	calm := observe.Steady(calmLength, illness)
	for range startTries {
		err = seen.Await(ctx, seen.Now(), seen.Now().Add(startWait), calm.Reached)
		if !errors.Is(err, observe.ErrTimeout) {
			break
		}
		if err := checkCalls(); err != nil {
			return "", err
		}
	}
	if errors.Is(err, observe.ErrTimeout) && calm.Why() != "" {
		return calm.Why(), nil
	}

	if from := seen.Now(); err == nil {
		err = seen.Await(ctx, from, from.Add(proofLength+startWait), func(s telemetry.Snapshot) bool {
			why = illness(s)
			return why != "" || s.Time.Sub(from) >= proofLength
		})
	}
	if err != nil {
		return "", fmt.Errorf("check the health of the copy: %w", err)
	}
	return why, checkCalls()
}

// illnessOf returns the Disturbance of a lab with a node or a request that fails, or in which one of the workloads has
// had no success yet.
func illnessOf(workloads []string) observe.Disturbance {
	unserved := slices.Clone(workloads)
	return func(s telemetry.Snapshot) string {
		for _, t := range s.Traffic {
			if t.Failed > 0 {
				return "requests of " + t.Workload + " fail"
			}
			if isIdle := t.Asked == 0 && t.TotalSent == 0; isIdle || t.TotalSucceeded > 0 {
				unserved = slices.DeleteFunc(unserved, func(name string) bool { return name == t.Workload })
			}
		}

		switch {
		case len(s.Nodes) == 0:
			return "it has no nodes"
		case len(unserved) > 0:
			return "no request of " + unserved[0] + " has succeeded"
		}
		return observe.Unready(s)
	}
}
