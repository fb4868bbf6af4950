package explore

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/run/scenario"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/scenarios/explore"
	"github.com/ddsctl/ddsctl/scenarios/judge/response"
	"github.com/ddsctl/ddsctl/scenarios/live"
	"github.com/ddsctl/ddsctl/scenarios/traffic/client"
)

// runningTraffic returns the workloads that a running lab sends, or explore.ErrNoTraffic with the command that
// starts some.
func runningTraffic(ctx context.Context, lab *live.Lab) ([]workload.Spec, error) {
	all, err := scenario.Workloads(ctx, lab)
	if err != nil {
		return nil, err
	}
	active := slices.DeleteFunc(slices.Clone(all), func(s client.Status) bool { return !scenario.Sending(s) })
	if len(active) > 0 {
		return scenario.Specs(active), nil
	}
	var own strings.Builder
	for _, s := range all {
		if s.Own {
			own.WriteString(" " + s.Workload.Name)
		}
	}
	if own.String() != "" {
		return nil, hint.Wrap(explore.ErrNoTraffic, "start its workloads: ddsctl traffic start %s%s", lab.Project,
			own.String())
	}
	return nil, hint.Wrap(explore.ErrNoTraffic, "send requests to the address that its users use: "+
		"ddsctl traffic start %s --target %s", lab.Project, explore.Entrance(lab.Definition))
}

// targetName is the name of the workload for --target.
const targetName = "explore-user"

// bindTarget makes the workload for --target. The sweep pauses it at once, and sends single requests.
func (o *Options) bindTarget() (err error) {
	o.target = workload.Spec{Name: targetName, Target: workload.Targets{o.Target}, Arrival: workload.Arrival{Rate: 1}}
	if len(o.Headers) > 0 {
		o.target.Mix = []workload.Operation{{Operation: workload.Request, Headers: o.Headers}}
	}
	if err := o.target.Validate(); err != nil {
		return err
	}
	o.target, err = o.target.Bind(workspace.Variables(), nil)
	return err
}

// startTarget starts the workload for --target, if there is one. It returns the names of the others that are running.
func (o *Options) startTarget(ctx context.Context, lab *live.Lab) (others []string, err error) {
	if o.Target == "" {
		return nil, nil
	}
	all, err := scenario.Workloads(ctx, lab)
	if err != nil {
		return nil, err
	}
	for _, s := range all {
		if scenario.Sending(s) {
			others = append(others, s.Workload.Name)
		}
	}
	if err := lab.StartTraffic(ctx, o.target); err != nil {
		return nil, fmt.Errorf("send requests to --target: %w", err)
	}
	if err := o.expectRefusal(ctx, lab); err != nil {
		return nil, err
	}
	return others, lab.CheckMove(ctx)
}

// expectRefusal makes 401 or 403 the expected status of --target, if that is what its user gets. A permission check is
// swept like any other page.
func (o *Options) expectRefusal(ctx context.Context, lab *live.Lab) error {
	probe := &response.Probe{Timeout: 30 * time.Second}                // the first response can be slow
	_, _ = lab.SendNext(response.WithProbe(ctx, probe), targetName, 1) // the sweep reports what is wrong
	if probe.Reply == nil || !probe.Reply.Failed() || !probe.Reply.Refuses() {
		return nil
	}
	request := workload.Operation{Operation: workload.Request, Headers: o.Headers}
	request.ExpectStatus = []int{probe.Reply.Status}
	o.target.Mix = []workload.Operation{request}
	o.traffic = []workload.Spec{o.target}
	return lab.SetTraffic(ctx, targetName, workload.Change{Mix: o.target.Mix, Variables: o.target.Inputs.Variables})
}

// stopTarget removes the workload for --target, even if ctx has ended.
func (o Options) stopTarget(ctx context.Context, lab *live.Lab) error {
	const timeout = 30 * time.Second
	if o.Target == "" {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), timeout)
	defer cancel()
	c, err := lab.Traffic(ctx)
	if err == nil {
		_, err = c.Stop(ctx, targetName)
	}
	if err != nil {
		return hint.Wrap(fmt.Errorf("stop the requests to --target: %w", err), "ddsctl traffic stop %s", targetName)
	}
	return nil
}
