package kubernetes

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/compose-spec/compose-go/v2/types"
	"golang.org/x/sync/errgroup"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/kube"
)

// held reports whether a Pod's container has not been started, or was stopped by ddsctl.
func held(pod kube.Pod) bool {
	return slices.ContainsFunc(pod.Spec.SchedulingGates, func(g kube.PodSchedulingGate) bool { return g.Name == gate })
}

// phaseOf returns the phase of a container, as container engines name it.
func phaseOf(pod kube.Pod) engine.Phase {
	switch {
	case held(pod) && pod.Annotations[noteEnded] != "":
		return engine.PhaseExited
	case held(pod):
		return engine.PhaseCreated
	case pod.DeletionTimestamp != nil && pod.Annotations[noteHeld] == "":
		return engine.PhaseRemoving
	case pod.Status.Phase == kube.PodSucceeded, pod.Status.Phase == kube.PodFailed:
		return engine.PhaseExited
	}
	for _, s := range pod.Status.ContainerStatuses {
		switch {
		case paused(pod):
			return engine.PhasePaused
		case s.State.Running != nil:
			return engine.PhaseRunning
		case halted(pod) && cmp.Or(s.State.Terminated, s.LastState.Terminated) != nil:
			return engine.PhaseExited
		case s.State.Terminated != nil && !again(pod, s.State.Terminated.ExitCode):
			return engine.PhaseExited
		case s.State.Terminated != nil, s.LastState.Terminated != nil:
			return engine.PhaseRestarting
		}
	}
	return engine.PhaseCreated
}

// again reports whether the node restarts a container that has exited with the given code.
func again(pod kube.Pod, code int) bool {
	return pod.DeletionTimestamp == nil && (pod.Spec.RestartPolicy == kube.RestartPolicyAlways || pod.Spec.RestartPolicy == kube.RestartPolicyOnFailure && code != 0)
}

// killed is the exit code of a process that was ended by SIGKILL, and of one whose exit code is unknown.
const killed = 137

// endOf returns how a container's last run ended.
func endOf(pod kube.Pod) ended {
	for _, s := range pod.Status.ContainerStatuses {
		switch end := cmp.Or(s.State.Terminated, s.LastState.Terminated); {
		case s.State.Running != nil:
			return ended{killed, s.State.Running.StartedAt, time.Now(), s.ImageID}
		case end != nil:
			return ended{end.ExitCode, end.StartedAt, end.FinishedAt, s.ImageID}
		}
	}
	if pod.Status.Phase == kube.PodFailed { // its node is lost
		return ended{Code: killed, Started: pod.Status.StartTime, Finished: pod.Status.StartTime}
	}
	return decode[ended](pod.ObjectMeta, noteEnded)
}

func containerOf(namespace string, pod kube.Pod) engine.Container {
	labels := engineLabels(pod.ObjectMeta)
	number, _ := strconv.Atoi(labels[engine.LabelNumber])
	c := engine.Container{ID: objectID{namespace, pod.Name, pod.Annotations[noteID]}.String(), Name: pod.Annotations[noteName], Project: labels[engine.LabelProject],
		Service: labels[engine.LabelService], Number: number, ConfigHash: labels[engine.LabelConfigHash], Phase: phaseOf(pod),
		Created: cmp.Or(decode[time.Time](pod.ObjectMeta, noteCreated), pod.CreationTimestamp),
		Labels:  labels, Addresses: map[string]netip.Addr{}, Machine: pod.Spec.NodeName, RuntimeID: runOf(pod)}
	if host := pod.Annotations[noteHost]; host != "" {
		c.NetworkOf = objectID{namespace, pod.Name, host}.String()
	}
	if c.Running() {
		c.Ports = decode[[]engine.Port](pod.ObjectMeta, notePorts)
	}
	if c.Phase == engine.PhaseExited {
		end := endOf(pod)
		c.ExitCode, c.ImageID = end.Code, end.Image
	}
	if len(pod.Spec.Containers) > 0 {
		c.Image = cmp.Or(pod.Annotations[noteImage], pod.Spec.Containers[0].Image)
		c.ImageID = cmp.Or(c.ImageID, c.Image)
		c.Health = healthOf(pod, c.Phase)
	}
	for _, s := range pod.Status.ContainerStatuses {
		c.ImageID = cmp.Or(s.ImageID, c.ImageID)
	}
	if address, err := netip.ParseAddr(pod.Status.PodIP); err == nil && c.Running() {
		for _, network := range decode[[]string](pod.ObjectMeta, noteNetworks) {
			c.Addresses[network] = address
		}
	}
	return c
}

