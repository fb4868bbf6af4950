package lifecycle

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/ready"
)

func (r *run) do(ctx context.Context, step plan.Step) error {
	switch step.Kind {
	case plan.CreateNetwork:
		spec := *step.Network
		spec.Labels = r.mark(spec.Labels)
		return r.l.createNetwork(ctx, spec)
	case plan.RemoveNetwork:
		return r.l.removeNetwork(ctx, step)
	case plan.CreateVolume:
		spec := *step.Volume
		spec.Labels = r.mark(spec.Labels)
		volume, err := r.l.engine.CreateVolume(ctx, spec)
		if err != nil || r.fillVolume == nil {
			return err
		}
		return r.fillVolume(ctx, volume)
	case plan.RemoveVolume:
		return gone(r.l.engine.RemoveVolume(ctx, step.ID))
	case plan.RecordOptions:
		return r.recordOptions(ctx, step)
	case plan.CreateContainer:
		return ofService(step, r.createContainer(ctx, step))
	case plan.RemoveContainer:
		return ofService(step, r.l.removeContainer(ctx, step))
	case plan.StopContainer:
		return ofService(step, gone(r.l.engine.StopContainer(ctx, step.ID, step.Grace)))
	case plan.ResumeContainer:
		return ofService(step, r.l.engine.UnpauseContainer(ctx, step.ID))
	case plan.StartContainer:
		return ofService(step, r.startContainer(ctx, step))
	case plan.WaitReady:
		return r.wait(ctx, step)
	}
	return fmt.Errorf("unknown step %q", step.Kind)
}

// recordOptions creates the new revision before it removes the others, so that the lab always has one.
func (r *run) recordOptions(ctx context.Context, step plan.Step) error {
	spec := *step.Volume
	spec.Labels = r.mark(spec.Labels)
	if _, err := r.l.engine.CreateVolume(ctx, spec); err != nil {
		return err
	}

	for _, name := range step.Replaces {
		if err := gone(r.l.engine.RemoveVolume(ctx, name)); err != nil {
			return err
		}
	}
	return nil
}

// mark returns a copy of labels with those that every new object gets.
func (r *run) mark(labels map[string]string) map[string]string {
	marked := r.owner.Mark(labels)
	maps.Copy(marked, r.labels)
	return marked
}

func ofService(step plan.Step, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("service %q: %w", step.Service, err)
}

func (r *run) startContainer(ctx context.Context, step plan.Step) error {
	id, err := r.id(step.Object, step.ID)
	if err != nil {
		return err
	}
	if step.ID != "" {
		r.setStarted(id, r.l.options.Clock.Now())
	}
	err = r.l.engine.StartContainer(ctx, id)
	if errors.Is(err, engine.ErrLost) {
		r.lose(step)
	}
	if errors.Is(err, engine.ErrPortTaken) && hint.Of(err) == "" {
		return hint.Wrap(err, "free the port, or change `ports` of service %s; then run the same command again", step.Service)
	}
	return err
}

func (r *run) wait(ctx context.Context, step plan.Step) error {
	id, err := r.id(step.Object, step.ID)
	if err != nil {
		return err
	}
	target := ready.Target{ID: id, Name: step.Object, Service: step.Service, Restarts: step.Restarts, Ends: step.Ends, Since: r.startedAt(id)}
	target.Secrets, target.Optional = r.secrets, step.Optional
	if step.OneShot {
		return r.l.waiter.WaitDone(ctx, target)
	}
	target.HostNetwork = step.Container.NetworkMode == "host"
	for _, join := range step.Joins {
		if join.Namespace == plan.ShareNetwork {
			if target.AddressOf, err = r.id(join.Container, join.ID); err != nil {
				return err
			}
		}
	}
	err = r.l.waiter.Wait(ctx, target, step.Probes)
	var exit *ready.ExitError
	if !step.Revive || !errors.As(err, &exit) {
		return err
	}
	if err := r.startContainer(ctx, step); err != nil {
		return ofService(step, err)
	}
	r.warn(fmt.Sprintf("service %q: container %s exited with code %d while ddsctl was waiting for it, and was started again", step.Service, step.Object, exit.Code))
	target.Since = r.startedAt(id)
	return r.l.waiter.Wait(ctx, target, step.Probes)
}

