package helper

import (
	"context"
	"errors"
	"fmt"
	"io"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/runtime/diagnosis"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/internal/spread"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// ErrAbsent means that the project has no such helper, or that the helper is not running.
var ErrAbsent = errors.New("helper not running")

// Engine contains the engine's methods that connecting to a helper needs.
type Engine interface {
	State(ctx context.Context, project string) (engine.State, error)
	// OpenExec runs a command in a container as a duplex stream.
	OpenExec(ctx context.Context, id string, command []string) (io.ReadWriteCloser, error)
}

// Dial connects to one of a project's helpers: engine.HelperWire or engine.HelperClient. The connection stays open
// until ctx is done or it is closed. Dial returns ErrAbsent if the helper is not running.
func Dial(ctx context.Context, e Engine, project, kind string) (*control.Client, error) {
	state, err := e.State(ctx, project)
	if err != nil {
		return nil, err
	}
	return DialIn(ctx, e, state, project, kind)
}

// DialIn is like Dial, for callers that have just read the project's state.
func DialIn(ctx context.Context, e Engine, state engine.State, project, kind string) (*control.Client, error) {
	container, err := Find(state, kind)
	if err != nil && kind == engine.HelperWire {
		if cause := diagnosis.Remap(diagnosis.InfoOf(ctx, e)); cause != nil {
			return nil, fmt.Errorf("project %s: %w: %w", project, err, cause)
		}
	}
	if err != nil && state.Attached() {
		return nil, hint.Wrap(fmt.Errorf("project %s: %w", project, err), "run `ddsctl attach %s` to restore the helpers; Compose removes them with --remove-orphans", project)
	}
	if err != nil {
		command := "ddsctl lab apply " + project
		if kind == engine.HelperWire && container.ID == "" { // otherwise a lab without a wire stays so
			command += " --no-wire=false"
		}
		return nil, hint.Wrap(fmt.Errorf("project %s: %w", project, err), "run `%s` to restore the helpers", command)
	}
	if container.Labels[engine.LabelMachine] != "" {
		return dialWires(ctx, e, state, project)
	}
	return dial(ctx, e, container, project)
}

// Streams is implemented by engines that set engine.LabelSharedStreams.
type Streams interface {
	// OpenStreams connects to the standard input and output of a container.
	OpenStreams(ctx context.Context, id string) (io.ReadWriteCloser, error)
}

// DialBriefly is like DialIn, for a few quick calls: see control.DialShared. It starts no process in a helper that
// shares its standard streams.
func DialBriefly(ctx context.Context, e Engine, state engine.State, project, kind string) (*control.Client, error) {
	container, err := Find(state, kind)
	streams, ok := e.(Streams)
	if err != nil || !ok || container.Labels[engine.LabelSharedStreams] == "" {
		return DialIn(ctx, e, state, project, kind)
	}

	stream, err := streams.OpenStreams(ctx, container.ID)
	if err != nil {
		return nil, fmt.Errorf("connect to the %s helper of %s: %w", kind, project, err)
	}
	return control.DialShared(ctx, stream), nil
}

// dialWires connects to the wires on all machines of a cluster. It fails if one is not running, because a fault would
// then miss some links.
func dialWires(ctx context.Context, e Engine, state engine.State, project string) (*control.Client, error) {
	var wires []spread.Wire
	for _, c := range state.Containers {
		if c.Helper() != engine.HelperWire {
			continue
		}
		client, err := dial(ctx, e, c, project)
		if err != nil {
			for _, w := range wires {
				_ = w.Client.Close()
			}
			return nil, hint.Wrap(err, "run `ddsctl lab apply %s` to restore the helpers", project)
		}
		wires = append(wires, spread.Wire{Machine: c.Machine, Client: client})
	}
	if len(wires) == 1 {
		return wires[0].Client, nil
	}
	return spread.Join(ctx, wires), nil
}

func dial(ctx context.Context, e Engine, container engine.Container, project string) (*control.Client, error) {
	stream, err := e.OpenExec(ctx, container.ID, []string{"/ddsctl", "node", "dial"})
	if err != nil {
		return nil, fmt.Errorf("connect to the %s helper of %s: %w", container.Helper(), project, err)
	}
	return control.Dial(ctx, stream), nil
}

// Find returns the running helper of the given kind, or ErrAbsent.
func Find(state engine.State, kind string) (engine.Container, error) {
	found := engine.Container{}
	for _, c := range state.Containers {
		if c.Helper() == kind && (found.ID == "" || c.Phase == engine.PhaseRunning) {
			found = c
		}
	}
	switch {
	case found.ID == "":
		return found, fmt.Errorf("no %s helper: %w", kind, ErrAbsent)
	case found.Phase != engine.PhaseRunning:
		return found, fmt.Errorf("the %s helper (container %s) is %s: %w", kind, found.Name, found.Phase, ErrAbsent)
	}
	return found, nil
}

// Configure tells a project's wire helper the current nodes and networks. Call it after everything that may change
// them: starting, scaling, restarting.
func Configure(ctx context.Context, e Engine, project string) error {
	state, err := e.State(ctx, project)
	if err != nil {
		return err
	}
	client, err := DialBriefly(ctx, e, state, project, engine.HelperWire)
	if err != nil {
		return err
	}
	defer func() { _ = client.Close() }()
	return wire.NewClient(client).Configure(ctx, Topology(project, state))
}