func healthOf(pod kube.Pod, phase engine.Phase) engine.Health {
	if pod.Spec.Containers[0].ReadinessProbe == nil || phase != engine.PhaseRunning {
		return ""
	}
	for _, s := range pod.Status.ContainerStatuses {
		if s.Ready {
			return engine.HealthHealthy
		}
	}
	return engine.HealthStarting // a node does not distinguish a container that was healthy before from one that never was
}

// State returns all objects that ddsctl created for a project.
func (c *Client) State(ctx context.Context, project string) (engine.State, error) {
	return c.state(ctx, c.namespaceOf(project))
}

func (c *Client) state(ctx context.Context, namespace string) (engine.State, error) {
	state := engine.State{Namespace: namespace}
	var services struct {
		Items []kube.Service `json:"items"`
	}
	group, asking := errgroup.WithContext(ctx)
	group.Go(func() error {
		list, err := c.pods(asking, namespace, managed(""))
		for _, pod := range list.Items {
			for _, view := range members(pod) {
				state.Containers = append(state.Containers, containerOf(namespace, view))
			}
		}
		return err
	})
	group.Go(func() error {
		var list struct {
			Items []kube.NetworkPolicy `json:"items"`
		}
		err := c.call(asking, http.MethodGet, policies(namespace), managed(","+labelNetwork+"="+yes), nil, &list)
		for _, p := range list.Items {
			state.Networks = append(state.Networks, networkOf(namespace, p))
		}
		return err
	})
	group.Go(func() error {
		var list struct {
			Items []kube.PersistentVolumeClaim `json:"items"`
		}
		err := c.call(asking, http.MethodGet, core(namespace, "persistentvolumeclaims"), managed(""), nil, &list)
		for _, claim := range list.Items {
			if claim.DeletionTimestamp == nil {
				state.Volumes = append(state.Volumes, volumeOf(claim))
			}
		}
		return err
	})
	group.Go(func() error {
		return c.call(asking, http.MethodGet, core(namespace, "services"), managed(","+labelPod), nil, &services)
	})
	if err := group.Wait(); err != nil {
		return engine.State{}, fmt.Errorf("read the objects in namespace %s: %w", namespace, err)
	}
	for i := range state.Containers {
		c.ports(ctx, &state.Containers[i], services.Items)
	}
	engine.Sort(state.Containers)
	slices.SortFunc(state.Networks, func(a, b engine.Network) int { return strings.Compare(a.Name, b.Name) })
	slices.SortFunc(state.Volumes, func(a, b engine.Volume) int { return strings.Compare(a.Name, b.Name) })
	return state, nil
}

// ports adds the ports at which a running container can be reached from outside.
func (c *Client) ports(ctx context.Context, container *engine.Container, services []kube.Service) {
	if !container.Running() {
		return
	}
	for _, s := range services {
		if s.Labels[labelPod] != short(container.Name) {
			continue
		}
		for _, p := range s.Spec.Ports {
			container.Ports = append(container.Ports, engine.Port{HostIP: c.nodeAddress(ctx), Host: uint16(p.NodePort), Container: uint16(p.Port), Protocol: strings.ToLower(string(p.Protocol))})
		}
	}
}

// Projects returns the objects of the owner's projects and of those without an owner, by project.
func (c *Client) Projects(ctx context.Context) (map[string]engine.State, error) {
	all, err := c.all(ctx)
	maps.DeleteFunc(all, func(_ string, s engine.State) bool { return !s.Ours() })
	return all, err
}

// all is like Projects, but also returns the projects that are not labs.
func (c *Client) all(ctx context.Context) (map[string]engine.State, error) {
	namespaces, err := c.namespaces(ctx)
	if err != nil {
		return nil, err
	}
	var mu sync.Mutex
	all := map[string]engine.State{}
	group, asking := errgroup.WithContext(ctx)
	group.SetLimit(8)
	for project, namespace := range namespaces {
		group.Go(func() error {
			state, err := c.state(asking, namespace)
			mu.Lock()
			defer mu.Unlock()
			if err == nil && !state.Empty() {
				all[project] = state
			}
			return err
		})
	}
	return all, group.Wait()
}

// Others returns nothing, because Compose projects that ddsctl did not start only exist in container engines.
func (c *Client) Others(context.Context) (map[string]engine.State, error) { return nil, nil }

// Made returns an error for the same reason.
func (c *Client) Made(context.Context, string) (types.ServiceConfig, error) {
	return types.ServiceConfig{}, hint.Wrap(fmt.Errorf("read the specification of a container: a cluster does not store it in Compose's format"), "attach to a project on a container engine")
}

