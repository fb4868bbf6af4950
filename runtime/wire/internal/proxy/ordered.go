package proxy

import (
	"cmp"
	"context"
	"errors"
	"io"
	"slices"
	"sync/atomic"
	"time"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

// This file contains what the protocols share in which responses have the order of their requests.

// ordered is a connection of such a protocol.
type ordered struct {
	*Connection
	ctx                 context.Context
	requests, responses *flow
	calls               calls
	released            time.Time // when the last held request went on
	// passWhole passes one message, and notes nothing.
	passWhole func(*flow) error
	aligned   bool // the parser of the requests is known to have begun at one
	behind    bool // the latest wait for earlier responses was in vain

	answersItself bool          // the proxy sends an error without a response of the server to mark its place
	probe         *probe        // nil if the protocol has none
	probed        chan struct{} // is closed when its answer has come
	sure          atomic.Bool   // calls has all open requests
	unread        atomic.Bool   // a direction is passed on unread, so no further request is hit
	// explain tells a rule why that is so. It is nil if the protocol has ended on purpose, as for a WebSocket.
	explain atomic.Pointer[func(*Rule)]
}

func newOrdered(ctx context.Context, c *Connection, passWhole func(*flow) error) *ordered {
	o := &ordered{
		Connection: c, ctx: ctx, probed: make(chan struct{}),
		passWhole: passWhole, aligned: !c.Joined || c.Earlier.Boundary,
		requests: newFlow(ctx, c.Client, c.Server), responses: newFlow(ctx, c.Server, c.Client),
	}
	o.sure.Store(!c.Joined)
	c.waiting = &o.calls
	busy := func() bool { return !o.calls.empty() && !o.calls.oldest().polls() }
	c.busy.Store(&busy)
	return o
}

// directions returns the halves of a protocol that reads a message of the client, or of the server, with each call.
func (o *ordered) directions(request, response func() error) directions {
	return directions{
		requests:  func() error { return o.passRequests(request) },
		responses: func() error { return o.passResponses(response) },
	}
}

// nextRequest waits for the next message of the client. Its beginning is withheld only while a rule could select it.
func (o *ordered) nextRequest() error {
	f := o.requests
	if _, err := f.peek(1); err != nil {
		return err
	}
	if o.unread.Load() {
		return errSwitched
	}
	o.behind = o.behind && !o.calls.empty()
	f.patience = 0
	if len(o.Rules()) > 0 {
		f.patience = decisionTimeout
	}
	return nil
}

// stopReading passes the rest of the connection on unread, for a reason that each rule is told. It returns errSwitched.
func (o *ordered) stopReading(explain func(*Rule)) error {
	if !o.unread.Swap(true) {
		o.explain.Store(&explain)
	}
	return errSwitched
}

// passRest passes on the rest of a flow whose parser has ended with an error, unless the connection is broken.
func (o *ordered) passRest(f *flow, err error) error {
	switch {
	case errors.Is(err, errMalformed):
		_ = o.stopReading(func(r *Rule) { r.PassedOver(unparsed) })
	case errors.Is(err, errSwitched):
		o.unread.Store(true)
	case errors.Is(err, io.EOF):
		return f.passAll()
	default:
		return err
	}
	for f.keeping = false; ; {
		if explain := o.explain.Load(); explain != nil {
			for _, r := range o.Rules() {
				(*explain)(r)
			}
		}
		if err := f.pass(int64(f.buffered())); err != nil {
			return err
		}
		if err := f.fill(); err != nil {
			return err
		}
	}
}

// holdRequest holds the next request, if that is the hit's action, and the bytes that the flow keeps before it.
func (o *ordered) holdRequest(h *hit) error {
	if h.action() != wire.ActionHoldRequest {
		return nil
	}
	if err := o.requests.flushUnlessKept(); err != nil {
		return err
	}
	err := h.hold(o.ctx)
	o.released = time.Now()
	if !h.fault.Drop && o.serverEnded() {
		h.undelivered(serverClosed)
	}
	return err
}

// passRequests calls next for each request. If the caller has left during a hold, the server learns that only after it
// has answered, or after lateEffectTimeout.
func (o *ordered) passRequests(next func() error) error {
	var err error
	for err == nil {
		if err = o.nextRequest(); err == nil {
			err = next()
		}
	}
	err = o.passRest(o.requests, err)
	if !errors.Is(err, errBroken) {
		_ = awaitFalse(o.ctx, func() bool { // the connection ends anyway
			return time.Since(o.released) < lateEffectTimeout && !o.calls.empty() && !o.serverEnded()
		})
	}
	return err
}

// endResponse notes that a response has been passed. A call stays open until the client has been sent all of it, unless
// the next response is there already.
func (o *ordered) endResponse() (err error) {
	o.calls.begin()
	if o.responses.buffered() == 0 {
		err = o.responses.flush()
	}
	o.calls.answer()
	return err
}

// respond applies a hit to the response that has begun to arrive. pass passes all of it.
func (o *ordered) respond(h *hit, pass func() error) error {
	switch h.action() {
	case wire.ActionHoldResponse:
		if err := o.responses.flush(); err != nil {
			return err
		}
		if err := h.hold(o.ctx); err != nil {
			return err
		}
	case wire.ActionLoseResponse:
		o.altered.Store(true)
		// A response whose end cannot be found is lost when the fault is healed.
		server := o.responses.from
		stop := context.AfterFunc(h.active, func() { _ = server.SetReadDeadline(time.Now()) })
		defer stop()
		_ = o.divert(io.Discard, pass) // the connection ends anyway
		h.count()
		return errBroken
	case wire.ActionPieces:
		h.count()
		if h.fault.Drop {
			return o.breakOff(h, pass)
		}
		write := func(piece []byte) error {
			_, err := o.Client.Write(piece)
			return err
		}
		return o.divert(&pieces{hit: h, ctx: o.ctx, write: write}, pass)
	}
	return pass()
}

// breakOff sends a response in pieces, and closes the connection in the middle of the last one. Unlike after a reset,
// the client can only notice that by the response's length.
func (o *ordered) breakOff(h *hit, pass func() error) error {
	o.altered.Store(true)
	var withheld []byte
	write := func(piece []byte) error {
		half := len(piece) / 2
		_, err := o.Client.Write(append(withheld, piece[:half]...))
		withheld = slices.Clone(piece[half:])
		return err
	}
	if err := o.divert(&pieces{hit: h, ctx: o.ctx, write: write}, pass); err != nil {
		return err
	}
	if err := o.Client.CloseWrite(); err != nil {
		return err
	}
	return o.responses.divert(io.Discard)
}

// divert sends the part of the responses that pass passes to another writer.
func (o *ordered) divert(to io.Writer, pass func() error) error {
	if err := o.responses.divert(to); err != nil {
		return err
	}
	err := pass()
	if err := o.responses.divert(o.Client); err != nil {
		return err
	}
	return err
}

// defaultPause is the time between two pieces.
const defaultPause = 10 * time.Millisecond

// pieces writes 1, 2, 4, ... bytes at a time, with pauses. What follows the first 32 kB is not slowed down.
type pieces struct {
	hit   *hit
	ctx   context.Context
	write func(piece []byte) error
	size  int  // of the last piece
	begun bool // a piece was written
}

func (p *pieces) Write(data []byte) (int, error) {
	for rest := data; len(rest) > 0; {
		n := len(rest)
		if p.size < bufferSize {
			p.size = max(1, 2*p.size)
			n = min(n, p.size)
			if err := p.pause(); err != nil {
				return 0, err
			}
		}
		if err := p.write(rest[:n]); err != nil {
			return 0, err
		}
		rest = rest[n:]
	}
	return len(data), nil
}

func (p *pieces) pause() error {
	if !p.begun {
		p.begun = true
		return nil
	}
	return p.hit.wait(p.ctx, cmp.Or(p.hit.delay, defaultPause))
}
