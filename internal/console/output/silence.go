package output

import (
	"sync/atomic"
	"time"
)

// Silence measures how long a command has printed nothing. The progress displays of a command share one, so that
// several short waits in a row count as one. It is safe for concurrent use.
type Silence struct {
	// Allowed turns the reminders off, for output that another display shows.
	Allowed bool

	since atomic.Pointer[time.Time]
}

// Break notes that something was printed.
func (s *Silence) Break() { s.since.Store(new(time.Now())) }

// length returns the time since the last Break, or else since the first call.
func (s *Silence) length() time.Duration {
	s.since.CompareAndSwap(nil, new(time.Now()))
	return time.Since(*s.since.Load())
}
