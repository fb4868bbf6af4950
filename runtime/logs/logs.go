// Package logs merges the logs of a lab's nodes. It returns existing lines in the order of their times and can then
// follow new ones, including those of containers that are started or recreated in the meantime.
//
//	err := logs.Copy(ctx, client, "sharded-redis", logs.Options{Follow: true, Tail: 20}, func(c engine.Container) io.Writer {
//		return merger.Node(c.Service)
//	})
package logs

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// Engine contains the engine's methods that this package needs.
type Engine interface {
	State(ctx context.Context, project string) (engine.State, error)
	Logs(ctx context.Context, id string, spec engine.LogSpec, stdout, stderr io.Writer) error
	Events(ctx context.Context, project string) (<-chan engine.Event, <-chan error)
}

// Options select what to read.
type Options struct {
	// Follow continues with new lines until the context is done or the last selected container is removed.
	Follow bool
	// Tail is the number of existing lines to read from the end of each container's log. A negative value means all.
	Tail int
	// Since skips older lines. Zero means no limit.
	Since time.Time
	// Timestamps adds each line's time before it, in RFC 3339 format.
	Timestamps bool
	// Select reports whether to read a container's log. If it is nil, all containers of the project are read.
	Select func(engine.Container) bool
}

// Copy reads the logs of a project's containers. It calls open once per container, before the container's first line,
// and never concurrently. Each Write to the returned writer is one complete line. Copy returns nil if the context ends
// while it follows. A log that cannot be read gets one line that says so, unless none can be read.
func Copy(ctx context.Context, e Engine, project string, options Options, open func(engine.Container) io.Writer) error {
	if options.Select == nil {
		options.Select = func(engine.Container) bool { return true }
	}
	c := &copier{engine: e, project: project, options: options, open: open, seen: map[string]time.Time{},
		warned: map[string]bool{}}
	var events <-chan engine.Event
	var failed <-chan error
	following, stop := context.WithCancel(ctx)
	defer stop()
	if options.Follow {
		// Subscribe before reading the state, so that a change in between is seen twice rather than missed.
		events, failed = e.Events(following, project)
	}
	state, err := e.State(ctx, project)
	if err != nil {
		return err
	}
	var containers []engine.Container
	for _, container := range state.Containers {
		if options.Select(container) {
			containers = append(containers, container)
		}
	}
	c.openAll(containers)
	if err := c.history(ctx, containers); err != nil {
		if options.Follow && ctx.Err() != nil {
			return nil
		}
		return err
	}
	if !options.Follow {
		return nil
	}
	err = c.follow(following, containers, events, failed)
	if ctx.Err() != nil {
		return nil
	}
	return err
}

type copier struct {
	engine  Engine
	project string
	options Options
	open    func(engine.Container) io.Writer

	mu      sync.Mutex
	writers map[string]io.Writer // by container ID
	seen    map[string]time.Time // the time of the last line that was printed or skipped, by container ID
	warned  map[string]bool      // the containers whose log is unreadable, by ID
}

func (c *copier) openAll(containers []engine.Container) {
	for _, container := range containers {
		c.writer(container)
	}
}

func (c *copier) writer(container engine.Container) io.Writer {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.writers == nil {
		c.writers = map[string]io.Writer{}
	}
	w := c.writers[container.ID]
	if w == nil {
		w = c.open(container)
		c.writers[container.ID] = w
	}
	return w
}

// write prints one line.
func (c *copier) write(container engine.Container, l line) error {
	w := c.writer(container)
	text := l.text
	if c.options.Timestamps && !l.time.IsZero() {
		text = append([]byte(l.time.UTC().Format(time.RFC3339Nano)+" "), text...)
	}
	c.passed(container, l)
	_, err := w.Write(append(text, '\n'))
	return err
}

// passed remembers the time of a line, so that following can continue from there.
func (c *copier) passed(container engine.Container, l line) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if l.time.After(c.seen[container.ID]) {
		c.seen[container.ID] = l.time
	}
}

// read streams one container's lines until its log ends or, when following, until the container ends.
func (c *copier) read(ctx context.Context, container engine.Container, spec engine.LogSpec, to func(line) error) error {
	spec.Timestamps = true
	// Standard output and standard error each have their own unfinished line.
	var one sync.Mutex
	var refused error
	emit := func(l line) error {
		one.Lock()
		defer one.Unlock()
		if refused == nil {
			refused = to(l)
		}
		return refused
	}
	stdout, stderr := &splitter{emit: emit}, &splitter{emit: emit}
	err := c.engine.Logs(ctx, container.ID, spec, stdout, stderr)
	err = errors.Join(err, stdout.flush(), stderr.flush())
	if err == nil || errors.Is(err, engine.ErrNotFound) { // or removed in the meantime
		return nil
	}

	named := fmt.Errorf("log of %s: %w", container.Name, err)
	if refused != nil || ctx.Err() != nil || errors.Is(err, engine.ErrUnreachable) {
		return named
	}
	return &unreadable{named, container, err}
}

// unreadable is an error that concerns only the log of one container.
type unreadable struct {
	error

	container engine.Container
	cause     error
}

func (u *unreadable) Unwrap() error { return u.error }

// warn says once, in place of a container's log, that it cannot be read.
func (c *copier) warn(u *unreadable) error {
	if c.warned[u.container.ID] {
		return nil
	}

	c.warned[u.container.ID] = true
	reason := strings.Join(strings.Fields(u.cause.Error()), " ")
	return c.write(u.container, line{text: []byte("warning: ddsctl cannot read this log: " + reason)})
}
