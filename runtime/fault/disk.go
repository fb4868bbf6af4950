package fault

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"path"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

const kindDisk = "disk"

// fillFile is the name of the file that fills a disk. There is only one per mount, even if several faults fill it.
const fillFile = ".ddsctl-fill"

// checkSuffix is appended to fillFile to name the file that tests whether the disk is still full.
const checkSuffix = "-check"

// maxFill is the maximum number of bytes to write, because a tmpfs uses the host's memory.
const maxFill = 2 << 30

// disk fills a volume or tmpfs of limited size. If only the host's own disk limits the size, it refuses.
type disk struct{}

func (disk) Help() Help {
	return Help{Name: kindDisk, On: OnNodes, Summary: "fill a volume or tmpfs of limited size; healing frees the space",
		Params: []Param{{Name: "path", FaultEach: true,
			Usage: "path in the node where it is mounted; required if there are several"}},
		Example: "disk mysql --path /var/lib/mysql --for 20s"}
}

func (disk) Traits() Traits { return Traits{Effect: "the disk of NODE is full"} }

func (disk) Before(node engine.Detail, p Params, _ []Standing) (Before, error) {
	if err := alive(kindDisk, node); err != nil {
		return Before{}, err
	}
	if node.Phase == engine.PhasePaused {
		return Before{}, hint.Wrap(fmt.Errorf("disk: cannot write in a paused node"), "fill the disk first, then pause the node")
	}
	mount, err := fillable(node, p["path"])
	if err != nil {
		return Before{}, err
	}
	return Before{Path: path.Join(mount.Target, fillFile), Started: node.Started}, nil
}

// fillable returns the mount to fill.
func fillable(node engine.Detail, at string) (engine.BoundedMount, error) {
	const how = "limit its size in compose.yaml: use a tmpfs with a size, or a volume with driver_opts {type: tmpfs, device: tmpfs, o: size=64m}"
	var bounded []engine.BoundedMount
	var targets []string
	for _, m := range node.Mounts {
		if at != "" && path.Clean(at) == path.Clean(m.Target) {
			switch {
			case m.ReadOnly:
				return m, fmt.Errorf("disk: %s is read-only in the node", m.Target)
			case m.Bound == 0:
				return m, hint.Wrap(fmt.Errorf("disk: %s has no size limit, so this would fill the host's own disk", m.Target), how)
			case m.Bound > maxFill:
				return m, fmt.Errorf("disk: %s is larger than %d GiB", m.Target, maxFill>>30)
			}
			return m, nil
		}
		if m.Bound > 0 && m.Bound <= maxFill && !m.ReadOnly {
			bounded = append(bounded, m)
			targets = append(targets, m.Target)
		}
	}
	switch {
	case at != "":
		return engine.BoundedMount{}, hint.Wrap(fmt.Errorf("disk: nothing is mounted at %s", at), "these mounts have a limited size: %s", strings.Join(targets, ", "))
	case len(bounded) == 0:
		return engine.BoundedMount{}, hint.Wrap(fmt.Errorf("disk: the node has no volume of limited size"), how)
	case len(bounded) > 1:
		return engine.BoundedMount{}, hint.Wrap(fmt.Errorf("disk: the node has several volumes of limited size"), "choose one with --path: %s", strings.Join(targets, ", "))
	}
	return bounded[0], nil
}

// fillScript writes until the disk is full. It fails if it stops for any other reason.
const fillScript = `LC_ALL=C; export LC_ALL; out=$(dd if=/dev/zero of="$1" bs=65536 count="$2" 2>&1) && exit 3; case "$out" in *"o space left"*) exit 0;; esac; echo "$out" >&2; exit 4`

const needsShell = "the fault disk needs a shell with dd in the node's image"

func (disk) Apply(ctx context.Context, e Engine, node engine.Detail, p Params, before Before, standing []Standing) error {
	for _, s := range standing {
		if s.Kind == kindDisk && s.Before.Path == before.Path {
			return nil // already full
		}
	}
	mount, err := fillable(node, p["path"])
	if err != nil {
		return err
	}
	code, said, err := fill(ctx, e, node.ID, before.Path, mount.Bound/65536+16) // more than fits
	switch {
	case err != nil:
		return hint.Wrap(fmt.Errorf("fill %s: %w", mount.Target, err), needsShell)
	case missing(code, nil):
		return hint.Wrap(fmt.Errorf("fill %s: the node's image has no shell: %s", mount.Target, said), needsShell)
	case code == exitNotFull:
		return fmt.Errorf("fill %s: it accepted more than its size of %d bytes", mount.Target, mount.Bound)
	case code != 0:
		return fmt.Errorf("fill %s: exit code %d: %s", mount.Target, code, said)
	}
	return nil
}

