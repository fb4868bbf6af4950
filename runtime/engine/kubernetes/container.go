package kubernetes

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/kube"
)

// podList is a list of Pods with the server's version of it.
type podList struct {
	Metadata struct {
		ResourceVersion string `json:"resourceVersion"`
	} `json:"metadata"`
	Items []kube.Pod `json:"items"`
}

func (c *Client) pods(ctx context.Context, namespace string, query url.Values) (list podList, err error) {
	return list, c.call(ctx, http.MethodGet, core(namespace, "pods"), query, nil, &list)
}

// pod returns a container's view of its Pod. It returns an error if another Pod has its name now.
func (c *Client) pod(ctx context.Context, id string) (kube.Pod, objectID, error) {
	at, err := parseID(id)
	if err != nil {
		return kube.Pod{}, at, err
	}
	var pod kube.Pod
	if err := c.call(ctx, http.MethodGet, core(at.namespace, "pods", at.name), nil, nil, &pod); err != nil {
		return pod, at, err
	}
	pod, ok := member(pod, at.key)
	if !ok {
		return pod, at, fmt.Errorf("container %s was replaced by another: %w", at.name, engine.ErrNotFound)
	}
	return pod, at, nil
}

// CreateContainer creates a container's Pod, held by its gate, together with the objects that it needs. If one of them
// cannot be created, the others are removed again.
func (c *Client) CreateContainer(ctx context.Context, spec engine.ContainerSpec) (string, error) {
	if err := refuse(spec); err != nil {
		return "", fmt.Errorf("container %s: %w", spec.Name, err)
	}
	namespace, err := c.namespace(ctx, spec.Project)
	if err != nil {
		return "", err
	}
	for _, n := range spec.Networks {
		if err := c.call(ctx, http.MethodGet, policies(namespace, short(n.Network)), nil, nil, nil); err != nil {
			return "", fmt.Errorf("create container %s: network %s: %w", spec.Name, n.Network, err)
		}
	}
	parts := translate(namespace, c.registry, newKey(), spec)
	at, err := c.place(ctx, namespace, spec, parts.pod)
	if err != nil {
		return "", fmt.Errorf("create container %s: %w", spec.Name, err)
	}
	id := at.String()
	for _, p := range slices.Concat(parts.names, parts.rest) {
		if err := c.apply(ctx, p.path, p.object); err != nil {
			cleanup, cancel := context.WithTimeout(context.WithoutCancel(ctx), stopTimeout)
			defer cancel()
			return "", errors.Join(fmt.Errorf("create container %s: %s: %w", spec.Name, p.path, err), c.RemoveContainer(cleanup, id))
		}
	}
	return id, nil
}

// place creates a container's Pod, or adds the container to the Pod whose namespaces it shares.
func (c *Client) place(ctx context.Context, namespace string, spec engine.ContainerSpec, pod kube.Pod) (objectID, error) {
	at := objectID{namespace, pod.Name, pod.Annotations[noteID]}
	ports, err := forwarded(ctx, spec.Service)
	if err != nil {
		return at, err
	}
	pod.Annotations[notePorts], pod.Annotations[noteCreated] = encode(ports), encode(time.Now())
	if hosts := hostsOf(spec); len(hosts) > 0 {
		at.name = hosts[0].name
		return at, c.join(ctx, hosts[0], pod)
	}
	// A new namespace accepts Pods only after a controller has created its service account.
	for deadline := time.Now().Add(stopTimeout); ; {
		err := c.call(ctx, http.MethodPost, core(namespace, "pods"), nil, pod, nil)
		if err == nil || !strings.Contains(err.Error(), `serviceaccount "default" not found`) || time.Now().After(deadline) {
			return at, err
		}
		select {
		case <-ctx.Done():
			return at, ctx.Err()
		case <-time.After(gonePause):
		}
	}
}

// Timeouts: for a container to start, which may include pulling its image, and for one to end after its grace period.
const (
	startTimeout = 10 * time.Minute
	stopTimeout  = 30 * time.Second
)

