package traffic

import (
	"context"
	"errors"
	"time"

	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/scenarios/traffic/protocol"
)

// worker sends one request at a time over its link.
type worker struct {
	engine   *engine
	target   *target
	link     *link
	recorder *recorder
	part     int

	drawer  *drawer
	request protocol.Request
	answer  protocol.Answer
	ending  ending
	backoff time.Duration
	// enoughOf are the kinds of errors of which the engine needs no more responses.
	enoughOf []string
}

// run sends requests until no more become due, or ctx ends.
func (w *worker) run(ctx context.Context) {
	if w.engine.open {
		w.open(ctx)
	} else {
		w.closed(ctx)
	}
}

// open sends the requests of an open loop. Outside a pool, it opens a connection only for a request that it has taken:
// a server with few workers waits on a connection that sends nothing, and serves nobody else in that time.
func (w *worker) open(ctx context.Context) {
	for more := true; more; {
		if w.link.standing() {
			more = w.serveNext(ctx)
		} else {
			more = w.connect(ctx)
		}
	}
}

// serveNext waits for a request and sends it. It returns false once the queue is closed and empty.
func (w *worker) serveNext(ctx context.Context) bool {
	if _, ok := <-w.target.queue.ready; !ok {
		return false
	}
	w.serve(ctx, w.target.queue.take())
	w.engine.leave(w.target)
	if g := w.target.growth; g != nil && w.link.streams == 1 && g.hasSurplus() {
		w.link.hangUp()
	}
	return true
}

// connect waits until a connection is needed, and tries to open it. It returns false once the queue is closed and
// empty.
func (w *worker) connect(ctx context.Context) bool {
	t := w.target
	if t.growth != nil {
		t.growth.park(&t.busy)
	}
	var fill <-chan struct{}
	if t.pool != nil && !w.engine.over.Load() {
		fill = t.pool.fill
	}
	select {
	case <-fill:
		return w.connectInAdvance(ctx)
	default: // in a pool, requests go to the workers that are connected
	}
	select {
	case <-fill:
		return w.connectInAdvance(ctx)
	case _, ok := <-t.queue.ready:
		return ok && w.connectFor(ctx, t.queue.take())
	}
}

func (w *worker) connectInAdvance(ctx context.Context) bool {
	if err := w.link.connect(ctx); err != nil {
		return w.linger(ctx, err)
	}
	w.backoff = 0
	return true
}

// connectFor opens a connection for a request, and sends it.
func (w *worker) connectFor(ctx context.Context, due time.Duration) bool {
	if w.wanted(due) {
		if err := w.link.connect(ctx); err != nil {
			w.giveUp(due, err)
			return w.linger(ctx, err)
		}
		w.backoff = 0
	}
	w.serve(ctx, due)
	w.engine.leave(w.target)
	return true
}

// wanted reports whether a request that has waited is still to be sent.
func (w *worker) wanted(due time.Duration) bool {
	return !w.engine.discard.Load() && w.engine.clock.now()-due <= w.engine.timeout
}

// giveUp handles a request for which no connection could be opened. If the target has other connections, the request
// waits for one of them. Otherwise it fails with the reason, at its own timeout at the latest.
func (w *worker) giveUp(due time.Duration, why error) {
	e := w.engine
	switch {
	case e.discard.Load():
		w.recorder.cancel(due)
	case w.wanted(due) && w.target.connected.Load() > 0 && w.target.queue.putBack(due):
		return
	default:
		w.record(due, -1, min(e.clock.now(), due+e.timeout), why)
	}
	e.leave(w.target)
}

// Bounds of the backoff after a failed connection attempt. The upper bound limits how long the return of a target can
// go unnoticed, and how many attempts per second a target that stays down receives (a few hundred).
const (
	minBackoff        = 5 * time.Millisecond
	maxBackoff        = 100 * time.Millisecond
	backoffConnection = 2 * time.Millisecond // for each connection to the target, if there are many
	longestBackoff    = 2 * time.Second
)

// linger waits for the backoff after a failed attempt to connect. While the target has no connection at all, due
// requests fail with the reason: at once, or at their own timeout if the target does not respond. It returns false once
// the queue is closed and empty.
func (w *worker) linger(ctx context.Context, why error) bool {
	timer := time.NewTimer(w.nextBackoff())
	defer timer.Stop()
	for {
		var queue chan struct{}
		if w.target.connected.Load() == 0 && (protocol.KindOf(why) != protocol.KindTimeout || w.engine.over.Load()) {
			queue = w.target.queue.ready
		}
		select {
		case <-timer.C:
			return true
		case <-ctx.Done():
			return true
		case _, ok := <-queue:
			if !ok {
				return false
			}
			if due := w.target.queue.take(); w.engine.discard.Load() {
				w.recorder.cancel(due)
			} else {
				w.record(due, -1, w.engine.clock.now(), why)
			}
			w.engine.leave(w.target)
		}
	}
}

