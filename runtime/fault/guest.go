package fault

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// guest is a role of ddsctl's own program, `ddsctl node ROLE`, which runs in a node for the duration of a fault. The program comes from the
// lab's wire helper, because the node's image may contain nothing but its own program. Its file is removed as soon as it runs. What remains is
// a link to the process in /dev, which is in memory and disappears with the process, at the latest when the node stops. Later commands run the program
// through this link.
type guest string

// Copier is implemented by engines that can copy a file from one container to another.
type Copier interface {
	CopyFile(ctx context.Context, from, path, to, newPath string) error
}

// ownProgram is the path of ddsctl in its own images.
const ownProgram = "/ddsctl"

// before returns the path of the link, or an error if nothing can run in the node.
func (g guest) before(kind string, node engine.Detail) (Before, error) {
	if err := awake(kind, node); err != nil {
		return Before{}, err
	}
	return Before{Path: "/dev/.ddsctl-" + string(g) + "-" + strings.ToLower(rand.Text()[:8]), Started: node.Started}, nil
}

// awake returns an error if nothing can run in the node.
func awake(kind string, node engine.Detail) error {
	if node.Phase == engine.PhasePaused {
		return hint.Wrap(fmt.Errorf("%s: nothing can run in a paused node", kind), "inject %s first, then pause the node", kind)
	}
	return alive(kind, node)
}

// file returns the path at which the program is in the node until it runs.
func (guest) file(before Before) string { return "/" + path.Base(before.Path) }

// command returns the command that runs the program at a path.
func (g guest) command(program string, before Before, words ...string) []string {
	return append([]string{program, "node", string(g), "--handle", before.Path}, words...)
}

// start runs the program in the node until the fault is healed, or for the given time if that is not 0.
func (g guest) start(ctx context.Context, e Engine, node engine.Detail, before Before, lasts time.Duration, words []string) error {
	copier, ok := e.(Copier)
	if !ok {
		return errInCluster
	}
	if lasts > 0 {
		words = append(slices.Clone(words), "--for", lasts.String())
	}
	if err := launch(ctx, e, node.ID, g.command(ownProgram, before, words...)); !errors.Is(err, errNoProgram) {
		return err
	}
	if err := g.copy(ctx, e, copier, node, before); err != nil {
		return err
	}
	return launch(ctx, e, node.ID, g.command(g.file(before), before, append(slices.Clone(words), "--remove")...))
}

var errInCluster = hint.Wrap(errors.New("labs in a cluster do not support this fault"),
	"`ddsctl fault kinds` lists others")

// detail returns the details of a node. A container on an attached network has no label that names the project.
func (i *Injector) detail(ctx context.Context, id string) (engine.Detail, error) {
	node, err := i.engine.Detail(ctx, id)
	node.Project = i.options.Project
	return node, err
}

// wireHelper returns the wire helper of the node's lab, whose image contains ddsctl.
func wireHelper(ctx context.Context, e Engine, node engine.Detail) (engine.Container, error) {
	state, err := e.State(ctx, node.Project)
	if err != nil {
		return engine.Container{}, err
	}
	i := slices.IndexFunc(state.Containers, func(c engine.Container) bool { return c.Helper() == engine.HelperWire })
	if i < 0 {
		return engine.Container{}, hint.Wrap(errors.New("the lab has no wire helper, whose program it needs"), "`ddsctl lab up` starts it")
	}
	return state.Containers[i], nil
}

// copy copies the program into the node.
func (g guest) copy(ctx context.Context, e Engine, copier Copier, node engine.Detail, before Before) error {
	helper, err := wireHelper(ctx, e, node)
	if err != nil {
		return err
	}
	err = copier.CopyFile(ctx, helper.ID, ownProgram, node.ID, g.file(before))
	if err != nil && isReadOnly(err) {
		return hint.Wrap(fmt.Errorf("the node's file system is read-only, so no program can be copied into it: %w", err), "remove read_only from the service in compose.yaml")
	}
	return err
}

// isReadOnly reports whether an error of an engine or a program is about a file system that is read-only.
func isReadOnly(err error) bool { return strings.Contains(strings.ToLower(err.Error()), "read-only") }