// createContainer adds what only the engine knows: the IDs of the containers whose namespaces are shared.
func (r *run) createContainer(ctx context.Context, step plan.Step) error {
	spec := *step.Container
	ids := map[string]string{}
	var shares []plan.Share
	for _, join := range step.Joins {
		id, err := r.id(join.Container, join.ID)
		if err != nil {
			return err
		}
		ids[join.Service] = id
		shares = append(shares, join.Share)
		switch join.Namespace {
		case plan.ShareNetwork:
			spec.NetworkMode = "container:" + id
		case plan.SharePID:
			spec.PidMode = "container:" + id
		case plan.ShareIPC:
			spec.Service.Ipc = "container:" + id
		}
	}
	spec.Labels = r.mark(spec.Labels)
	if len(shares) > 0 {
		spec.Labels[plan.LabelShares] = plan.SharesLabel(shares, ids)
	}
	id, err := r.l.engine.CreateContainer(ctx, spec)
	if errors.Is(err, engine.ErrConflict) {
		id, err = r.l.replaceLeftover(ctx, spec, err)
	}
	if err != nil {
		return err
	}
	r.setID(step.Object, id)
	return nil
}

// Limits for waiting until the engine has finished requests of a process that no longer exists.
const (
	leftoverTries = 50
	leftoverPause = 100 * time.Millisecond
)

func (l *Lifecycle) pause(ctx context.Context, d time.Duration) error {
	select {
	case <-l.options.Clock.After(d):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// replaceLeftover creates a container whose name was taken after the plan had been made. Because this process holds the
// lock, an existing container of ddsctl can only be the late result of a killed `up`, so it is replaced.
func (l *Lifecycle) replaceLeftover(ctx context.Context, spec engine.ContainerSpec, conflict error) (string, error) {
	for range leftoverTries {
		claims, err := l.engine.Claims(ctx, engine.Names{Containers: []string{spec.Name}})
		if err != nil {
			return "", err
		}
		for _, c := range claims {
			if c.Kind != engine.KindContainer {
				continue
			}
			if !c.Ours() {
				return "", hint.Wrap(fmt.Errorf("container %q already exists: %w", spec.Name, engine.ErrForeign), "use another name for the lab: --name OTHER")
			}
			if c.Project() != spec.Project {
				return "", conflict
			}
			if err := l.engine.RemoveContainer(ctx, c.ID); gone(err) != nil && !errors.Is(err, engine.ErrConflict) {
				return "", err
			}
		}
		id, err := l.engine.CreateContainer(ctx, spec)
		if !errors.Is(err, engine.ErrConflict) {
			return id, err
		}
		conflict = err
		if err := l.pause(ctx, leftoverPause); err != nil {
			return "", err
		}
	}
	return "", conflict
}

// removeContainer stops the container first if it is running. If it is already being removed, removeContainer waits for
// that.
func (l *Lifecycle) removeContainer(ctx context.Context, step plan.Step) error {
	if step.Running {
		if err := gone(l.engine.StopContainer(ctx, step.ID, step.Grace)); err != nil {
			return err
		}
	}
	err := l.remove(ctx, step.ID, step)
	for range leftoverTries {
		if !errors.Is(err, engine.ErrConflict) {
			return err
		}
		if err := l.pause(ctx, leftoverPause); err != nil {
			return err
		}
		err = l.remove(ctx, step.ID, step)
	}
	return err
}

func (l *Lifecycle) removeNetwork(ctx context.Context, step plan.Step) error {
	err := gone(l.engine.RemoveNetwork(ctx, step.ID))
	if errors.Is(err, engine.ErrConflict) && hint.Of(err) == "" {
		return hint.Wrap(err, "run `docker network inspect %s` to see which other container uses it; if there is none, the engine has miscounted, and restarting the engine fixes it", step.Object)
	}
	return err
}

// createNetwork ensures that exactly one network with this name exists. An engine may allow two. Every process that
// finds a second one keeps the network with the lowest ID, so all of them keep the same one.
func (l *Lifecycle) createNetwork(ctx context.Context, spec engine.NetworkSpec) error {
	created, err := l.engine.CreateNetwork(ctx, spec)
	id := created.ID
	taken := errors.Is(err, engine.ErrConflict)
	if err != nil && !taken {
		return err
	}
	claims, claimsErr := l.engine.Claims(ctx, engine.Names{Networks: []string{spec.Name}})
	if claimsErr != nil {
		return claimsErr
	}
	claims = slices.DeleteFunc(claims, func(c engine.Claim) bool { return c.Kind != engine.KindNetwork })
	lowest := ""
	for _, c := range claims {
		if c.Project() == spec.Labels[engine.LabelProject] && c.Labels[engine.LabelConfigHash] == spec.Labels[engine.LabelConfigHash] && c.Ours() {
			if lowest == "" || c.ID < lowest {
				lowest = c.ID
			}
			continue
		}
		if c.ID == id {
			continue
		}
		foreign := hint.Wrap(fmt.Errorf("network %q already exists: %w", spec.Name, engine.ErrForeign), "use another name for the lab: --name OTHER")
		if taken {
			return foreign
		}
		return errors.Join(foreign, gone(l.engine.RemoveNetwork(ctx, id)))
	}
	switch {
	case taken && lowest == "":
		return err
	case taken || id == lowest || lowest == "":
		return nil
	}
	return gone(l.engine.RemoveNetwork(ctx, id))
}
