package collect

import (
	"context"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/ready"
)

// firstRecheck is the pause after the first healthcheck that a starting container has failed. Later ones are longer.
const firstRecheck = 200 * time.Millisecond

// pollStarting runs the healthchecks of containers that have just started. The engine runs its first one only after a
// whole interval, which can be long after the node has become ready.
func (c *collector) pollStarting(ctx context.Context) {
	wait := firstRecheck
	for ctx.Err() == nil {
		state, changed := c.latest.current()
		if c.checkStarting(ctx, state) {
			pause(ctx, wait, changed)
			wait = min(wait*3/2, stateEvery)
		} else {
			pause(ctx, stateEvery, changed)
			wait = firstRecheck
		}
	}
}

// checkStarting checks each starting container that has not passed yet, and reports whether there was one.
func (c *collector) checkStarting(ctx context.Context, state engine.State) (found bool) {
	var group errgroup.Group
	group.SetLimit(atOnce)
	c.latest.set(func() { state = c.latest.withPassed(state) })
	for _, container := range state.Containers {
		check, has := c.options.Healthchecks[container.Service]
		if !has || container.Phase != engine.PhaseRunning || container.Health != engine.HealthStarting {
			continue
		}
		if container.Machine != "" { // a cluster also reports a container that has stopped being ready as starting
			continue
		}
		found = true
		group.Go(func() error {
			if c.hold(ctx, container.ID, []ready.Probe{check}) {
				c.latest.set(func() { c.latest.passed[container.ID] = true })
			}
			return nil
		})
	}
	_ = group.Wait()
	return found
}

// withPassed returns a state in which the starting containers that have passed their healthcheck are healthy. The
// caller holds the mutex.
func (l *latest) withPassed(state engine.State) engine.State {
	state.Containers = slices.Clone(state.Containers)
	for i, c := range state.Containers {
		if c.Health == engine.HealthStarting && l.passed[c.ID] {
			state.Containers[i].Health = engine.HealthHealthy
		}
	}
	return state
}
