//go:build linux

package takeover

import (
	"context"
	"maps"
	"net/netip"
	"slices"
	"time"

	"golang.org/x/sys/unix"

	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// This file takes the proxy out of all connections, before the wire ends.

// Event is the fate of a connection that cannot be handed back at once.
type Event struct {
	From, To netip.AddrPort
	Fate     wire.DrainFate
}

const (
	drainInterval = 2 * strayTime
	// A connection that must be reset is first given pauseTimeout to fall silent for pause, because it is then unlikely
	// to be in a transaction. After that, any moment between two requests will do.
	pause, pauseTimeout = 500 * time.Millisecond, 3 * time.Second
	// minAttempts is how often a connection is offered back, however short the limit is.
	minAttempts = 5
)

// Drain hands back each connection as soon as it can. It resets one that was altered when it is idle, and all that are
// left at the limit. No link may have a fault, and the rules must still be in place.
func (p *Proxy) Drain(ctx context.Context, limit time.Duration, report func(Event)) {
	begin := time.Now()
	fates := map[*connection]wire.DrainFate{}
	for attempt := 1; ; attempt++ {
		p.tidy(0)
		left, waited := p.remaining(), time.Since(begin)
		if len(left) == 0 {
			return
		}
		overdue := waited >= limit && attempt >= minAttempts
		for _, c := range left {
			if was := fates[c]; was == "" || was == wire.Awaited {
				if fates[c] = c.leave(waited, overdue); fates[c] != was && fates[c] != "" {
					report(Event{From: c.from, To: c.to, Fate: fates[c]})
				}
			}
		}
		if stoppable.Sleep(ctx, drainInterval) != nil {
			for _, c := range left {
				p.filter(c, everything, c.client, c.server)
			}
			return
		}
		for _, c := range left {
			p.relieve(c)
		}
	}
}

func (p *Proxy) remaining() []*connection {
	p.mu.Lock()
	defer p.mu.Unlock()
	return slices.DeleteFunc(slices.Collect(maps.Values(p.connections)), func(c *connection) bool { return c.returned })
}

// leave resets the connection if its time has come. It returns "" if there is nothing to tell.
func (c *connection) leave(waited time.Duration, overdue bool) wire.DrainFate {
	idle := !c.client.isClogged() && !c.server.isClogged() && !c.proxy.Busy()
	paused := overdue || waited >= pause && min(c.client.silentFor(), c.server.silentFor()) >= pause
	open := c.client.info().State == unix.BPF_TCP_ESTABLISHED // otherwise the caller does not use it again
	mustBeReset := open && c.proxy.Altered()
	switch {
	case idle && paused && !open:
		c.cancel()
	case idle && mustBeReset && (paused || waited >= pauseTimeout):
		c.cancel()
		return wire.ResetAltered
	case overdue:
		c.cancel()
		return wire.ResetBusy
	case waited >= 2*pause:
		return wire.Awaited
	}
	return ""
}

// relieve stops taking data for a receiver that is slower than its sender, or the proxy would never be empty. The
// sender repeats that data when the connection has been handed back.
func (p *Proxy) relieve(c *connection) {
	for from, to := range map[*socket]*socket{c.client: c.server, c.server: c.client} {
		if c.proxy.Altered() || to.info().State != unix.BPF_TCP_ESTABLISHED { // it has to finish in the proxy
			p.filter(c, everything, from)
		} else if to.isClogged() {
			p.filter(c, noData, from)
		}
	}
}

// filter sets the filter of sockets, unless their connection is being handed back.
func (p *Proxy) filter(c *connection, filter []unix.SockFilter, sockets ...*socket) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, s := range sockets {
		if c.leaving == nil && !c.returned {
			_ = s.accept(filter) // it may be closed
		}
	}
}

// silentFor returns the time since the socket has last received data.
func (s *socket) silentFor() time.Duration {
	return time.Duration(s.info().Last_data_recv) * time.Millisecond
}

// Leave hands back the connections that it can at once, and resets the others. The rules must still be in place.
func (p *Proxy) Leave() {
	p.Set(nil)
	p.Drain(context.Background(), 0, func(e Event) {
		p.log.Warn("a connection was not handed back", "from", e.From, "to", e.To, "fate", e.Fate)
	})
	p.stop()
	p.running.Wait()
}
