package docker

import (
	"context"
	"sync"

	"github.com/moby/moby/api/types/system"
	"github.com/moby/moby/client"
)

// remembered is a fact about the engine that is expensive to ask for: Docker starts several programs to answer.
type remembered[T any] struct {
	mu    sync.Mutex
	value *T
}

// get calls ask unless an earlier call has succeeded. Concurrent callers wait for each other.
func (r *remembered[T]) get(ask func() (T, error)) (T, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.value != nil {
		return *r.value, nil
	}

	value, err := ask()
	if err == nil {
		r.value = &value
	}
	return value, err
}

// systemInfo returns the engine's description of itself. Its counts of containers and images may be old.
func (c *Client) systemInfo(ctx context.Context) (system.Info, error) {
	return c.info.get(func() (system.Info, error) {
		result, err := c.api.Info(ctx, client.InfoOptions{})
		return result.Info, err
	})
}
