package history

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"sync"
	"time"
)

// Recorder writes a history as it happens. It is safe for concurrent use.
type Recorder struct {
	now func() time.Time

	mu    sync.Mutex
	to    *json.Encoder
	start time.Time
	next  time.Duration // the earliest time of the next event
	err   error
	count int
}

// NewRecorder returns a Recorder that writes to w and uses the clock now (time.Now if it is nil). Times start at 0 with
// this call.
func NewRecorder(w io.Writer, now func() time.Time) *Recorder {
	if now == nil {
		now = time.Now
	}
	return &Recorder{now: now, to: json.NewEncoder(w), start: now()}
}

// End records the end of an operation with its result, and the error if it did not succeed.
type End func(outcome Type, got Operation, err error)

// Invoke records the start of a client's operation, and returns the function that records its end.
func (r *Recorder) Invoke(client int, node string, asked Operation) End {
	r.write(Event{Type: Invoke, Client: client, Operation: asked, Node: node})
	return func(outcome Type, got Operation, err error) {
		got.Function, got.Key = asked.Function, asked.Key
		event := Event{Type: outcome, Client: client, Operation: got, Node: node}
		if err != nil {
			event.Error = err.Error()
		}
		r.write(event)
	}
}

func (r *Recorder) write(e Event) {
	r.mu.Lock()
	defer r.mu.Unlock()
	// The time is read while the lock is held, so that the lines are in the order of their times.
	// These all differ: with a coarse clock, as on Windows, consecutive operations would count as concurrent.
	e.Time = max(r.now().Sub(r.start), r.next)
	r.next = e.Time + 1
	if r.err == nil {
		if err := r.to.Encode(e); err != nil {
			r.err = fmt.Errorf("write the history: %w", err)
		}
	}
	r.count++
}

// Err returns the first write error, or nil. A history with a gap must not be checked.
func (r *Recorder) Err() error {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.err
}

// Count returns the number of recorded events.
func (r *Recorder) Count() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.count
}

// ErrRefused marks an error after which the operation certainly did not happen: a refused connection, a condition that
// was false, or a refusal by the server.
var ErrRefused = errors.New("refused")

// OutcomeOf returns how an operation ended: OK without an error, Fail if it was certainly refused, and Info otherwise.
// After a timeout or a lost connection, it is unknown whether the operation took effect.
func OutcomeOf(err error) Type {
	switch {
	case err == nil:
		return OK
	case errors.Is(err, ErrRefused):
		return Fail
	default:
		return Info
	}
}