// StartContainer opens a container's gate and waits until it is running. A container that has ended starts from
// scratch; only its volumes are kept.
func (c *Client) StartContainer(ctx context.Context, id string) error {
	pod, at, err := c.pod(ctx, id)
	if err != nil {
		return fmt.Errorf("start container: %w", err)
	}
	if halted(pod) {
		err = c.release(ctx, at, pod)
	}
	switch phase := phaseOf(pod); {
	case err != nil:
	case phase == engine.PhaseRunning, phase == engine.PhasePaused, phase == engine.PhaseRestarting:
		return nil
	case held(pod):
		open := []map[string]any{{"op": "test", "path": "/metadata/uid", "value": pod.UID}, {"op": "remove", "path": "/spec/schedulingGates"}}
		err = c.patch(ctx, jsonPatch, core(at.namespace, "pods", at.name), open, nil)
	case lasting(pod) && pod.Status.Phase == kube.PodFailed:
		err = fmt.Errorf("its Pod has ended: %s: %w", pod.Status.Message, engine.ErrLost)
	case phase == engine.PhaseExited && !lasting(pod):
		err = c.replace(ctx, at, pod, nil, true)
	}
	if err != nil {
		return fmt.Errorf("start container %s: %w", at.name, err)
	}
	return c.running(ctx, at, pod)
}

// running waits until a container is running, has run, or cannot start. before is its state before it was started.
func (c *Client) running(ctx context.Context, at objectID, before kube.Pod) error {
	waiting, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	last := "it has not been scheduled to a node yet"
	for change, err := range c.followMember(waiting, at, "") {
		if err != nil {
			if waiting.Err() != nil && ctx.Err() == nil {
				return hint.Wrap(fmt.Errorf("start container %s: it is not running after %v: %s", at.name, startTimeout, last), "for details, run: kubectl -n %s describe pod %s", at.namespace, at.name)
			}
			return fmt.Errorf("start container %s: %w", at.name, err)
		}
		if change.Type == deleted {
			return fmt.Errorf("start container %s: it was removed by another process: %w", at.name, engine.ErrNotFound)
		}
		switch phaseOf(change.Object) {
		case engine.PhaseRunning:
			return nil
		case engine.PhaseExited, engine.PhaseRestarting:
			earlier := change.Object.UID == before.UID && endOf(change.Object).Started.Equal(endOf(before).Started) && phaseOf(before) == engine.PhaseExited && !held(before)
			if !held(change.Object) && !earlier {
				return nil
			}
		}
		reason, said := hindrance(change.Object)
		last = cmp.Or(said, last)
		if next, final := finals[reason]; final && !strings.Contains(said, stoppedImage) {
			return hint.Wrap(fmt.Errorf("start container %s: %s: %s", at.name, reason, said), "%s", next)
		}
	}
	return ctx.Err()
}

// finals contains the reasons that waiting does not resolve, each with a hint.
var finals = map[string]string{
	"ImagePullBackOff":           pullFailed,
	"ErrImageNeverPull":          notLoaded,
	"InvalidImageName":           "fix the name of the image in compose.yaml",
	"CreateContainerConfigError": "the service needs something that the image or the cluster does not allow, for example to run as root: check `user` in compose.yaml",
	"CreateContainerError":       "check the service's command and mounts in compose.yaml",
	"RunContainerError":          "check the service's command in compose.yaml",
}

// Hints for an image that a machine does not have.
const (
	pullFailed = "the machines must be able to pull the image: check its name and its registry. " +
		"`ddsctl image load LAB` pushes ddsctl's own images to the registry in DDSCTL_REGISTRY"
	notLoaded = "this image is never pulled, so load it into the cluster. `ddsctl image load LAB` copies ddsctl's " +
		"own images to the machines, or to the registry in DDSCTL_REGISTRY; see docs/kubernetes.md"
)

