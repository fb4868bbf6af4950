// Package stoppable lets a context end a sleep or abandon a call, and stops a command together with its child processes.
// All layers may import it.
package stoppable

import (
	"context"
	"time"
)

// Sleep waits for d, or until ctx ends. It returns the error of ctx.
func Sleep(ctx context.Context, d time.Duration) error {
	if d > 0 {
		select {
		case <-time.After(d):
		case <-ctx.Done():
		}
	}
	return ctx.Err()
}
