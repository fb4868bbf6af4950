package kubernetes

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/kube"
)

// stoppedImage is the image of a container that must not run. Kubernetes has no request to stop one container of a Pod,
// but it ends a container whose image changes. Capital letters make the name invalid, so the node pulls nothing.
const stoppedImage = "STOPPED-BY-DDSCTL"

// lasting reports whether a Pod stays, with its address, while its containers are stopped and started.
func lasting(pod kube.Pod) bool { return pod.Annotations[noteImage] != "" }

// halted reports whether the container of a lasting Pod must not run.
func halted(view kube.Pod) bool {
	return lasting(view) && view.Spec.Containers[0].Image == stoppedImage
}

// makeLasting turns a new Pod into a lasting one whose container has not been started.
func makeLasting(pod *kube.Pod) {
	container := &pod.Spec.Containers[0]
	pod.Annotations[noteImage], container.Image = container.Image, stoppedImage
	pod.Spec.RestartPolicy = kube.RestartPolicyAlways
	// A tmpfs must be empty at each start, but the Pod's volume stays. So each start gets a new folder in it.
	// The files in the old folders still count towards the volume's size limit.
	const variable = "DDSCTL_START"
	field := kube.ObjectFieldSelector{FieldPath: "metadata.annotations['" + noteStart + "']"}
	container.Env = append(container.Env, kube.EnvVar{Name: variable, ValueFrom: &kube.EnvVarSource{FieldRef: field}})
	for i, mount := range container.VolumeMounts {
		if slices.ContainsFunc(pod.Spec.Volumes, func(v kube.Volume) bool {
			return v.Name == mount.Name && v.EmptyDir != nil && v.EmptyDir.Medium == kube.StorageMediumMemory
		}) {
			container.VolumeMounts[i].SubPathExpr = "$(" + variable + ")"
		}
	}
}

// containerPatch returns a strategic patch for one field of a container.
func containerPatch(view kube.Pod, field string, value any) map[string]any {
	return map[string]any{"spec": map[string]any{"containers": []map[string]any{{"name": view.Spec.Containers[0].Name, field: value}}}}
}

func (c *Client) setImage(ctx context.Context, at objectID, view kube.Pod, image string) error {
	change := containerPatch(view, "image", image)
	change["metadata"] = kube.ObjectMeta{Annotations: map[string]string{noteStart: newKey()}}
	return c.patch(ctx, strategicPatch, core(at.namespace, "pods", at.name), change, nil)
}

// release lets the container of a lasting Pod run.
func (c *Client) release(ctx context.Context, at objectID, view kube.Pod) error {
	if restarts := lifeOf(view).Restarts; restarts > 0 {
		// A node waits longer before each restart, unless the container's resources have changed. If the cluster cannot
		// change them, the start is only later.
		const steps, step = 20, 0.001
		requests := kube.ResourceList{kube.ResourceCPU: kube.Processors(defaultCPURequest + float64(restarts%steps)*step)}
		_ = c.patch(ctx, strategicPatch, core(at.namespace, "pods", at.name, "resize"), containerPatch(view, "resources", map[string]any{"requests": requests}), nil)
	}
	return c.setImage(ctx, at, view, view.Annotations[noteImage])
}

// halt ends the container of a lasting Pod, and kills it after grace. Without a wire, the Pod's grace period applies.
func (c *Client) halt(ctx context.Context, at objectID, view kube.Pod, grace time.Duration) error {
	if grace == 0 { // frozen, it cannot react to the node's SIGTERM
		if err := c.signal(ctx, at, view, "STOP"); err != nil && !errors.Is(err, errNoWire) && !errors.Is(err, engine.ErrConflict) {
			return err
		}
	}
	if err := c.setImage(ctx, at, view, stoppedImage); err != nil {
		return err
	}
	limited, cancel := context.WithTimeout(ctx, grace)
	defer cancel()
	if c.ended(limited, at) == nil {
		return nil
	}
	_ = c.signal(ctx, at, view, "KILL") // otherwise the node does it
	return c.ended(ctx, at)
}

// ended waits until the node reports that a container has no processes.
func (c *Client) ended(ctx context.Context, at objectID) error {
	pod, _, err := c.pod(ctx, at.String())
	if err != nil || runOf(pod) == "" {
		return ignoreAbsent(err)
	}
	for change, err := range c.followMember(ctx, at, pod.ResourceVersion) {
		if err != nil || change.Type == deleted || runOf(change.Object) == "" {
			return err
		}
	}
	return ctx.Err()
}
