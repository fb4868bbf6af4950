package proxy

import (
	"errors"
	"sync"
)

// call is what the direction of the responses needs to know about a request. It is zero for nearly all.
type call struct {
	hit     *hit
	method  string // HEAD or CONNECT
	discard bool   // the client does not get the response
	instead []byte // but this
	// surplus is set in Redis if the call is an EXEC whose transaction contains the probe. It is the place of the
	// probe's result, counted from the end and from 1.
	surplus int
	// rollsBack is set in PostgreSQL if the proxy sends a ROLLBACK after this call.
	rollsBack bool
	// unsettled are requests that some rules see only with their response.
	unsettled []unsettled
}

func (c call) isOrdinary() bool {
	return c.hit == nil && c.method == "" && !c.discard && c.unsettled == nil && c.surplus == 0
}

// polls reports whether the call is a command of Redis that waits for data.
func (c call) polls() bool { return len(c.unsettled) > 0 && c.unsettled[0].protocol == "redis" }

// unsettled is a request whose response decides whether a rule selects it.
type unsettled struct {
	request
	index int // in PostgreSQL: its place among the statements that have one response
}

// maxCalls limits the calls that are not zero and wait for their responses.
const maxCalls = 100_000

// calls pairs requests with responses by counting both, so that a pipeline of any length fits.
type calls struct {
	mu             sync.Mutex
	sent, answered uint64
	special        map[uint64]call
	begun          bool // the oldest call's response has begun
	overlapped     bool // a request has not waited for the response before it
}

// describe sets the call of the next request.
func (q *calls) describe(c call) error {
	if c.isOrdinary() {
		return nil
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(q.special) >= maxCalls {
		return errors.New("too many requests wait for their responses")
	}
	if q.special == nil {
		q.special = map[uint64]call{}
	}
	q.special[q.sent] = c
	return nil
}

// send adds a request. Call it before its last byte is written.
func (q *calls) send(c call) error {
	err := q.describe(c)
	q.mu.Lock()
	defer q.mu.Unlock()
	q.overlapped = q.overlapped || q.awaited()
	q.sent++
	return err
}

// awaited reports whether a request has no part of its response yet. The caller holds the mutex.
func (q *calls) awaited() bool {
	open := q.sent - q.answered
	return open > 1 || open == 1 && !q.begun
}

// pipelined reports whether the client has sent a request, the next one included, before it had the previous response.
func (q *calls) pipelined() bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.overlapped || q.awaited()
}

// hasOverlapped is pipelined without the next request.
func (q *calls) hasOverlapped() bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.overlapped
}

// doubt notes other evidence that the client pipelines.
func (q *calls) doubt() {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.overlapped = true
}

// begin notes that a response begins. If no request is open, it belongs to one from before the proxy.
func (q *calls) begin() {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.begun = true
	q.overlapped = q.overlapped || q.answered == q.sent
}

// oldest returns the call that the next response belongs to.
func (q *calls) oldest() call {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.special[q.answered]
}

// forgetOldest makes the oldest call an ordinary one.
func (q *calls) forgetOldest() {
	q.mu.Lock()
	defer q.mu.Unlock()
	delete(q.special, q.answered)
}

// answer removes the oldest request, if there is one.
func (q *calls) answer() {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.begun = false
	if q.answered < q.sent {
		delete(q.special, q.answered)
		q.answered++
	}
}

// abandon forgets the open requests, and gives their hits back.
func (q *calls) abandon(reason string) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, c := range q.special {
		c.hit.miss(reason)
	}
	clear(q.special)
	q.answered, q.begun = q.sent, false
}

func (q *calls) hasSent() bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.sent > 0
}

func (q *calls) empty() bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.answered == q.sent
}
