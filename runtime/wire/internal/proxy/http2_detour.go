package proxy

import (
	"bytes"
	"context"
	"sync"
)

// maxHeldFrames limits the frames that wait in a detour. Beyond it, the whole connection waits.
const maxHeldFrames = 256

// detour passes on the frames of one direction of a stream in a goroutine, so that other streams need not wait.
type detour struct {
	to     *end
	first  func() // is called before the first frame is sent
	send   func(frame) error
	frames chan frame

	mu      sync.Mutex
	running bool
}

func newDetour(to *end, first func(), send func(frame) error) *detour {
	return &detour{to: to, first: sync.OnceFunc(first), send: send, frames: make(chan frame, maxHeldFrames)}
}

func (d *detour) push(ctx context.Context, f frame) error {
	f.data = bytes.Clone(f.data)
	select {
	case d.frames <- f:
	case <-ctx.Done():
		return ctx.Err()
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	if !d.running {
		d.running = true
		d.to.detours.Go(d.drain)
	}
	return nil
}

func (d *detour) drain() {
	d.first()
	for d.hasMore() {
		// An error in writing also ends the reading.
		_ = d.send(<-d.frames)
		_ = d.to.flush()
	}
}

func (d *detour) hasMore() bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.running = len(d.frames) > 0
	return d.running
}
