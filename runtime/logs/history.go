package logs

import (
	"context"
	"errors"
	"slices"

	"golang.org/x/sync/errgroup"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// history prints the existing lines of all containers, ordered by time. It reads a log only as fast as it prints it, so
// logs do not have to fit into memory.
func (c *copier) history(ctx context.Context, containers []engine.Container) error {
	group, ctx := errgroup.WithContext(ctx)
	streams := make([]chan line, len(containers))
	failed := make([]*unreadable, len(containers))
	for i, container := range containers {
		streams[i] = make(chan line) // no queue, because a line can be long
		read := func() error {
			spec := engine.LogSpec{Tail: c.options.Tail, Since: c.options.Since}
			if spec.Tail == 0 { // following must still know where the existing lines end
				spec.Tail = 1
				return c.read(ctx, container, spec, func(l line) error { c.passed(container, l); return nil })
			}
			return c.read(ctx, container, spec, func(l line) error {
				select {
				case streams[i] <- l:
					return nil
				case <-ctx.Done():
					return ctx.Err()
				}
			})
		}
		group.Go(func() error {
			defer close(streams[i])
			if err := read(); !errors.As(err, &failed[i]) {
				return err
			}
			return nil
		})
	}
	group.Go(func() error { return c.merge(containers, streams) })
	if err := group.Wait(); err != nil {
		return err
	}

	failed = slices.DeleteFunc(failed, func(u *unreadable) bool { return u == nil })
	for _, u := range failed {
		if len(failed) == len(containers) {
			return u
		}
		if err := c.warn(u); err != nil {
			return err
		}
	}
	return nil
}

// merge prints the earliest of the streams' next lines until all streams have ended.
func (c *copier) merge(containers []engine.Container, streams []chan line) error {
	next := make([]*line, len(streams))
	ended := make([]bool, len(streams))
	for {
		first := -1
		for i, stream := range streams {
			if next[i] == nil && !ended[i] {
				if l, ok := <-stream; ok {
					next[i] = &l
				} else {
					ended[i] = true
				}
			}
			if next[i] != nil && (first < 0 || next[i].time.Before(next[first].time)) {
				first = i
			}
		}
		if first < 0 {
			return nil
		}
		if err := c.write(containers[first], *next[first]); err != nil {
			return err
		}
		next[first] = nil
	}
}
