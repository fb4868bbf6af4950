package scenario

import (
	"context"
	"errors"
	"fmt"
	"slices"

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

// usersTraffic returns the workloads that the user has started, if they are the scenario's traffic because neither the
// scenario nor the lab has any.
func usersTraffic(ctx context.Context, lab *live.Lab, s *script.Scenario) ([]workload.Spec, error) {
	all, err := Workloads(ctx, lab)
	if errors.Is(err, helper.ErrAbsent) || s.Workloads != nil || slices.ContainsFunc(all, automatic) {
		return nil, nil
	}
	isOver := func(s client.Status) bool { return !Sending(s) && s.State != traffic.Paused }
	return Specs(slices.DeleteFunc(all, isOver)), err
}

// withUsersTraffic is a lab whose normal traffic is that of usersTraffic.
type withUsersTraffic struct{ *live.Lab }

func (l withUsersTraffic) RestoreTraffic(ctx context.Context) error { return l.ReturnTraffic(ctx) }
