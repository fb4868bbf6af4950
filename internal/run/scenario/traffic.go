package scenario

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/scenarios/live"
	"github.com/ddsctl/ddsctl/scenarios/script"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
	"github.com/ddsctl/ddsctl/scenarios/traffic/client"
)

// Workloads returns all workloads of a lab's traffic client.
func Workloads(ctx context.Context, lab *live.Lab) ([]client.Status, error) {
	c, err := lab.Traffic(ctx)
	if err != nil {
		return nil, err
	}
	all, err := c.Show(ctx, false)
	if err != nil {
		return nil, fmt.Errorf("read the lab's traffic: %w", err)
	}
	return all, nil
}

// automatic reports whether a workload starts with its lab.
func automatic(s client.Status) bool { return s.Own && !s.Workload.Manual }

// Sending reports whether a workload sends requests, or is about to.
func Sending(s client.Status) bool {
	return s.State == traffic.Running || s.State == traffic.Preparing || s.State == client.Idle && automatic(s)
}

// Specs returns the descriptions of workloads.
func Specs(all []client.Status) []workload.Spec {
	specs := make([]workload.Spec, len(all))
	for i, s := range all {
		specs[i] = s.Workload
	}
	return specs
}

// borrowed is a lab whose user may have started workloads. They run again after a scenario.
type borrowed struct {
	*live.Lab
	started []client.Status // by the user
	// used is true if they are the scenario's traffic, because neither it nor the lab has any.
	used bool
}

// borrow notes the workloads that the user has started.
func borrow(ctx context.Context, lab *live.Lab, s *script.Scenario) (borrowed, error) {
	b := borrowed{Lab: lab}
	all, err := Workloads(ctx, lab)
	if errors.Is(err, helper.ErrAbsent) {
		return b, nil
	}
	for _, status := range all {
		if !automatic(status) && (Sending(status) || status.State == traffic.Paused) {
			b.started = append(b.started, status)
		}
	}
	b.used = s.Workloads == nil && len(b.started) > 0 && !slices.ContainsFunc(all, automatic)
	return b, err
}

// RestoreTraffic restores the traffic that a scenario without workloads expects.
func (b borrowed) RestoreTraffic(ctx context.Context) error {
	if b.used {
		return b.giveBack(ctx)
	}
	return b.Lab.RestoreTraffic(ctx)
}

// giveBack starts the user's workloads again, unless they still run as before. It does so even if ctx has ended.
func (b borrowed) giveBack(ctx context.Context) error {
	const timeout = 30 * time.Second
	if len(b.started) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), timeout)
	defer cancel()
	now, err := Workloads(ctx, b.Lab)
	for _, was := range b.started {
		paused := was.State == traffic.Paused
		unchanged := func(s client.Status) bool {
			return reflect.DeepEqual(s.Workload, was.Workload) &&
				(paused && s.State == traffic.Paused || !paused && Sending(s))
		}
		if slices.ContainsFunc(now, unchanged) {
			continue
		}
		failed := b.StartTraffic(ctx, was.Workload)
		if failed == nil && paused {
			failed = b.SetTraffic(ctx, was.Workload.Name, workload.Change{Pause: &paused})
		}
		err = errors.Join(err, failed)
	}
	if err != nil {
		return fmt.Errorf("restart the workloads that ran before the scenario: %w", err)
	}
	return nil
}
