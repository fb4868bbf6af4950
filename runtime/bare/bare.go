// Package bare runs commands in throwaway containers that have the image and the files of a lab's nodes, but no network
// and no running service. The lab itself need not run, and is not changed.
package bare

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// callTimeout limits the calls to the engine that must not be interrupted, because they could leave a container behind.
const callTimeout = time.Minute

// Engine is a container engine. A cluster does not implement it.
type Engine interface {
	CreateTemporaryContainer(ctx context.Context, spec engine.ContainerSpec) (string, error)
	StartContainer(ctx context.Context, id string) error
	Exec(ctx context.Context, id string, spec engine.ExecSpec) (int, error)
	RemoveContainer(ctx context.Context, id string) error
}

// Nodes are the containers that replace some nodes of a lab. The replicas of a service share one.
type Nodes struct {
	engine     Engine
	services   []plan.Service
	lifetime   time.Duration
	containers map[string]string // their IDs, by service
}

// New returns the nodes of a lab, and starts no container yet. Close them afterwards. If this process is killed, each
// container ends after the lifetime, and the engine removes it.
func New(e Engine, lab plan.Spec, lifetime time.Duration) (*Nodes, error) {
	desired, err := plan.Want(lab)
	if err != nil {
		return nil, err
	}
	return &Nodes{engine: e, services: desired.Services, lifetime: lifetime, containers: map[string]string{}}, nil
}

// Image returns the name of a node's image.
func (n *Nodes) Image(node string) (string, error) {
	service, err := n.serviceOf(node)
	if err != nil {
		return "", err
	}
	return service.Container(1).Service.Image, nil
}

// Run runs a command in the container for a node, which it starts on first use. It returns the exit code. If user is
// "", the command runs as the node's user.
func (n *Nodes) Run(ctx context.Context, node string, command []string, user string, output io.Writer) (int, error) {
	id, err := n.containerFor(ctx, node)
	if err != nil {
		return 0, err
	}
	return n.engine.Exec(ctx, id, engine.ExecSpec{Command: command, User: user, Stdout: output, Stderr: output})
}

// Close removes the containers with all their processes, even if ctx has ended.
func (n *Nodes) Close(ctx context.Context) (err error) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), callTimeout)
	defer cancel()

	for _, id := range n.containers {
		err = errors.Join(err, n.engine.RemoveContainer(ctx, id))
	}
	clear(n.containers)
	return err
}

func (n *Nodes) serviceOf(node string) (plan.Service, error) {
	for _, service := range n.services {
		if service.Name == node {
			return service, nil
		}
	}
	for _, service := range n.services {
		for number := 1; number <= service.Scale; number++ {
			if engine.ReplicaName(service.Name, number) == node {
				return service, nil
			}
		}
	}
	return plan.Service{}, fmt.Errorf("the lab has no node %q", node)
}

func (n *Nodes) containerFor(ctx context.Context, node string) (string, error) {
	service, err := n.serviceOf(node)
	if err != nil {
		return "", err
	}
	if id, ok := n.containers[service.Name]; ok {
		return id, nil
	}
	spec, err := confined(service.Container(1), n.lifetime)
	if err != nil {
		return "", fmt.Errorf("%s: %w", node, err)
	}

	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), callTimeout)
	defer cancel()
	id, err := n.engine.CreateTemporaryContainer(ctx, spec)
	if err != nil {
		return "", err
	}
	if err := n.engine.StartContainer(ctx, id); err != nil {
		return "", errors.Join(err, n.engine.RemoveContainer(ctx, id))
	}
	n.containers[service.Name] = id
	return id, nil
}