// Claims returns the objects that use the given names. Names are specific to a namespace, so only objects created by
// ddsctl can use them.
func (c *Client) Claims(ctx context.Context, names engine.Names) ([]engine.Claim, error) {
	projects, err := c.all(ctx)
	if err != nil {
		return nil, err
	}
	var claims []engine.Claim
	add := func(among []string, kind, name, id string, labels map[string]string) {
		if slices.Contains(among, name) {
			claims = append(claims, engine.Claim{Kind: kind, Name: name, ID: id, Labels: labels})
		}
	}
	for _, state := range projects {
		for _, x := range state.Containers {
			add(names.Containers, engine.KindContainer, x.Name, x.ID, x.Labels)
		}
		for _, x := range state.Networks {
			add(names.Networks, engine.KindNetwork, x.Name, x.ID, x.Labels)
		}
		for _, x := range state.Volumes {
			add(names.Volumes, engine.KindVolume, x.Name, x.Name, x.Labels)
		}
	}
	return claims, nil
}

// InspectContainer returns a container.
func (c *Client) InspectContainer(ctx context.Context, id string) (engine.Container, error) {
	pod, at, err := c.pod(ctx, id)
	if err != nil {
		return engine.Container{}, fmt.Errorf("inspect container: %w", err)
	}
	container := containerOf(at.namespace, pod)
	for _, path := range decode[[]string](pod.ObjectMeta, noteMade) {
		if strings.Contains(path, "/services/") {
			var service kube.Service
			if err := c.call(ctx, http.MethodGet, path, url.Values{}, nil, &service); err != nil && !errors.Is(err, engine.ErrNotFound) {
				return container, fmt.Errorf("inspect container %s: %w", at.name, err)
			}
			c.ports(ctx, &container, []kube.Service{service})
		}
	}
	return container, nil
}

// Detail returns a container's limits, and its mounts with their capacities.
func (c *Client) Detail(ctx context.Context, id string) (engine.Detail, error) {
	pod, at, err := c.pod(ctx, id)
	if err != nil {
		return engine.Detail{}, fmt.Errorf("inspect container: %w", err)
	}
	d := engine.Detail{Container: containerOf(at.namespace, pod), Started: lifeOf(pod).Started}
	if len(pod.Spec.Containers) == 0 {
		return d, nil
	}
	d.OOMKilled = slices.ContainsFunc(pod.Status.ContainerStatuses, func(s kube.ContainerStatus) bool {
		end := cmp.Or(s.State.Terminated, s.LastState.Terminated)
		return s.State.Running == nil && end != nil && end.Reason == "OOMKilled"
	})
	container := pod.Spec.Containers[0]
	if cpu := container.Resources.Limits[kube.ResourceCPU]; cpu.Value() < boundlessCPU {
		d.NanoCPUs = cpu.Nano()
	}
	if bytes := container.Resources.Limits[kube.ResourceMemory].Value(); bytes < boundlessMemory {
		d.MemoryBytes = bytes
	}
	for _, m := range container.VolumeMounts {
		i := slices.IndexFunc(pod.Spec.Volumes, func(v kube.Volume) bool { return v.Name == m.Name })
		if i < 0 || m.SubPath != "" {
			continue
		}
		mount := engine.BoundedMount{Kind: engine.MountVolume, Target: m.MountPath, ReadOnly: m.ReadOnly}
		switch v := pod.Spec.Volumes[i]; {
		case v.EmptyDir != nil && v.EmptyDir.Medium == kube.StorageMediumMemory:
			mount.Kind = engine.MountTmpfs
			if v.EmptyDir.SizeLimit != nil {
				mount.Bound = v.EmptyDir.SizeLimit.Value()
			}
		case v.PersistentVolumeClaim != nil:
			mount.Source = v.PersistentVolumeClaim.ClaimName
		}
		d.Mounts = append(d.Mounts, mount)
	}
	return d, nil
}

// Life describes a container's current or last run.
func (c *Client) Life(ctx context.Context, id string) (engine.Life, error) {
	pod, _, err := c.pod(ctx, id)
	if err != nil {
		return engine.Life{}, fmt.Errorf("inspect container: %w", err)
	}
	return lifeOf(pod), nil
}

func lifeOf(pod kube.Pod) engine.Life {
	var life engine.Life
	for _, s := range pod.Status.ContainerStatuses {
		life.Restarts = s.RestartCount
		if s.State.Running != nil {
			life.Started = s.State.Running.StartedAt
		}
	}
	if phase := phaseOf(pod); phase != engine.PhaseRunning && phase != engine.PhasePaused {
		end := endOf(pod)
		life.Started, life.Finished = end.Started, end.Finished
	} else if len(pod.Spec.Containers) > 0 {
		life.Health = string(healthOf(pod, phase))
	}
	return life
}

// Usage returns an error. A metrics server reports averages over the last half minute, which do not match ddsctl's
// figures.
func (c *Client) Usage(context.Context, string) (engine.Usage, error) {
	return engine.Usage{}, errors.New("read the resource usage of a container: in a cluster, only the wire can; use `kubectl top pods` if there is a metrics server")
}
