package docker

import (
	"context"
	"maps"
	"slices"
	"strings"

	"github.com/moby/moby/api/types/container"
	"github.com/moby/moby/api/types/system"
	"github.com/moby/moby/client"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/userdata"
)

// isPodman reports whether the engine is Podman, whatever its socket is called. It remembers the answer.
func (c *Client) isPodman(ctx context.Context) bool {
	is, _ := c.podman.get(func() (bool, error) { // the next call reports an engine that does not respond
		version, err := c.api.ServerVersion(ctx, client.ServerVersionOptions{})
		return slices.ContainsFunc(version.Components, func(part system.ComponentVersion) bool {
			return part.Name == "Podman Engine"
		}), err
	})
	return is
}

// isFromPodman reports whether an entry of the list of containers is Podman's, which has no network mode.
func isFromPodman(s container.Summary) bool { return s.HostConfig.NetworkMode == "" }

// podmanPhases translates the states that only Podman has.
var podmanPhases = map[container.ContainerState]engine.Phase{
	"configured":  engine.PhaseCreated,
	"initialized": engine.PhaseCreated,
	"stopping":    engine.PhaseRunning,
	"stopped":     engine.PhaseExited,
}

func phaseOf(state container.ContainerState) engine.Phase {
	if phase, ok := podmanPhases[state]; ok {
		return phase
	}

	return engine.Phase(state)
}

// evenIfPaused makes a call that ends a container's processes. Podman refuses it until the container is resumed.
func (c *Client) evenIfPaused(ctx context.Context, id string, call func() error) error {
	err := call()
	if err == nil || !podmanConflict(err) {
		return err
	}

	_, _ = c.api.ContainerUnpause(ctx, id, client.ContainerUnpauseOptions{}) // another process may have been faster
	return call()
}

// killOnPodman kills a running container before its removal. Docker does that itself, but Podman would first wait for
// the container's whole grace period.
func (c *Client) killOnPodman(ctx context.Context, s container.Summary) {
	if isFromPodman(s) && s.State == container.StateRunning {
		atOnce := client.ContainerStopOptions{Timeout: new(0)}
		_, _ = c.api.ContainerStop(ctx, s.ID, atOnce) // the removal reports what matters
	}
}

// labelBorrowed lists the anonymous volumes that existed before a container, which mounts them by their names.
const labelBorrowed = "ddsctl.borrowed-volumes"

// withBorrowed returns the labels of a new container, with labelBorrowed if that is needed.
func withBorrowed(spec engine.ContainerSpec) map[string]string {
	named := engine.Container{Volumes: map[string]string{}}
	for _, m := range spec.Mounts {
		if m.Kind == engine.MountVolume {
			named.Volumes[m.Target] = m.Source
		}
	}

	borrowed := userdata.Anonymous(named)
	if len(borrowed) == 0 {
		return spec.Labels
	}

	labels := map[string]string{}
	maps.Copy(labels, spec.Labels)
	labels[labelBorrowed] = strings.Join(borrowed, ",")
	return labels
}

// wouldLoseBorrowed reports whether the engine would remove a container's borrowed volumes together with its own.
// Docker keeps a volume that was mounted by its name, but Podman removes every anonymous one.
func wouldLoseBorrowed(s container.Summary) bool {
	return isFromPodman(s) && s.Labels[labelBorrowed] != ""
}

// ownVolumes returns the anonymous volumes that were created with a container.
func ownVolumes(s container.Summary) []string {
	borrowed := strings.Split(s.Labels[labelBorrowed], ",")
	return slices.DeleteFunc(userdata.Anonymous(containerOf(s, nil)), func(name string) bool {
		return slices.Contains(borrowed, name)
	})
}
