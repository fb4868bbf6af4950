package supply

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"golang.org/x/sync/errgroup"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/diagnosis"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/lock"
)

// call is the state of one Ensure: the requested images, and the registries that did not respond.
type call struct {
	*Supply
	requests map[string]Request
	slots    chan struct{} // one for each image that may be built concurrently

	reporting sync.Mutex
	progress  func(engine.ImageProgress)

	mu         sync.Mutex
	tasks      map[string]*task
	registries map[string]error // registries that did not respond, with the reason
}

// task is an image that is being provided.
type task struct {
	ref     string
	done    chan struct{}
	waitsOn *task // its base image, while that is being provided
	id      string
	err     error
}

func newCall(s *Supply, progress func(engine.ImageProgress)) *call {
	return &call{Supply: s, requests: map[string]Request{}, slots: make(chan struct{}, s.options.Workers), progress: progress,
		tasks: map[string]*task{}, registries: map[string]error{}}
}

// all processes the requests in parallel. The first failure cancels the others.
func (c *call) all(ctx context.Context, requests []Request) (map[string]string, error) {
	for _, r := range requests {
		if other, ok := c.requests[r.Ref]; ok {
			r = merge(other, r)
		}
		c.requests[r.Ref] = r
	}
	group, ctx := errgroup.WithContext(ctx)
	var mu sync.Mutex
	ids := map[string]string{}
	for ref := range c.requests {
		group.Go(func() error {
			id, err := c.ensure(ctx, nil, ref)
			if err != nil {
				return err
			}
			mu.Lock()
			defer mu.Unlock()
			ids[ref] = id
			return nil
		})
	}
	if err := group.Wait(); err != nil {
		return nil, err
	}
	return ids, nil
}

// ensure provides an image, once per call. by is the task that needs it, or nil for a request.
func (c *call) ensure(ctx context.Context, by *task, ref string) (string, error) {
	c.mu.Lock()
	t, started := c.tasks[ref]
	if !started {
		t = &task{ref: ref, done: make(chan struct{})}
		c.tasks[ref] = t
	}
	if by != nil {
		for on := t; on != nil; on = on.waitsOn {
			if on == by {
				c.mu.Unlock()
				return "", fmt.Errorf("image %s depends on itself, through %s", by.ref, ref)
			}
		}
		by.waitsOn = t
		defer func() { c.mu.Lock(); by.waitsOn = nil; c.mu.Unlock() }()
	}
	c.mu.Unlock()
	if started {
		select {
		case <-t.done:
			return t.id, t.err
		case <-ctx.Done():
			return "", ctx.Err()
		}
	}
	defer close(t.done)
	request, ok := c.requests[ref]
	if !ok {
		request = Request{Ref: ref}
	}
	var how string
	t.id, how, t.err = c.obtain(ctx, t, request)
	if t.err != nil {
		t.err = explain(t.err)
		return "", t.err
	}
	c.say(engine.ImageProgress{Image: ref, Stage: engine.StageReady, Text: how})
	return t.id, nil
}

// The ways in which an image was provided.
const (
	present      = engine.ImagePresent
	pulled       = "pulled"
	built        = "built"
	bootstrapped = "bootstrapped"
	imported     = "imported"
)

func (c *call) obtain(ctx context.Context, t *task, r Request) (id, how string, err error) {
	if name, ok := images.Own(r.Ref); ok {
		if name == images.Node {
			return c.node(ctx, r)
		}
		return c.ownFolder(ctx, t, r, name)
	}
	if r.Ref == Base && r.Build == nil && r.Policy != "never" {
		return c.base(ctx, r)
	}
	return c.other(ctx, t, r)
}

func (c *call) say(p engine.ImageProgress) {
	if c.progress == nil {
		return
	}
	c.reporting.Lock()
	defer c.reporting.Unlock()
	c.progress(p)
}

// slot waits until an image may be built.
func (c *call) slot(ctx context.Context) (release func(), err error) {
	select {
	case c.slots <- struct{}{}:
		return func() { <-c.slots }, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

// lockImage prevents other processes from building the same image at the same time.
func (c *call) lockImage(ctx context.Context, ref, stage string) (release func(), err error) {
	held, err := lock.Acquire(ctx, c.options.LockDir, c.options.Address+" image "+ref, func(h lock.Holder) {
		c.say(engine.ImageProgress{Image: ref, Stage: stage, Text: fmt.Sprintf("process %d is building it; waiting for it to finish", h.PID)})
	})
	if err != nil {
		return nil, fmt.Errorf("image %s: %w", ref, err)
	}
	return func() { _ = held.Release() }, nil // the system releases it when the process ends
}

// find returns an image, or nil without an error if it does not exist.
func (s *Supply) find(ctx context.Context, ref string) (engine.Image, bool, error) {
	image, err := s.engine.Image(ctx, ref)
	if errors.Is(err, engine.ErrNotFound) {
		return engine.Image{}, false, nil
	}
	return image, err == nil, err
}

// found returns the image for a name. For ddsctl/node, this is the image of this executable, or the most recent one if
// there is none.
func (s *Supply) found(ctx context.Context, ref string) (engine.Image, bool, error) {
	if own, err := s.Reference(ref); err == nil && own != ref {
		if image, found, err := s.find(ctx, own); found || err != nil {
			return image, found, err
		}
	}
	return s.find(ctx, ref)
}

// explain puts the advice for a known cause before the general one of the step that has failed.
func explain(err error) error {
	if diagnosis.LacksSpace(err) { // unless the engine has reported it, it can be any disk
		err = hint.Wrap(err, "free some disk space: `ddsctl doctor` and `docker system df` show where it is missing")
	}
	return diagnosis.Prefer(err)
}