// hindrance returns the reason why a Pod is not running yet.
func hindrance(pod kube.Pod) (reason, said string) {
	for _, s := range pod.Status.ContainerStatuses {
		if w := s.State.Waiting; w != nil {
			return w.Reason, cmp.Or(w.Message, w.Reason)
		}
	}
	for _, condition := range pod.Status.Conditions {
		if condition.Type == kube.PodScheduled && condition.Status == kube.ConditionFalse {
			return condition.Reason, condition.Message
		}
	}
	return "", ""
}

// StopContainer asks a container to end and kills it after grace (nil means its own grace period). It returns nil if
// the container is not running.
func (c *Client) StopContainer(ctx context.Context, id string, grace *time.Duration) error {
	return c.end(ctx, id, grace, "stop")
}

func (c *Client) end(ctx context.Context, id string, grace *time.Duration, what string) error {
	pod, at, err := c.pod(ctx, id)
	switch {
	case err != nil, phaseOf(pod) == engine.PhaseExited, held(pod):
	case lasting(pod):
		err = c.halt(ctx, at, pod, *cmp.Or(grace, new(time.Duration(graceOf(pod))*time.Second)))
	default:
		err = c.replace(ctx, at, pod, grace, false)
	}
	if err != nil {
		return fmt.Errorf("%s container %s: %w", what, at.name, err)
	}
	return nil
}

// RestartContainer stops a container and starts it again.
func (c *Client) RestartContainer(ctx context.Context, id string, grace *time.Duration) error {
	if err := c.end(ctx, id, grace, "restart"); err != nil {
		return err
	}
	return c.StartContainer(ctx, id)
}

// replace deletes a Pod and creates it again. The new one either starts immediately or is held by its gate and records
// how the old one ended. Once started, the replacement continues even if ctx is done, so that no container is lost.
func (c *Client) replace(ctx context.Context, at objectID, pod kube.Pod, grace *time.Duration, start bool) error {
	if err := c.annotate(ctx, at, pod, noteHeld, yes); err != nil {
		return err
	}
	given := graceOf(pod)
	if grace != nil {
		given = seconds(*grace)
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Duration(given)*time.Second+stopTimeout)
	defer cancel()
	last, err := c.delete(ctx, at, pod, given)
	if err != nil {
		return err
	}
	next := kube.Pod{APIVersion: "v1", Kind: "Pod", Spec: pod.Spec,
		Name: pod.Name, Labels: pod.Labels, Annotations: pod.Annotations}
	delete(next.Annotations, noteHeld)
	if !held(pod) {
		next.Annotations[noteEnded] = encode(endOf(last))
	}
	next.Spec.SchedulingGates, next.Spec.NodeName = nil, ""
	if !start {
		next.Spec.SchedulingGates = []kube.PodSchedulingGate{{Name: gate}}
	}
	return c.call(ctx, http.MethodPost, core(at.namespace, "pods"), nil, next, nil)
}

// defaultGrace is a Pod's default grace period in seconds.
const defaultGrace = 30

const noGrace time.Duration = 0

func graceOf(pod kube.Pod) int64 {
	if s := pod.Spec.TerminationGracePeriodSeconds; s != nil {
		return *s
	}
	return defaultGrace
}

// delete deletes a Pod, waits until it is gone, and returns its last state.
func (c *Client) delete(ctx context.Context, at objectID, pod kube.Pod, grace int64) (kube.Pod, error) {
	if err := c.call(ctx, http.MethodDelete, core(at.namespace, "pods", at.name), nil, deletion(pod.UID, &grace), nil); err != nil {
		return pod, ignoreAbsent(err)
	}
	last := pod
	for change, err := range c.follow(ctx, at.namespace, at.name, pod.ResourceVersion) {
		switch {
		case err != nil:
			return last, err
		case change.Object.UID != pod.UID:
			return last, nil
		}
		last = change.Object
		if change.Type == deleted {
			return last, nil
		}
	}
	return last, ctx.Err()
}

