package kubernetes

import (
	"context"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/kube"
)

// members returns a view of a Pod for each of its containers: a copy with only that container, its status and its
// annotations. Most of this package works with such views, and need not know that Pods can be shared.
func members(pod kube.Pod) []kube.Pod {
	var views []kube.Pod
	for i, container := range pod.Spec.Containers {
		view := pod
		if i > 0 {
			own := decode[map[string]string](pod.ObjectMeta, noteMember+container.Name)
			if own == nil {
				continue // it was removed, or the cluster added it
			}
			view.Annotations = maps.Clone(pod.Annotations)
			view.Annotations[noteHost] = pod.Annotations[noteID]
			delete(view.Annotations, noteNetworks)
			maps.Copy(view.Annotations, own)
		}
		view.Spec.Containers = []kube.Container{container}
		view.Status.ContainerStatuses = slices.DeleteFunc(slices.Clone(pod.Status.ContainerStatuses), func(s kube.ContainerStatus) bool { return s.Name != container.Name })
		views = append(views, view)
	}
	return views
}

// member returns the view of the container with the given key.
func member(pod kube.Pod, key string) (kube.Pod, bool) {
	for _, view := range members(pod) {
		if view.Annotations[noteID] == key {
			return view, true
		}
	}
	return kube.Pod{}, false
}

// hostsOf returns the containers whose namespaces a container shares, one for each Pod.
func hostsOf(spec engine.ContainerSpec) []objectID {
	var hosts []objectID
	for _, mode := range []string{spec.NetworkMode, spec.PidMode, spec.Service.Ipc} {
		if at, err := parseID(strings.TrimPrefix(mode, "container:")); err == nil {
			hosts = append(hosts, at)
		}
	}
	return slices.CompactFunc(hosts, func(a, b objectID) bool { return a.name == b.name })
}

// join adds the container of a translated Pod to the Pod of another container, which has not been started yet.
func (c *Client) join(ctx context.Context, host objectID, guest kube.Pod) error {
	c.joining.Lock()
	defer c.joining.Unlock()
	var pod kube.Pod
	if err := c.call(ctx, http.MethodGet, core(host.namespace, "pods", host.name), nil, nil, &pod); err != nil {
		return err
	}
	if !held(pod) || !lasting(pod) {
		return hint.Wrap(fmt.Errorf("the Pod %s cannot take more containers", host.name), "recreate them together: ddsctl lab up --force-recreate")
	}
	return c.replace(ctx, host, merged(pod, guest), nil, false)
}

// merged returns a Pod with the container of another one added.
func merged(pod, guest kube.Pod) kube.Pod {
	container := guest.Spec.Containers[0]
	if slices.ContainsFunc(pod.Spec.Containers, func(c kube.Container) bool { return c.Name == container.Name }) {
		container.Name = guest.Name // another replica of the same service
	}
	names := map[string]string{}
	for _, volume := range guest.Spec.Volumes {
		// A kubelet never finishes mounting a claim that a Pod lists twice.
		i := slices.IndexFunc(pod.Spec.Volumes, func(v kube.Volume) bool {
			return v.PersistentVolumeClaim != nil && volume.PersistentVolumeClaim != nil && *v.PersistentVolumeClaim == *volume.PersistentVolumeClaim
		})
		if i < 0 {
			i = len(pod.Spec.Volumes)
			pod.Spec.Volumes = append(pod.Spec.Volumes, kube.Volume{Name: short(container.Name + "-" + volume.Name), VolumeSource: volume.VolumeSource})
		}
		names[volume.Name] = pod.Spec.Volumes[i].Name
	}
	for i, mount := range container.VolumeMounts {
		container.VolumeMounts[i].Name = names[mount.Name]
	}
	pod.Spec.Containers = append(pod.Spec.Containers, container)
	pod.Spec.HostAliases = append(pod.Spec.HostAliases, guest.Spec.HostAliases...)
	if guest.Spec.ShareProcessNamespace != nil {
		pod.Spec.ShareProcessNamespace = guest.Spec.ShareProcessNamespace
	}
	for label, value := range guest.Labels {
		if pod.Labels[label] == "" { // its names and networks
			pod.Labels[label] = value
		}
	}
	delete(guest.Annotations, noteNetworks) // the address belongs to the first container
	pod.Annotations[noteMember+container.Name] = encode(guest.Annotations)
	return pod
}

// leave ends a container in another one's Pod and forgets it. Its specification stays until the Pod is deleted.
func (c *Client) leave(ctx context.Context, at objectID, view kube.Pod) error {
	if err := c.halt(ctx, at, view, 0); err != nil {
		return err
	}
	return c.annotate(ctx, at, view, noteMember+view.Spec.Containers[0].Name, nil)
}

// annotate sets an annotation of a Pod. nil removes it.
func (c *Client) annotate(ctx context.Context, at objectID, pod kube.Pod, note string, value any) error {
	change := map[string]any{"metadata": map[string]any{"uid": pod.UID, "annotations": map[string]any{note: value}}}
	return c.patch(ctx, mergePatch, core(at.namespace, "pods", at.name), change, nil)
}