// errNoProgram means that a container does not have a suitable program at a path.
var errNoProgram = errors.New("no such program")

// exitUsage is the exit code of a ddsctl that does not know the command.
const exitUsage = 2

// readyLine is what the program prints when the fault is in effect.
const readyLine = "ready\n"

// launch starts a command and returns when it has printed readyLine. The command continues.
func launch(ctx context.Context, e Engine, id string, command []string) error {
	return untilReady(ctx, func(ctx context.Context, stdout, stderr io.Writer) (int, error) {
		return e.Exec(ctx, id, engine.ExecSpec{Command: command, User: "0", Stdout: stdout, Stderr: stderr})
	})
}

// untilReady returns when a program has printed readyLine. It ends the context of run, but not the program.
func untilReady(ctx context.Context, run func(ctx context.Context, stdout, stderr io.Writer) (int, error)) error {
	waiting, cancel := context.WithCancel(ctx)
	defer cancel()
	out := &waiter{found: cancel}
	var errs bytes.Buffer
	code, err := run(waiting, out, &errs)
	switch {
	case out.seen:
		return nil
	case noProgram(code, err), err == nil && code == exitUsage:
		return errNoProgram
	case err != nil:
		return err
	}
	return failure(code, out.said.String()+errs.String())
}

// failure returns the error of a program of which only the exit code and the output are known.
func failure(code int, said string) error {
	said = strings.TrimSpace(strings.TrimPrefix(said, "error: "))
	return fmt.Errorf("exit code %d: %s", code, said[:min(len(said), 200)])
}

// waiter calls found when readyLine was written to it. Some engines write their own errors to the same stream.
type waiter struct {
	said  bytes.Buffer
	found func()
	seen  bool
}

func (w *waiter) Write(p []byte) (int, error) {
	w.said.Write(p)
	if !w.seen && w.said.String() == readyLine {
		w.seen = true
		w.found()
	}
	return len(p), nil
}

// stop ends the program, and reports whether it was there.
func (g guest) stop(ctx context.Context, e Engine, node engine.Detail, before Before) (found bool, err error) {
	switch {
	case node.Phase == engine.PhasePaused:
		return false, hint.Wrap(fmt.Errorf("end %s: the node is paused", g), "heal the pause first: ddsctl fault heal --all does it in the right order")
	case !node.Running():
		return false, nil // its processes have ended
	}
	if found, err = g.run(ctx, e, node, g.command(before.Path, before, "--stop")); found || err != nil {
		return found, err
	}
	// This one exists only if it was copied but never started.
	return g.run(ctx, e, node, g.command(g.file(before), before, "--stop", "--remove"))
}

// run runs a command of the program in the node, and reports whether the program was there.
func (g guest) run(ctx context.Context, e Engine, node engine.Detail, command []string) (found bool, err error) {
	code, said, err := asRoot(ctx, e, node.ID, command)
	switch {
	case noProgram(code, err):
		return false, nil
	case err != nil:
		return false, fmt.Errorf("end %s: %w", g, err)
	case code != 0:
		return true, fmt.Errorf("end %s: exit code %d: %s", g, code, said)
	}
	return true, nil
}

// unlessRestarted reports that a fault is over if the node has stopped since then. Otherwise observe has to look.
func unlessRestarted(node engine.Detail, before Before) wire.Verdict {
	if !node.Running() || !node.Started.Equal(before.Started) {
		return wire.No
	}
	return wire.Unknown
}

// observeTimeout limits how long a check in a node may take, in addition to the delay that it measures.
const observeTimeout = 10 * time.Second

// observe lets the program measure in the node whether the fault has the effect that the words describe.
func (g guest) observe(ctx context.Context, e Engine, node engine.Detail, before Before, words []string) wire.Verdict {
	if node.Phase == engine.PhasePaused {
		return wire.Unknown
	}
	ctx, cancel := context.WithTimeout(ctx, observeTimeout)
	defer cancel()
	code, _, err := asRoot(ctx, e, node.ID, g.command(before.Path, before, append([]string{"--check"}, words...)...))
	switch {
	case noProgram(code, err):
		return wire.No
	case err != nil:
		return wire.Unknown
	case code != 0:
		return wire.No
	}
	return wire.Yes
}