// RemoveContainer kills a container and removes it together with the objects that were created for it. It returns nil
// if the container does not exist.
func (c *Client) RemoveContainer(ctx context.Context, id string) error {
	pod, at, err := c.pod(ctx, id)
	if errors.Is(err, engine.ErrNotFound) {
		return nil
	}
	switch {
	case err != nil:
	case pod.Annotations[noteHost] != "":
		err = ignoreAbsent(c.leave(ctx, at, pod))
	default:
		_, err = c.delete(ctx, at, pod, 1)
	}
	for _, path := range decode[[]string](pod.ObjectMeta, noteMade) {
		if err == nil {
			err = ignoreAbsent(c.call(ctx, http.MethodDelete, path, nil, nil, nil))
		}
	}
	if err == nil {
		err = c.sweep(ctx, at.namespace)
	}
	if err != nil {
		return fmt.Errorf("remove container %s: %w", at.name, err)
	}
	return nil
}

// WaitContainer waits until a container is not running and returns its exit code.
func (c *Client) WaitContainer(ctx context.Context, id string) (int, error) {
	pod, at, err := c.pod(ctx, id)
	if err != nil {
		return 0, fmt.Errorf("wait for container: %w", err)
	}
	if phase := phaseOf(pod); over(pod) || phase == engine.PhaseCreated {
		return endOf(pod).Code, nil
	}
	for change, err := range c.followMember(ctx, at, pod.ResourceVersion) {
		if err != nil {
			return 0, fmt.Errorf("wait for container %s: %w", at.name, err)
		}
		if change.Type == deleted || over(change.Object) {
			return endOf(change.Object).Code, nil
		}
	}
	return 0, ctx.Err()
}

// over reports whether a container has ended. A lasting Pod restarts it although its service does not ask for that.
func over(view kube.Pod) bool {
	phase := phaseOf(view)
	return phase == engine.PhaseExited || phase == engine.PhaseRestarting && lasting(view)
}

// UpdateContainer changes the limits of a running container. A cluster limits the number of processes per node, not per
// container. It also cannot remove an existing limit, so the limit is set to a value that is never reached.
func (c *Client) UpdateContainer(ctx context.Context, id string, r engine.Resources) error {
	if r.PidsLimit != nil {
		return hint.Wrap(fmt.Errorf("limit the processes of a container: in a cluster, each node has one limit for all containers (podPidsLimit)"), "limit its processor time or memory instead")
	}
	pod, at, err := c.pod(ctx, id)
	if err != nil {
		return fmt.Errorf("change the limits of container: %w", err)
	}
	limits := kube.ResourceList{}
	requests := kube.ResourceList{}
	if r.NanoCPUs != nil {
		cores := float64(*r.NanoCPUs) / 1e9
		if cores == 0 {
			cores = boundlessCPU
		}
		if cores < minCPU {
			err := fmt.Errorf("limit %s to less than %g cores: %w in a cluster", at.name, minCPU, errors.ErrUnsupported)
			return hint.Wrap(err, "use at least %g", minCPU)
		}
		limits[kube.ResourceCPU], requests[kube.ResourceCPU] = kube.Processors(cores), kube.Processors(min(cores/2, defaultCPURequest))
	}
	if r.MemoryBytes != nil {
		bytes := cmp.Or(*r.MemoryBytes, boundlessMemory)
		limits[kube.ResourceMemory] = kube.Bytes(bytes)
		if asked := pod.Spec.Containers[0].Resources.Requests[kube.ResourceMemory].Value(); asked > bytes {
			requests[kube.ResourceMemory] = kube.Bytes(bytes)
		}
	}
	change := containerPatch(pod, "resources", map[string]any{"limits": limits, "requests": requests})
	if err := c.patch(ctx, strategicPatch, core(at.namespace, "pods", at.name, "resize"), change, nil); err != nil {
		return hint.Wrap(fmt.Errorf("change the limits of container %s: %w", at.name, err), "changing the limits of a running Pod needs Kubernetes 1.33 or later, and lowering its memory limit needs 1.34")
	}
	return nil
}

// minCPU is the lowest limit that a machine enforces, in cores. It accepts lower ones, and rounds them up.
const minCPU = 0.01

// Values that have the effect of no limit.
const (
	boundlessCPU    = 1000
	boundlessMemory = 1 << 40
)
