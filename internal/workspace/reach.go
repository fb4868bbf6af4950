package workspace

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// contact remembers whether the engine responds.
type contact struct {
	mu      sync.Mutex
	reached bool
	failure error     // the last one
	retry   time.Time // until then, the failure is repeated without a request
}

// Reach is Engine for a command's first request. It also checks that the engine responds, and says so if that takes
// long. If it does not, the error is engine.ErrUnreachable or engine.ErrPermission.
func (ws *Workspace) Reach(ctx context.Context) (Engine, error) {
	client, err := ws.Engine(ctx)
	if err != nil {
		return nil, err
	}
	if reached, failure := ws.contact.known(); reached || failure != nil {
		return client, failure
	}

	if !ws.InCluster() { // a cluster's credential plugin may be asking for a password
		defer ws.Connecting("the container engine at " + client.Address())()
	}
	began := time.Now()
	err = client.Ping(ctx)
	ws.contact.note(began, err)
	return client, err
}

// known returns neither if the engine has to be asked.
func (c *contact) known() (reached bool, failure error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if time.Now().Before(c.retry) {
		return false, c.failure
	}
	return c.reached, nil
}

// note records the result of a request. An engine that took long to fail is not asked again at once, so that a command
// with several steps waits for one timeout only.
func (c *contact) note(began time.Time, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	switch {
	case err == nil:
		c.reached, c.retry = true, time.Time{}
	case errors.Is(err, engine.ErrUnreachable):
		c.reached, c.failure, c.retry = false, err, time.Now().Add(time.Since(began)/2)
	}
}
