// Package labshell provides the lab's shell: a container with real clients (images/shell) on the networks of a lab.
//
// The container joins the network namespace of the lab's traffic client. So it resolves the same names, is closed by
// the same fence, and its requests are the client's in every Snapshot, even those of a command that ends at once. It is
// no part of the project: no plan, check or report knows it.
package labshell

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

// Image is the image of the shell. It is built when the first shell is opened.
const Image = images.Prefix + "shell"

// Programs are the clients and filters for which the image exists.
var Programs = []string{
	"curl", "dig", "nc", "jq", "redis-cli", "etcdctl", "mariadb", "kcat", "memccat", "memcdump", "memcstat",
}

// Has reports whether a program is one of Programs.
func Has(program string) bool { return slices.Contains(Programs, program) }

// Command returns the command line that runs a program with the shell's settings, or Bash itself without one.
func Command(program []string) []string {
	if len(program) == 0 {
		return []string{"bash"}
	}
	return append([]string{"bash", "-c", `"$@"`, "bash"}, program...)
}

// Interactive returns the command line that prints a greeting and starts Bash.
func Interactive(greeting string) []string {
	return []string{"bash", "-c", `printf '%s\n' "$1"; exec bash`, "bash", greeting}
}

// shellEngine is an engine that can run the shell.
type shellEngine interface {
	// OpenContainer starts a container that lasts as long as the stream of its standard input and output.
	OpenContainer(ctx context.Context, spec engine.ContainerSpec) (io.ReadWriteCloser, error)
	WaitContainer(ctx context.Context, id string) (int, error)
}

// With starts the container, calls use with its name, and removes it. The engine removes it if this process is killed.
// The context of use ends when the container loses its network, for example because the lab is removed.
func With(
	ctx context.Context, ws *workspace.Workspace, lab workspace.Lab, use func(ctx context.Context, name string) error,
) error {
	connected, err := ws.Engine(ctx)
	if err != nil {
		return err
	}
	e, ok := connected.(shellEngine)
	if !ok {
		return hint.Wrap(errors.New("the lab's shell needs Docker or Podman"),
			"in a cluster, open a shell in a node: `ddsctl lab shell %s NODE`", lab.Name)
	}
	client, err := runningClient(lab)
	if err != nil {
		return err
	}

	image, err := provideImage(ctx, ws)
	if err != nil {
		return fmt.Errorf("open the shell of %s: %w", lab.Name, err)
	}
	spec := containerSpec(lab.Name, image, client.ID)
	container, err := e.OpenContainer(ctx, spec)
	if err != nil {
		return fmt.Errorf("open the shell of %s: %w", lab.Name, err)
	}
	defer func() { _ = container.Close() }()

	online, end := context.WithCancel(ctx)
	clientStopped := make(chan bool)
	go func() {
		_, err := e.WaitContainer(online, client.ID)
		stopped := err == nil || errors.Is(err, engine.ErrNotFound)
		if stopped {
			end()
		}
		clientStopped <- stopped
	}()

	err = use(online, spec.Name)
	end()
	if <-clientStopped && err != nil {
		return hint.Wrap(fmt.Errorf("the shell has ended, because %s or its traffic client has stopped", lab.Name),
			"while the lab is running, `ddsctl lab shell %s` opens a new one", lab.Name)
	}
	return err
}

// runningClient returns the traffic client, whose network the shell uses.
func runningClient(lab workspace.Lab) (engine.Container, error) {
	client, _ := helper.Find(lab.State, engine.HelperClient) // a paused one has a network too
	if client.Phase == engine.PhaseRunning || client.Phase == engine.PhasePaused {
		return client, nil
	}

	restore := "ddsctl lab apply " + lab.Name
	if lab.Attached() {
		restore = "ddsctl attach " + lab.Name
	}
	err := fmt.Errorf("the shell uses the network of the traffic client, which is not running in %s", lab.Name)
	return client, hint.Wrap(err,
		"`%s` starts it; `ddsctl lab shell %s NODE` opens a shell in a node", restore, lab.Name)
}

func provideImage(ctx context.Context, ws *workspace.Workspace) (id string, err error) {
	provider, err := ws.Supply(ctx)
	if err != nil {
		return "", err
	}

	progress := ws.Progress()
	defer progress.Close()
	ids, err := provider.Ensure(ctx, []supply.Request{{Ref: Image}}, console.Steps(progress).Image)
	return ids[Image], err
}

// Limits of the container.
const (
	memoryLimit = 256 << 20
	pidsLimit   = 256
	tmpSize     = 64 << 20
)

func containerSpec(project, image, clientID string) engine.ContainerSpec {
	var s types.ServiceConfig
	s.Image = image
	s.CapDrop, s.SecurityOpt = []string{"ALL"}, []string{"no-new-privileges:true"}
	s.ReadOnly, s.MemLimit, s.PidsLimit = true, memoryLimit, pidsLimit

	return engine.ContainerSpec{
		Name:        project + "-ddsctl-shell-" + strings.ToLower(rand.Text()[:6]),
		Service:     s,
		NetworkMode: "container:" + clientID,
		Mounts:      []engine.Mount{{Kind: engine.MountTmpfs, Target: "/tmp", SizeBytes: tmpSize, Mode: 0o1777}},
	}
}
