package shell

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"
	"sync/atomic"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/supply"
)

// Image is the image of the tool container.
const Image = images.Prefix + "tools"

// toolEngine is an engine that can run the tool container.
type toolEngine interface {
	// OpenContainer starts a container that lasts as long as the stream of its standard input and output.
	OpenContainer(ctx context.Context, spec engine.ContainerSpec) (io.ReadWriteCloser, error)
	State(ctx context.Context, project string) (engine.State, error)
	Events(ctx context.Context, project string) (<-chan engine.Event, <-chan error)
}

// toolbox starts the tool container of a lab when it is needed, and keeps its ports equal to those of the lab. The
// container is not part of the lab's project. It ends with the shell, with this process, or with the lab.
type toolbox struct {
	ws      *workspace.Workspace
	project string
	stale   atomic.Bool // the lab's ports may have changed, and the event may not have arrived yet

	mu        sync.Mutex
	engine    toolEngine
	container *container
	following sync.WaitGroup
}

// open returns the running container.
func (t *toolbox) open(ctx context.Context) (*container, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.container == nil || t.container.life.Err() != nil {
		if err := t.start(ctx); err != nil {
			if next := hint.Of(err); next != "" {
				err = fmt.Errorf("%w (%s)", err, next)
			}
			return nil, fmt.Errorf("start the container for the programs that this machine lacks: %w", err)
		}
		t.stale.Store(true)
	}
	if t.stale.Swap(false) {
		if _, err := t.forward(ctx, t.container); err != nil {
			return nil, err
		}
	}
	return t.container, nil
}

func (t *toolbox) start(ctx context.Context) error {
	client, err := t.ws.Engine(ctx)
	if err != nil {
		return err
	}
	e, ok := client.(toolEngine)
	if !ok {
		return errors.New("this engine cannot run it")
	}
	provider, err := t.ws.Supply(ctx)
	if err != nil {
		return err
	}
	progress := t.ws.Progress()
	ids, err := provider.Ensure(ctx, []supply.Request{{Ref: Image}}, console.Steps(progress).Image)
	progress.Close()
	if err != nil {
		return err
	}
	c, err := connect(ctx, func(key string) (io.ReadWriteCloser, error) {
		return e.OpenContainer(ctx, containerSpec(t.project, ids[Image], key))
	})
	if err != nil {
		return err
	}
	t.engine, t.container = e, c
	events, _ := e.Events(c.life, t.project) // without events, the ports are still read for each line
	t.following.Go(func() { t.follow(c, events) })
	return nil
}

// Limits of the tool container.
const (
	memoryLimit = 256 << 20
	pidsLimit   = 256
	tmpSize     = 16 << 20
)

// containerSpec describes a container that can reach nothing but the ports that are forwarded to it.
func containerSpec(project, image, key string) engine.ContainerSpec {
	var s types.ServiceConfig
	s.Image, s.Command = image, types.ShellCommand{key}
	s.CapDrop, s.SecurityOpt = []string{"ALL"}, []string{"no-new-privileges:true"}
	s.ReadOnly, s.MemLimit, s.PidsLimit = true, memoryLimit, pidsLimit
	return engine.ContainerSpec{
		Name:    project + "-ddsctl-tools-" + strings.ToLower(rand.Text()[:6]), // each shell has its own
		Service: s, NetworkMode: "none",
		Mounts: []engine.Mount{{Kind: engine.MountTmpfs, Target: "/tmp", SizeBytes: tmpSize, Mode: 0o1777}},
	}
}

// forward gives the container the ports that the lab publishes now, and reports whether the lab exists.
func (t *toolbox) forward(ctx context.Context, c *container) (exists bool, err error) {
	state, err := t.engine.State(ctx, t.project)
	if err != nil {
		return false, err
	}
	c.forward(t.ws.Published(state))
	return len(state.Containers) > 0, nil
}

// follow updates the ports while programs run, and removes the container when the lab is removed.
func (t *toolbox) follow(c *container, events <-chan engine.Event) {
	defer c.close()
	for event := range events {
		if event.Action != "start" && event.Action != "die" && event.Action != "destroy" {
			continue
		}
		t.mu.Lock()
		exists, err := t.forward(c.life, c)
		t.mu.Unlock()
		if err == nil && !exists {
			return
		}
	}
	<-c.life.Done()
}

// close returns when the container is gone.
func (t *toolbox) close() {
	t.mu.Lock()
	if t.container != nil {
		t.container.end()
	}
	t.mu.Unlock()
	t.following.Wait()
}
