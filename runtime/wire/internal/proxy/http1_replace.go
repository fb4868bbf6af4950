package proxy

import (
	"bytes"
	"context"
	"errors"
	"os"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

// This file reconnects an HTTP/1 caller to the server in two cases: for a held request whose connection the server
// has closed, and for the second delivery of a duplicate. There is only one at a time, because a server with one worker
// accepts the next connection only after the last one has ended.

// replacement is what the two directions share for that. Of the two, the one that resets holding or repeating first
// decides whether the connection is replaced.
type replacement struct {
	upstream  upstream
	holding   atomic.Bool                // a request is held
	repeating atomic.Pointer[repetition] // a request waits for its second delivery
	// These tell the direction that waits that the other one is done.
	reconnected, repeated chan struct{}
	replaced              bool // the next response comes from a new connection
}

type repetition struct {
	hit  *hit
	text []byte
}

// upstream is the current connection to the server.
type upstream struct {
	mu   sync.Mutex
	conn Conn
	stop func() bool // nil as long as conn is the original one
}

func (u *upstream) current() Conn {
	u.mu.Lock()
	defer u.mu.Unlock()
	return u.conn
}

func (u *upstream) Write(data []byte) (int, error) { return u.current().Write(data) }

// replace closes the connection, and uses another one until ctx ends.
func (u *upstream) replace(ctx context.Context, conn Conn) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.stop != nil {
		u.stop()
	}
	_ = u.conn.Close() // nothing more is expected of it
	u.conn, u.stop = conn, context.AfterFunc(ctx, func() { _ = conn.SetDeadline(time.Now()) })
}

// release closes the connection, unless it is the original one.
func (u *upstream) release() {
	if u.stop != nil {
		u.stop()
		_ = u.conn.Close() // both directions have ended
	}
}

// dialTimeout limits the opening of another connection to the server.
const dialTimeout = 3 * time.Second

func (c *Connection) dial(ctx context.Context) (Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, dialTimeout)
	defer cancel()
	return c.Dial(ctx)
}

// holdOrReconnect holds the next request, if that is the hit's action. To the server, the connection looks idle in that
// time. If it closes it, the request gets a new one.
func (p *http1) holdOrReconnect(h *hit) error {
	if h.action() != wire.ActionHoldRequest {
		return nil
	}
	p.holding.Store(true)
	err := p.holdRequest(h)
	if open := p.holding.CompareAndSwap(true, false); open || err != nil {
		return err
	}
	conn, err := p.dial(p.ctx)
	if err != nil {
		h.undelivered(serverClosed + ", and accepts no other: " + err.Error())
		return errBroken
	}
	p.upstream.replace(p.ctx, conn)
	p.reconnected <- struct{}{}
	return nil
}

// isFarewell reports whether a response without a known request ends an idle connection. Otherwise it answers a request
// from before the proxy.
func (p *http1) isFarewell() bool {
	words := bytes.SplitN(p.responses.unread(), []byte(" "), 3)
	return p.sure.Load() || len(words) > 1 && string(words[1]) == "408"
}

// awaitReconnection waits until a held request has a new connection, and reads the responses from that one.
func (p *http1) awaitReconnection() error {
	p.altered.Store(true)
	_ = p.responses.from.(Conn).CloseWrite() // some servers wait for this; others are gone
	select {
	case <-p.reconnected:
		p.readReplacement()
		return nil
	case <-p.ctx.Done():
		return p.ctx.Err()
	}
}

func (p *http1) readReplacement() {
	p.responses.restart(p.upstream.current())
	p.replaced = true
}

const tooLarge = "the request is too large to be duplicated, or arrives too slowly"

// duplicate passes the request, and returns when the direction of the responses has sent it a second time.
func (p *http1) duplicate(h *hit, pass func() error) error {
	text, err := p.requests.keep(pass)
	if err != nil {
		return err
	}
	if text == nil {
		h.refuse(tooLarge)
		return nil
	}
	second := &repetition{hit: h, text: slices.Clone(text)}
	p.repeating.Store(second)
	if err := p.requests.flush(); err != nil {
		return err
	}
	select {
	case <-p.repeated:
		return nil
	case <-h.active.Done():
	case <-p.serverDone:
	case <-p.ctx.Done():
	}
	if !p.repeating.CompareAndSwap(second, nil) {
		<-p.repeated
	}
	return nil
}

// repeat leaves out the response that has begun to arrive, and sends its request again, if the hit asks for that. It
// reports whether it has done so.
func (p *http1) repeat(h *hit, switches bool, pass func() error) bool {
	second := p.repeating.Load()
	if second == nil || second.hit != h || !p.repeating.CompareAndSwap(second, nil) {
		return false
	}
	defer func() { p.repeated <- struct{}{} }()
	if switches {
		h.refuse("a request that switches to another protocol cannot be duplicated")
		return false
	}
	conn, err := p.dial(p.ctx)
	if err != nil {
		h.refuse("the server accepts no second connection for the duplicate: " + err.Error())
		return false
	}
	p.altered.Store(true)
	err = p.responses.drop(pass) // the second delivery follows whatever becomes of the first response
	firstEnded := !errors.Is(err, os.ErrDeadlineExceeded)
	p.upstream.replace(p.ctx, conn)
	p.readReplacement()
	if _, err := conn.Write(second.text); err != nil { // the caller learns it instead of a response
		h.refuse("the server has not taken the duplicate: " + err.Error())
	} else {
		h.countDuplicate(firstEnded)
	}
	return true
}

const closeHeader = "Connection: close\r\n"

// passHead passes the head of a response. After a replacement, it asks the caller to close its connection, which can no
// longer be handed back.
func (p *http1) passHead(h head, switches bool) error {
	f := p.responses
	if !p.replaced || switches {
		return f.pass(int64(h.size))
	}
	p.replaced = false
	_, firstLine, err := f.line(0)
	if err == nil {
		err = f.pass(int64(firstLine))
	}
	if err == nil {
		err = f.insert([]byte(closeHeader))
	}
	if err != nil {
		return err
	}
	return f.pass(int64(h.size - firstLine))
}
