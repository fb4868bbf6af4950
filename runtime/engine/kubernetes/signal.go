package kubernetes

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/kube"
)

var errNoWire = errors.New("the lab has no wire on the container's machine")

// runOf returns the ID that the node's runtime gave to a container's current run, or "" if it has no processes.
func runOf(view kube.Pod) string {
	for _, s := range view.Status.ContainerStatuses {
		if _, id, _ := strings.Cut(s.ContainerID, "://"); s.State.Running != nil {
			return id
		}
	}
	return ""
}

// signal sends a signal to a container through the wire on its machine, because Kubernetes has no request for that.
func (c *Client) signal(ctx context.Context, at objectID, view kube.Pod, name string) error {
	wires, err := c.pods(ctx, at.namespace, managed(","+labelWire+"="+yes))
	if err != nil {
		return err
	}
	for _, wire := range wires.Items {
		if wire.Spec.NodeName != view.Spec.NodeName || wire.UID == view.UID || phaseOf(wire) != engine.PhaseRunning {
			continue
		}
		if runOf(view) == "" {
			return fmt.Errorf("it is not running: %w", engine.ErrConflict)
		}
		var said bytes.Buffer
		code, err := c.Exec(ctx, containerOf(at.namespace, wire).ID, engine.ExecSpec{Command: []string{"/ddsctl", "node", "signal", name, runOf(view)}, Stderr: &said})
		if err == nil && code != 0 {
			err = fmt.Errorf("%s: %w", strings.TrimSpace(said.String()), engine.ErrConflict)
		}
		return err
	}
	return errNoWire
}

// KillContainer kills a container, or sends another signal to its first process.
func (c *Client) KillContainer(ctx context.Context, id, signal string) error {
	view, at, err := c.pod(ctx, id)
	switch name := strings.TrimPrefix(strings.ToUpper(signal), "SIG"); {
	case err != nil:
	case phaseOf(view) == engine.PhaseExited || held(view):
		err = fmt.Errorf("it is not running: %w", engine.ErrConflict)
	case name == "" || name == "KILL" || name == "9":
		err = c.kill(ctx, at, view)
	default:
		if err = c.signal(ctx, at, view, name); errors.Is(err, errNoWire) {
			err = c.signalFromInside(ctx, id, name)
		}
	}
	if err != nil {
		return fmt.Errorf("kill container %s: %w", at.name, err)
	}
	return nil
}

// kill ends a container at once. Without a wire, the node sends SIGTERM first and waits at least one second.
func (c *Client) kill(ctx context.Context, at objectID, view kube.Pod) error {
	if lasting(view) {
		return c.halt(ctx, at, view, 0)
	}
	if c.signal(ctx, at, view, "KILL") == nil && view.Spec.RestartPolicy == kube.RestartPolicyNever {
		return c.ended(ctx, at) // the Pod stays, with its log
	}
	return c.replace(ctx, at, view, new(noGrace), false)
}

func (c *Client) signalFromInside(ctx context.Context, id, name string) error {
	code, err := c.Exec(ctx, id, engine.ExecSpec{Command: []string{"/bin/sh", "-c", `kill -s "$0" 1`, name}})
	if err == nil && code != 0 {
		err = hint.Wrap(fmt.Errorf("exit code %d", code), "without a wire, signals other than SIGKILL need a shell in the image")
	}
	return err
}

// pauseNote returns the annotation that contains the ID of a container's run while it is paused.
func pauseNote(view kube.Pod) string { return notePaused + view.Spec.Containers[0].Name }

func paused(view kube.Pod) bool {
	return runOf(view) != "" && view.Annotations[pauseNote(view)] == runOf(view)
}

// PauseContainer stops all processes of a container with SIGSTOP. It needs the lab's wire.
func (c *Client) PauseContainer(ctx context.Context, id string) error {
	view, at, err := c.pod(ctx, id)
	if err == nil && phaseOf(view) != engine.PhaseRunning {
		err = fmt.Errorf("it is %s: %w", phaseOf(view), engine.ErrConflict)
	}
	if err == nil { // first, so that the container is resumed even if this process is killed
		err = c.annotate(ctx, at, view, pauseNote(view), runOf(view))
	}
	if err != nil {
		return fmt.Errorf("pause container %s: %w", at.name, err)
	}
	if err := c.signal(ctx, at, view, "STOP"); err != nil {
		err = errors.Join(err, c.annotate(ctx, at, view, pauseNote(view), nil))
		return hint.Wrap(fmt.Errorf("pause container %s: %w", at.name, err), "`ddsctl lab up` starts the wire if the cluster allows it; or cut the node off: ddsctl fault inject isolate NODE")
	}
	return nil
}

// UnpauseContainer lets the processes of a paused container continue.
func (c *Client) UnpauseContainer(ctx context.Context, id string) error {
	view, at, err := c.pod(ctx, id)
	if err == nil && !paused(view) {
		err = fmt.Errorf("it is not paused: %w", engine.ErrConflict)
	}
	if err == nil {
		err = c.signal(ctx, at, view, "CONT")
	}
	if err == nil {
		err = c.annotate(ctx, at, view, pauseNote(view), nil)
	}
	if err != nil {
		return fmt.Errorf("resume container %s: %w", at.name, err)
	}
	return nil
}