func (w *worker) nextBackoff() time.Duration {
	most := min(max(maxBackoff, time.Duration(w.target.size.Load())*backoffConnection), longestBackoff)
	w.backoff = min(max(2*w.backoff, minBackoff), most)
	// The worker's number spreads the attempts, so that the workers do not all retry at the same time.
	return w.backoff - w.backoff/4*time.Duration(w.part%8)/8
}

// serve sends a request that is due.
func (w *worker) serve(ctx context.Context, due time.Duration) {
	e := w.engine
	now := e.clock.now()
	switch {
	case e.discard.Load():
		w.recorder.cancel(due)
	case now-due > e.timeout:
		w.recorder.add(e.expired(w.target, due))
	default:
		_, _ = w.send(ctx, due, now)
	}
}

// send sends one request and records how it ended. It returns the time at which it ended and the error.
func (w *worker) send(ctx context.Context, due, now time.Duration) (time.Duration, error) {
	e := w.engine
	drawn, again := false, false
	for attempt := 0; ; attempt++ {
		h, fresh, err := w.link.get(ctx)
		if fresh || err != nil {
			now = e.clock.now()
		}
		if err != nil {
			w.record(due, -1, now, err)
			return now, err
		}
		if !drawn {
			drawn = true
			if p := e.plan.Load(); w.drawer == nil || w.drawer.plan != p {
				w.drawer, w.request = newDrawer(p, w.target.index, w.part), protocol.Request{}
			}
			w.ending.operation = w.drawer.next(&w.request)
		}
		w.request.Now = e.clock.at(now)
		w.answer = protocol.Answer{}
		err = h.conn.Do(w.drawer.withCookies(ctx), &w.request, &w.answer)
		end := e.clock.now()
		if p := w.target.pool; p != nil {
			p.observe(h.conn, err)
		}
		w.link.answered(h, err)
		const staleAttempts = 3
		if err != nil && attempt < staleAttempts && errors.Is(err, protocol.ErrStale) { // nothing was sent
			now = end
			continue
		}
		if !again && !e.options.Workload.NoResend && errors.Is(err, protocol.ErrUnanswered) {
			now, again, w.ending.resent = end, true, true
			continue
		}
		if err == nil && w.drawer.passes != nil {
			err = w.drawer.stepped(w.answer.Response)
		}
		if err != nil && w.answer.Response != nil {
			err = w.keepFailed(err)
		}
		w.record(due, now, end, err)
		return end, err
	}
}

// record counts how a request ended. sent is negative if it was never sent.
func (w *worker) record(due, sent, end time.Duration, err error) {
	if err != nil {
		if w.engine.discard.Load() && protocol.KindOf(err) == protocol.KindCanceled || errors.Is(err, errLinkClosed) {
			w.recorder.cancel(due)
			w.ending.operation, w.ending.resent = 0, false
			return
		}
		w.ending.kind = protocol.KindOf(err)
	}
	w.ending.due, w.ending.sent, w.ending.end = due, sent, end
	w.ending.target, w.ending.err, w.ending.answer = w.target, err, &w.answer
	if sent < 0 {
		w.answer = protocol.Answer{}
	}
	w.recorder.add(&w.ending)
	w.ending.kind, w.ending.err, w.ending.operation, w.ending.resent = "", nil, 0, false
}

// closed sends one request after another.
func (w *worker) closed(ctx context.Context) {
	e := w.engine
	now := e.clock.now()
	answered := false // since the last broken connection
	for ctx.Err() == nil && !e.over.Load() {
		if e.paused.Load() {
			select {
			case <-e.held():
			case <-ctx.Done():
			}
			now = e.clock.now()
			continue
		}
		if !e.claim() {
			return
		}
		w.recorder.begin(now, now)
		end, err := w.send(ctx, now, now)
		e.inFlight.Add(-1)
		now = end
		switch {
		case err == nil:
			w.backoff, answered = 0, true
		case answered && protocol.Broken(err):
			answered = false // open the next connection immediately
		case protocol.Broken(err) && !w.link.standing():
			w.rest(ctx)
			now = e.clock.now()
		}
	}
}

// rest waits for the backoff, so that a target that refuses connections does not receive a million attempts per second.
func (w *worker) rest(ctx context.Context) {
	_ = stoppable.Sleep(ctx, w.nextBackoff())
}
