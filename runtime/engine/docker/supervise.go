package docker

// After a reboot, the engine starts every container that has a restart policy, even `on-failure`. A private copy would
// then run without its firewall rules. So its containers have their policy only as a label, for Supervise.

import (
	"context"
	"encoding/json"
	"maps"
	"sync"
	"time"

	"github.com/moby/moby/api/types/container"
	"github.com/moby/moby/api/types/events"
	"github.com/moby/moby/client"

	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

const (
	// firstRestartDelay is Docker's delay after a container's first crash. It doubles with each further crash.
	firstRestartDelay = 100 * time.Millisecond
	// stableAfter is how long a container must run until Docker resets that delay.
	stableAfter = 10 * time.Second
	// revokeTimeout limits the change of a policy after the supervision has ended.
	revokeTimeout = 30 * time.Second
)

// moveRestartPolicy replaces the restart policy of a new container with the label for Supervise.
func moveRestartPolicy(config *container.Config, host *container.HostConfig) {
	if host.RestartPolicy.IsNone() {
		return
	}

	text, _ := json.Marshal(host.RestartPolicy) // it has a string and a number
	labels := map[string]string{engine.LabelRestart: string(text)}
	maps.Copy(labels, config.Labels)
	config.Labels, host.RestartPolicy = labels, container.RestartPolicy{Name: container.RestartPolicyDisabled}
}

// Supervise applies the restart policies of the containers with the mark extension.Supervised, in the projects that
// owns accepts. It is in effect when it returns. It ends with ctx, and wait returns after that.
//
// After a crash, the container gets its real policy until it runs stably again. The delays and the states of a crash
// loop are therefore the engine's own.
func (c *Client) Supervise(ctx context.Context, owns func(project string) bool) (wait func()) {
	filters := client.Filters{}.Add("type", string(events.ContainerEventType)).Add("label", engine.LabelRestart)
	source := c.api.Events(ctx, client.EventsListOptions{Filters: filters})

	var running sync.WaitGroup
	running.Go(func() {
		all := map[string]*supervised{}
		for {
			select {
			case <-source.Err: // also when ctx ends
				return
			case message := <-source.Messages:
				event := eventOf(message)
				if !owns(event.Project) {
					continue
				}
				if all[event.ID] == nil {
					s := newSupervised(c, event)
					all[event.ID] = s
					running.Go(func() { s.run(ctx) })
				}
				all[event.ID].note(event)
			}
		}
	})
	return running.Wait
}

// supervised is a container that Supervise restarts.
type supervised struct {
	client *Client
	id     string
	policy container.RestartPolicy
	died   chan struct{} // has a value after an exit that run has not handled yet

	mu        sync.Mutex
	isStopped bool // through the engine, since its last start; no policy applies to that

	restarts int // so far
}

func newSupervised(c *Client, event engine.Event) *supervised {
	s := &supervised{client: c, id: event.ID, died: make(chan struct{}, 1)}
	_ = json.Unmarshal([]byte(event.Labels[engine.LabelRestart]), &s.policy) // without a policy, it is never restarted
	return s
}

func (s *supervised) note(event engine.Event) {
	s.mu.Lock()
	defer s.mu.Unlock()

	switch events.Action(event.Action) {
	case events.ActionKill, events.ActionStop:
		s.isStopped = true
	case events.ActionStart, events.ActionRestart:
		s.isStopped = false
	case events.ActionDie:
		select {
		case s.died <- struct{}{}:
		default:
		}
	default:
	}
}

func (s *supervised) wasStopped() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.isStopped
}

// run restarts the container after each crash, until ctx ends.
func (s *supervised) run(ctx context.Context) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-s.died:
		}

		if stoppable.Sleep(ctx, firstRestartDelay) == nil && !s.wasStopped() && s.isDue(ctx) {
			s.restart(ctx)
		}
	}
}

// isDue reports whether the container has exited in a way after which its policy restarts it.
func (s *supervised) isDue(ctx context.Context) bool {
	now, ok := s.inspect(ctx)
	switch {
	case !ok || now.State.Status != container.StateExited:
		return false
	case s.policy.IsOnFailure():
		limit := s.policy.MaximumRetryCount
		return now.State.ExitCode != 0 && (limit == 0 || s.restarts < limit)
	}
	return s.policy.IsAlways() || s.policy.IsUnlessStopped()
}

// restart starts the container, and lends it its policy until it runs stably or stays down.
func (s *supervised) restart(ctx context.Context) {
	s.restarts++
	lent := s.policy
	if lent.MaximumRetryCount > 0 {
		lent.MaximumRetryCount -= s.restarts
	}
	isLastTry := s.policy.MaximumRetryCount > 0 && lent.MaximumRetryCount == 0
	if !isLastTry {
		defer s.revoke(ctx)
	}

	// If the engine cannot change a policy, run also handles the next crash.
	isLent := !isLastTry && s.setPolicy(ctx, lent) == nil
	if s.client.StartContainer(ctx, s.id) != nil || !isLent {
		return
	}

	var since time.Time
	for started := ""; stoppable.Sleep(ctx, time.Second) == nil; {
		now, ok := s.inspect(ctx)
		if !ok {
			return
		}
		if now.State.StartedAt != started || now.State.Restarting {
			started, since = now.State.StartedAt, time.Now()
		}
		if !now.State.Running || time.Since(since) >= stableAfter {
			s.restarts += now.RestartCount
			return
		}
	}
}

// revoke takes the lent policy back, even if ctx has ended.
func (s *supervised) revoke(ctx context.Context) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), revokeTimeout)
	defer cancel()
	_ = s.setPolicy(ctx, container.RestartPolicy{Name: container.RestartPolicyDisabled}) // it may have been removed
}

func (s *supervised) setPolicy(ctx context.Context, policy container.RestartPolicy) error {
	_, err := s.client.api.ContainerUpdate(ctx, s.id, client.ContainerUpdateOptions{RestartPolicy: &policy})
	return err
}

func (s *supervised) inspect(ctx context.Context) (container.InspectResponse, bool) {
	result, err := s.client.api.ContainerInspect(ctx, s.id, client.ContainerInspectOptions{})
	return result.Container, err == nil && result.Container.State != nil
}
