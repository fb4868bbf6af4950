package client

import (
	"context"
	"errors"
	"time"

	"github.com/ddsctl/ddsctl/runtime/control"
)

const methodHold = "traffic.hold"

// OwnerTimeout is how long the client of a temporary lab goes on without a connection to its owner.
const OwnerTimeout = 45 * time.Second

// ErrOwnerGone is why the client of a temporary lab has ended by itself.
var ErrOwnerGone = errors.New("the command that started this lab has ended, so its traffic ends too")

// Owner tells the client of a temporary lab whether the command that started the lab still exists. That command keeps
// a call open, which ends with its process however it dies, but not if it is suspended.
type Owner struct {
	calls chan int // +1 if a call begins, and -1 if it ends
	ended chan struct{}
}

// NewOwner returns an Owner that has not connected yet.
func NewOwner() *Owner { return &Owner{calls: make(chan int), ended: make(chan struct{})} }

// Handlers returns the method that the owner calls, for control.Serve. It needs Watch to be running.
func (o *Owner) Handlers() control.Handlers {
	return control.Handlers{methodHold: control.Func(func(ctx context.Context, _ struct{}) (struct{}, error) {
		o.count(+1)
		defer o.count(-1)
		<-ctx.Done()
		return struct{}{}, ctx.Err()
	})}
}

func (o *Owner) count(change int) {
	select {
	case o.calls <- change:
	case <-o.ended:
	}
}

// Watch returns ErrOwnerGone once no call has been open for OwnerTimeout, or nil if ctx ends first.
func (o *Owner) Watch(ctx context.Context) error {
	defer close(o.ended)
	for open := 0; ; {
		var expired <-chan time.Time
		if open == 0 {
			expired = time.After(OwnerTimeout)
		}

		select {
		case change := <-o.calls:
			open += change
		case <-expired:
			return ErrOwnerGone
		case <-ctx.Done():
			return nil
		}
	}
}

// Hold keeps the client of a temporary lab running. It blocks until ctx or the connection ends.
func (c *Client) Hold(ctx context.Context) error { return c.to.Call(ctx, methodHold, struct{}{}, nil) }