func (disk) Undo(ctx context.Context, e Engine, node engine.Detail, _ Params, before Before, standing []Standing) error {
	for _, s := range standing {
		if s.Kind == kindDisk && s.Before.Path == before.Path {
			return nil
		}
	}
	switch {
	case node.Phase == engine.PhasePaused:
		return hint.Wrap(fmt.Errorf("free %s: the node is paused", path.Dir(before.Path)), "heal the pause first: ddsctl fault heal --all does it in the right order")
	case !node.Running():
		return nil // only a tmpfs has a limited size, and it was removed when the node stopped
	}
	for _, file := range []string{before.Path, before.Path + checkSuffix} {
		code, said, err := free(ctx, e, node.ID, file)
		if noProgram(code, err) {
			return nil // an image without these programs could not write the file either
		}
		if err == nil && code != 0 {
			err = fmt.Errorf("exit code %d: %s", code, said)
		}
		if err != nil {
			return fmt.Errorf("free %s: %w", path.Dir(before.Path), err)
		}
	}
	return nil
}

// Holds relies on the file, which is gone after the node has stopped.
func (disk) Holds(node engine.Detail, _ Params, before Before) wire.Verdict {
	return unlessRestarted(node, before)
}

// observe tries to write one more block, because the node may have deleted files since the disk was filled.
func (disk) observe(ctx context.Context, e Engine, node engine.Detail, _ Params, before Before) wire.Verdict {
	if node.Phase == engine.PhasePaused {
		return wire.Unknown
	}
	ctx, cancel := context.WithTimeout(ctx, observeTimeout)
	defer cancel()
	file := before.Path + checkSuffix
	code, _, err := fill(ctx, e, node.ID, file, 1)
	_, _, _ = free(ctx, e, node.ID, file) // if this fails, healing removes it
	switch {
	case err == nil && code == 0:
		return wire.Yes
	case err == nil && code == exitNotFull:
		return wire.No
	}
	return wire.Unknown
}

// exitNotFull is the exit code of fill if all blocks have fitted.
const exitNotFull = 3

// fill writes blocks of 64 KiB to a file in a node. The exit code is 0 if the disk was full before the last one.
func fill(ctx context.Context, e Engine, id, file string, blocks int64) (code int, said string, err error) {
	count := strconv.FormatInt(blocks, 10)
	return either(ctx, e, id, []string{"/bin/sh", "-c", fillScript, "fill", file, count},
		[]string{ownProgram, "node", "fill", file, count})
}

// free removes a file that fill has written.
func free(ctx context.Context, e Engine, id, file string) (code int, said string, err error) {
	return either(ctx, e, id, []string{"rm", "-f", file}, []string{ownProgram, "node", "fill", "--free", file})
}

// either runs the first command that exists in the node's image. If neither exists, the result is that of the first
// one.
func either(ctx context.Context, e Engine, id string, first, second []string) (code int, said string, err error) {
	code, said, err = asRoot(ctx, e, id, first)
	if !missing(code, err) {
		return code, said, err
	}
	if c, s, other := asRoot(ctx, e, id, second); !missing(c, other) {
		return c, s, other
	}
	return code, said, err
}

// missing reports whether a command could not be run at all. The exit codes are those of shells and engines.
func missing(code int, err error) bool { return err != nil || code == 126 || code == 127 }

// noProgram reports whether the image does not have the command. Some engines report this with an error instead of an exit code.
func noProgram(code int, err error) bool {
	if err == nil {
		return missing(code, nil)
	}
	return strings.Contains(err.Error(), "executable file not found") || strings.Contains(err.Error(), "no such file or directory")
}

func asRoot(ctx context.Context, e Engine, id string, command []string) (int, string, error) {
	var out bytes.Buffer
	code, err := e.Exec(ctx, id, engine.ExecSpec{Command: command, User: "0", Stdout: &out, Stderr: &out})
	if errors.Is(err, errors.ErrUnsupported) { // a cluster only runs commands as the container's own user
		code, err = e.Exec(ctx, id, engine.ExecSpec{Command: command, Stdout: &out, Stderr: &out})
	}
	said := strings.TrimSpace(out.String())
	return code, said[:min(len(said), 200)], err
}
