package fault

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/control"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// companion is a role of ddsctl's own program, `ddsctl node ROLE`, which runs in a container of its own beside a node for the duration of a fault.
// The container shares the node's network, its /etc/resolv.conf and its processes, but not its restrictions. It ends with the node, and the engine
// then removes it. Nothing changes in the node itself, so its file system may be read-only.
type companion struct {
	role string
	// capabilities are the only ones that the container has.
	capabilities []string
}

// capPtrace lets a program change others.
const capPtrace = "SYS_PTRACE"

// Runner is implemented by engines that can run a container beside another one.
type Runner interface {
	// RunContainer runs a container until it ends, and then removes it. If ctx ends first, the container continues.
	RunContainer(ctx context.Context, spec engine.ContainerSpec, stdout, stderr io.Writer) (int, error)
	RemoveContainer(ctx context.Context, id string) error
}

// before returns an error if no companion can run beside the node, or if there is one already.
func (c companion) before(kind string, node engine.Detail, standing []Standing) (Before, error) {
	if err := awake(kind, node); err != nil {
		return Before{}, err
	}
	if len(of(kind, standing)) > 0 {
		return Before{}, hint.Wrap(fmt.Errorf("%s: the node already has a fault of this kind", kind), "heal it first: `ddsctl fault list` shows its ID")
	}
	if node.PidMode != "" {
		return Before{}, hint.Wrap(fmt.Errorf("%s: the node shares the processes of another container or of the host, which would be affected too", kind),
			"remove `pid` from the service in compose.yaml")
	}
	return Before{Started: node.Started}, nil
}

// name returns the name of the container. Engines accept it in place of an ID.
func (c companion) name(node engine.Detail) string { return node.Name + "-ddsctl-" + c.role }

// run runs the program until it ends or ctx does.
func (c companion) run(ctx context.Context, e Engine, node engine.Detail, words []string, stdout, stderr io.Writer) (int, error) {
	runner, ok := e.(Runner)
	if !ok {
		return 0, errInCluster
	}
	helper, err := wireHelper(ctx, e, node)
	if err != nil {
		return 0, err
	}
	var service types.ServiceConfig
	service.Image, service.Command, service.User = helper.ImageID, append([]string{"node", c.role}, words...), "0:0"
	service.CapDrop, service.CapAdd, service.SecurityOpt = []string{"ALL"}, c.capabilities, []string{"no-new-privileges:true"}
	if slices.Contains(c.capabilities, capPtrace) {
		// AppArmor would hide the processes that the engine is about to start in the node.
		service.SecurityOpt = append(service.SecurityOpt, "apparmor=unconfined")
	}
	beside := "container:" + node.ID
	return runner.RunContainer(ctx, engine.ContainerSpec{Name: c.name(node), NetworkMode: beside, PidMode: beside, Service: service}, stdout, stderr)
}

// start runs the program until the fault is healed, or for the given time if that is not 0.
func (c companion) start(ctx context.Context, e Engine, node engine.Detail, lasts time.Duration, words []string) error {
	if lasts > 0 {
		words = append(slices.Clone(words), "--for", lasts.String())
	}
	err := untilReady(ctx, func(ctx context.Context, stdout, stderr io.Writer) (int, error) {
		return c.run(ctx, e, node, words, stdout, stderr)
	})
	if errors.Is(err, errNoProgram) { // the image is the helper's
		return control.ErrOtherVersion
	}
	return err
}

// stopGrace is how long the program may take to restore the node.
const stopGrace = 10 * time.Second

// stop ends the program and restores the node.
func (c companion) stop(ctx context.Context, e Engine, node engine.Detail, before Before) error {
	runner, ok := e.(Runner)
	switch {
	case node.Phase == engine.PhasePaused:
		return hint.Wrap(fmt.Errorf("end %s: the node is paused", c.role), "heal the pause first: ddsctl fault heal --all does it in the right order")
	case !ok, !node.Running(), !node.Started.Equal(before.Started):
		return nil // it has ended with the node
	}
	grace := stopGrace
	if err := e.StopContainer(ctx, c.name(node), &grace); err != nil && !errors.Is(err, engine.ErrNotFound) && !errors.Is(err, engine.ErrConflict) {
		return err
	}
	if err := runner.RemoveContainer(ctx, c.name(node)); err != nil { // returns when the engine has removed it
		return err
	}
	// The program restores the node when it ends, unless it was killed.
	var said bytes.Buffer
	code, err := c.run(ctx, e, node, []string{"--restore"}, &said, &said)
	if err == nil && code != 0 && code != exitUsage { // a program without the role has changed nothing
		err = failure(code, said.String())
	}
	if err != nil {
		return fmt.Errorf("restore the node: %w", err)
	}
	return nil
}

// Undo heals a fault that consists of the program.
func (c companion) Undo(ctx context.Context, e Engine, node engine.Detail, _ Params, before Before, _ []Standing) error {
	return c.stop(ctx, e, node, before)
}

// Holds relies on the program, which ends with the node.
func (companion) Holds(node engine.Detail, _ Params, before Before) wire.Verdict {
	return unlessRestarted(node, before)
}

// exitNoHit is the exit code of a check if the fault is in place, but has affected nothing so far.
const exitNoHit = 5

// observe lets the program measure whether the fault has the effect that the words describe.
func (c companion) observe(ctx context.Context, e Engine, node engine.Detail, delay time.Duration, words []string) wire.Verdict {
	if node.Phase == engine.PhasePaused {
		return wire.Unknown
	}
	ctx, cancel := context.WithTimeout(ctx, delay+observeTimeout)
	defer cancel()
	code, _, err := asRoot(ctx, e, c.name(node), append([]string{ownProgram, "node", c.role, "--check"}, words...))
	switch {
	case err == nil && code == exitNoHit:
		return wire.Unknown
	case errors.Is(err, engine.ErrNotFound), errors.Is(err, engine.ErrConflict), err == nil && code != 0:
		return wire.No
	case err != nil:
		return wire.Unknown
	}
	return wire.Yes
}
