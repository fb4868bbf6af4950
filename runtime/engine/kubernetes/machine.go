package kubernetes

import (
	"context"
	"errors"
	"slices"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/kube"
)

// Machines returns the sorted names of the cluster's Linux nodes that accept the Pods of labs. It returns none if the
// user is not allowed to list nodes.
func (c *Client) Machines(ctx context.Context) ([]string, error) {
	list, err := c.nodes(ctx)
	if errors.Is(err, engine.ErrPermission) {
		return nil, nil
	}
	var names []string
	for _, n := range list.Items {
		// Nodes that are not ready or were cordoned have such a taint too.
		closed := slices.ContainsFunc(n.Spec.Taints, func(t taint) bool { return t.Effect != "PreferNoSchedule" })
		if !closed && n.Status.NodeInfo.OS == "linux" {
			names = append(names, n.Name)
		}
	}
	slices.Sort(names)
	return names, err
}

type taint struct {
	Effect string `json:"effect"`
}

// isWire reports whether a container is the wire of one machine. Only that may use the machine's namespaces.
func isWire(spec engine.ContainerSpec) bool {
	return spec.Labels[engine.LabelHelper] == engine.HelperWire && spec.Labels[engine.LabelMachine] != ""
}

// makeWire puts a Pod on a machine, and lets it see that machine's network, processes and control groups.
func makeWire(pod *kube.Pod, machine string) {
	const cgroups = "/sys/fs/cgroup"
	pod.Labels[labelWire] = yes
	pod.Spec.HostNetwork, pod.Spec.HostPID, pod.Spec.Affinity = true, true, kube.OnNode(machine)
	pod.Spec.Volumes = append(pod.Spec.Volumes, kube.Volume{Name: "cgroups", VolumeSource: kube.VolumeSource{HostPath: &kube.HostPathVolumeSource{Path: cgroups}}})
	container := &pod.Spec.Containers[0]
	container.VolumeMounts = append(container.VolumeMounts, kube.VolumeMount{Name: "cgroups", MountPath: cgroups, ReadOnly: true, RecursiveReadOnly: "IfPossible"})
}
