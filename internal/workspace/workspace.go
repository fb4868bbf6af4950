// Package workspace connects commands with the engine. It finds running labs, starts them and takes them down.
package workspace

import (
	"cmp"
	"context"
	"fmt"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/engine/docker"
	"github.com/ddsctl/ddsctl/runtime/launch"
	"github.com/ddsctl/ddsctl/runtime/status"
	"github.com/ddsctl/ddsctl/runtime/supply"
	"github.com/ddsctl/ddsctl/scenarios/live"
)

// Workspace is what all commands share: the console, the global flags and the engine. It connects to the engine when a
// command first needs it, so that help and completion work without one.
type Workspace struct {
	*console.Console

	Config

	// Named is the value of --lab. Unlike the default lab, it must be running, and no argument names a lab then.
	Named string

	// AllowHosts are the values of --allow-host, which InSandbox gives to its copies.
	AllowHosts []string

	// Adjusted is shared by the workspaces of a screen.
	Adjusted *Adjusted

	client  Engine
	contact *contact // with client
}

// Engine runs labs: a container engine or a Kubernetes cluster.
type Engine interface {
	live.Engine
	status.Engine
	// Others returns the Compose projects without any container of ddsctl's.
	Others(ctx context.Context) (map[string]engine.State, error)
	Info(ctx context.Context) (engine.Info, error)
	connection
}

// connection holds what ddsctl needs to connect to an engine.
type connection interface {
	Ping(ctx context.Context) error
	Address() string
	Close() error
}

// New returns a workspace that is not connected yet. Close it afterwards.
func New(config Config, con *console.Console) *Workspace {
	return &Workspace{Console: con, Config: config, Adjusted: &Adjusted{}}
}

// Launcher returns what starts and removes labs. The engine must be connected.
func (ws *Workspace) Launcher() *launch.Launcher {
	return launch.New(ws.client, launch.Options{Address: ws.client.Address()})
}

// Close closes the connection to the engine.
func (ws *Workspace) Close() {
	if ws.client != nil {
		_ = ws.client.Close()
	}
}

// Engine returns the client of the container engine or the cluster. It sends no request: Reach does.
func (ws *Workspace) Engine(ctx context.Context) (Engine, error) {
	if ws.client != nil {
		return ws.client, nil
	}
	switch cmp.Or(ws.Runtime, RuntimeDocker) {
	case RuntimeKubernetes:
		client, err := ws.connectCluster()
		if err != nil {
			return nil, err
		}
		ws.client = client
	case RuntimeDocker:
		client, err := docker.New(ctx, docker.Options{Host: ws.Host})
		if err != nil {
			return nil, err
		}
		ws.client = client
	default:
		return nil, exit.Usagef("unknown runtime: labs run on %s or %s, not on %q (set by --runtime or %s)", RuntimeDocker, RuntimeKubernetes, ws.Runtime, RuntimeVariable)
	}
	ws.contact = &contact{}
	return ws.client, nil
}

// RequireContainerEngine returns an error if labs run in a cluster. It is for commands that work with containers or
// images on one machine.
func (ws *Workspace) RequireContainerEngine(what, instead string) error {
	if !ws.InCluster() {
		return nil
	}
	return hint.Wrap(fmt.Errorf("%s: not supported in a cluster (--runtime %s)", what, RuntimeKubernetes), "%s", instead)
}

// Supply returns the provider of images on the container engine.
func (ws *Workspace) Supply(ctx context.Context) (*supply.Supply, error) {
	if err := ws.RequireContainerEngine("images", "a cluster's nodes pull their images: build them on a container engine and push them to a registry (see docs/kubernetes.md)"); err != nil {
		return nil, err
	}
	client, err := ws.Engine(ctx)
	if err != nil {
		return nil, err
	}
	return supply.New(client.(supply.Engine), supply.Options{Address: client.Address()}), nil // container engines store images
}
