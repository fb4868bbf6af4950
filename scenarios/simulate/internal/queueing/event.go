package queueing

import "time"

// kind is the kind of an event.
type kind uint8

const (
	departs  kind = iota // a request leaves its caller; count is how often it was lost before
	reaches              // the request arrives at its node
	finishes             // the node has finished its own work on the request
	replies              // the response leaves the node; count is how often it was lost before
	returns              // the response arrives at the caller
	expires              // the caller's timeout for the response ends
	wearies              // the caller's timeout for a connection ends
	refuses              // the caller notices that the node is gone
	hedges               // the caller sends the request to one more node; count is the index of the call
	repeats              // the caller makes a failed call again
)

// ref refers to a job. When the job has ended, its slot is reused, and old references become invalid.
type ref struct {
	index int32
	life  uint32
}

// nobody is the caller of a client's own request.
var nobody = ref{index: -1}

type event struct {
	at    time.Duration
	order uint64 // order of events at the same time
	job   ref
	kind  kind
	count uint8
}

func (e *event) before(f *event) bool { return e.at < f.at || e.at == f.at && e.order < f.order }

// events is a heap of future events. Each node has four children, which makes the heap flatter than a binary one and
// keeps the children next to each other in memory.
type events struct {
	heap  []event
	count uint64
}

const children = 4

func (q *events) push(e event) {
	q.count++
	e.order = q.count
	q.heap = append(q.heap, e)
	i := len(q.heap) - 1
	for i > 0 {
		parent := (i - 1) / children
		if !e.before(&q.heap[parent]) {
			break
		}
		q.heap[i] = q.heap[parent]
		i = parent
	}
	q.heap[i] = e
}

func (q *events) pop() event {
	first, last := q.heap[0], q.heap[len(q.heap)-1]
	q.heap = q.heap[:len(q.heap)-1]
	n, i := len(q.heap), 0
	if n == 0 {
		return first
	}
	for {
		least := i*children + 1
		if least >= n {
			break
		}
		for c := least + 1; c < min(least+children, n); c++ {
			if q.heap[c].before(&q.heap[least]) {
				least = c
			}
		}
		if !q.heap[least].before(&last) {
			break
		}
		q.heap[i] = q.heap[least]
		i = least
	}
	q.heap[i] = last
	return first
}

// line is a FIFO queue of jobs in a ring buffer.
type line struct {
	refs        []ref
	head, count int
}

func (l *line) push(r ref) {
	if l.count == len(l.refs) {
		longer := make([]ref, max(8, 2*len(l.refs)))
		for i := range l.count {
			longer[i] = l.refs[(l.head+i)%len(l.refs)]
		}
		l.refs, l.head = longer, 0
	}
	l.refs[(l.head+l.count)%len(l.refs)] = r
	l.count++
}

func (l *line) pop() (ref, bool) {
	if l.count == 0 {
		return ref{}, false
	}
	r := l.refs[l.head]
	l.head = (l.head + 1) % len(l.refs)
	l.count--
	return r, true
}
