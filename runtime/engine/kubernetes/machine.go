package kubernetes

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/kube"
)

// Node is a Linux node of the cluster that accepts the Pods of labs.
type Node struct {
	Name    string
	Arch    string // as Go names it
	Runtime string // docker, containerd or cri-o
	// Images contains the names of the node's largest images. The list can be a minute old.
	Images []string
	// Complete reports whether Images includes all images that are as large as those of ddsctl.
	Complete bool
}

// tinyImage is a size below that of all of ddsctl's images, and above that of the pause image, which every node has.
const tinyImage = 4 << 20

// Nodes returns the nodes that accept the Pods of labs, sorted by name. It returns none if the user is not allowed to
// list nodes.
func (c *Client) Nodes(ctx context.Context) ([]Node, error) {
	list, err := c.nodes(ctx)
	if errors.Is(err, engine.ErrPermission) {
		return nil, nil
	}
	var found []Node
	for _, n := range list.Items {
		// Nodes that are not ready or were cordoned have such a taint too.
		closed := slices.ContainsFunc(n.Spec.Taints, func(t taint) bool { return t.Effect != "PreferNoSchedule" })
		if closed || n.Status.NodeInfo.OS != "linux" {
			continue
		}
		node := Node{Name: n.Name, Arch: n.Status.NodeInfo.Architecture}
		node.Runtime, _, _ = strings.Cut(n.Status.NodeInfo.Runtime, "://")
		for _, image := range n.Status.Images { // a kubelet sorts them by size, and cuts the list at a limit of its own
			node.Images = append(node.Images, image.Names...)
			node.Complete = image.Size > 0 && image.Size < tinyImage
		}
		found = append(found, node)
	}
	slices.SortFunc(found, func(a, b Node) int { return strings.Compare(a.Name, b.Name) })
	return found, err
}

// Machines returns the names of the Nodes.
func (c *Client) Machines(ctx context.Context) ([]string, error) {
	found, err := c.Nodes(ctx)
	var names []string
	for _, n := range found {
		names = append(names, n.Name)
	}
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
	pod.Spec.Volumes = append(pod.Spec.Volumes,
		kube.Volume{Name: "cgroups", HostPath: &kube.HostPathVolumeSource{Path: cgroups}})
	container := &pod.Spec.Containers[0]
	container.VolumeMounts = append(container.VolumeMounts, kube.VolumeMount{Name: "cgroups", MountPath: cgroups, ReadOnly: true, RecursiveReadOnly: "IfPossible"})
}
