package kubernetes

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/kube"
)

// Events streams the events of a project's containers from now on. Both channels are closed when it ends. If it ends
// before ctx is done, it sends the reason as an error.
func (c *Client) Events(ctx context.Context, project string) (<-chan engine.Event, <-chan error) {
	out, errs := make(chan engine.Event), make(chan error, 1)
	namespace := c.namespaceOf(project)
	// Start the watch first, so that the stream includes whatever the caller does next.
	list, err := c.pods(ctx, namespace, managed(""))
	go func() {
		defer close(out)
		defer close(errs)
		if err == nil {
			err = c.tell(ctx, namespace, list, out)
		}
		if ctx.Err() == nil {
			errs <- fmt.Errorf("follow the events of %s: %w", project, err)
		}
	}()
	return out, errs
}

// tell sends the changes to the Pods of a list until ctx is done or an error occurs.
func (c *Client) tell(ctx context.Context, namespace string, list podList, out chan<- engine.Event) error {
	known := lives{}
	for _, pod := range list.Items {
		known.see(namespace, change{Type: added, Object: pod})
	}
	send := func(events []engine.Event) error {
		for _, e := range events {
			select {
			case out <- e:
			case <-ctx.Done():
				return ctx.Err()
			}
		}
		return nil
	}
	for {
		for next, err := range c.watch(ctx, namespace, managed(""), list.Metadata.ResourceVersion) {
			if errors.Is(err, errForgotten) {
				break
			}
			if err == nil {
				err = send(known.see(namespace, next))
			}
			if err != nil {
				return err
			}
		}
		var err error
		if list, err = c.pods(ctx, namespace, managed("")); err != nil {
			return err
		}
		if err := send(known.compare(namespace, list.Items)); err != nil {
			return err
		}
	}
}

// life is the last known state of a container.
type life struct {
	container engine.Container
	running   bool
	started   time.Time
}

// lives maps the IDs of containers to their last known states.
type lives map[string]life

// see converts a change of a Pod into events of its containers.
func (l lives) see(namespace string, next change) []engine.Event {
	var events []engine.Event
	for _, view := range members(next.Object) {
		events = append(events, l.seeMember(namespace, change{next.Type, view})...)
	}
	return events
}

// seeMember returns the events of one container. If another Pod replaces the Pod, only the container's
// run has ended, not the container.
func (l lives) seeMember(namespace string, next change) []engine.Event {
	container := containerOf(namespace, next.Object)
	before, known := l[container.ID]
	var events []engine.Event
	happened := func(action string, code int) {
		events = append(events, engine.Event{Time: time.Now(), Project: container.Project, Kind: engine.KindContainer, Action: action, ID: container.ID,
			Name: container.Name, Service: container.Service, ExitCode: code, Labels: container.Labels})
	}
	frozen := container.Phase == engine.PhasePaused
	now := life{container: container, running: (container.Phase == engine.PhaseRunning || frozen) && next.Type != deleted, started: lifeOf(next.Object).Started}
	if container.Phase == engine.PhaseRemoving && next.Type != deleted {
		now.running = before.running // until it is gone
	}
	if !known {
		happened("create", 0)
	}
	if before.running && (!now.running || !now.started.Equal(before.started) && !now.started.IsZero()) {
		happened("die", codeOf(next.Object))
	}
	if now.running && (!before.running || !now.started.Equal(before.started)) {
		happened("start", 0)
	}
	switch was := before.container.Phase == engine.PhasePaused; {
	case frozen && !was:
		happened("pause", 0)
	case was && container.Phase == engine.PhaseRunning:
		happened("unpause", 0)
	}
	l[container.ID] = now
	if next.Type == deleted && next.Object.Annotations[noteHeld] == "" {
		happened("destroy", 0)
		delete(l, container.ID)
	}
	return events
}

// codeOf returns the exit code of a container's last run, even if the next run has already started.
func codeOf(pod kube.Pod) int {
	for _, s := range pod.Status.ContainerStatuses {
		if s.State.Terminated == nil && s.LastState.Terminated != nil {
			return s.LastState.Terminated.ExitCode
		}
	}
	return endOf(pod).Code
}

// compare returns what happened to containers while there was no watch.
func (l lives) compare(namespace string, pods []kube.Pod) []engine.Event {
	var events []engine.Event
	var there []string
	for _, pod := range pods {
		for _, view := range members(pod) {
			there = append(there, containerOf(namespace, view).ID)
		}
		events = append(events, l.see(namespace, change{Type: added, Object: pod})...)
	}
	for id, gone := range l {
		if slices.Contains(there, id) {
			continue
		}
		events = append(events, engine.Event{Time: time.Now(), Project: gone.container.Project, Kind: engine.KindContainer, Action: "destroy", ID: id,
			Name: gone.container.Name, Service: gone.container.Service, Labels: gone.container.Labels})
		delete(l, id)
	}
	return events
}
