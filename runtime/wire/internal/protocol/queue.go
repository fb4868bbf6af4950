package protocol

import "errors"

// maxOpen limits the requests of one connection that wait for their responses.
const maxOpen = 8192

var errTooManyOpen = errors.New("too many requests wait for a response")

// queue contains what a Parser remembers about each open request, for protocols that respond in order. It numbers
// the requests from 1.
type queue[T any] struct {
	items []T
	first int    // the index of the oldest open request
	ended uint64 // the number of requests that were popped
}

func (q *queue[T]) len() int { return len(q.items) - q.first }

// push adds a request and returns its id.
func (q *queue[T]) push(item T) (uint64, error) {
	if q.len() == maxOpen {
		return 0, errTooManyOpen
	}
	if q.first >= q.len() {
		q.items, q.first = append(q.items[:0], q.items[q.first:]...), 0
	}
	q.items = append(q.items, item)
	return q.ended + uint64(q.len()), nil
}

// oldest returns the oldest open request, or nil. The pointer is valid until the next push.
func (q *queue[T]) oldest() *T {
	if q.len() == 0 {
		return nil
	}
	return &q.items[q.first]
}

// pop removes the oldest open request, which must exist, and returns its id.
func (q *queue[T]) pop() uint64 {
	q.first++
	q.ended++
	return q.ended
}

// keepNewest removes all open requests but the last n.
func (q *queue[T]) keepNewest(n int) {
	for q.len() > n {
		q.pop()
	}
}

// reportUnanswerable reports a request that gets no response. Its id is none that a queue returns.
func reportUnanswerable(o Observer, operation string) {
	o.Request(0, Request{Operation: operation, Blocking: true})
	o.Response(0, Response{Status: "noreply"})
}
