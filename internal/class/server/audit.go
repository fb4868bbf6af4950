package server

import (
	"encoding/json"
	"io"
	"sync"
	"time"
)

// Entry is a line of the audit log: who did what, from where, and with which result. It never contains a token or a
// secret.
type Entry struct {
	Time    time.Time `json:"time"`
	Action  string    `json:"action"`           // such as join, submit, assign, regrade, mark, undo-mark
	Actor   string    `json:"actor"`            // instructor, a student's ID, or nobody
	Address string    `json:"address"`          // without the port
	Outcome string    `json:"outcome"`          // done, again, refused, failed
	About   string    `json:"about,omitempty"`  // a student's ID
	Detail  string    `json:"detail,omitempty"` // a lab, a name, a reason
}

// The outcomes of an Entry.
const (
	done    = "done"
	again   = "again" // a submission that the server already had
	refused = "refused"
	failed  = "failed"
)

// nobody is the actor of requests without valid credentials.
const (
	nobody     = "nobody"
	instructor = "instructor"
)

// audit writes entries as JSON, one per line.
type audit struct {
	mu  sync.Mutex
	out io.Writer
	now func() time.Time
	// broken is the first write error. It is reported once, and the class continues.
	broken func(error)
	once   sync.Once
}

func (a *audit) add(e Entry) {
	e.Time = a.now().UTC()
	line, err := json.Marshal(e)
	if err == nil {
		a.mu.Lock()
		_, err = a.out.Write(append(line, '\n'))
		a.mu.Unlock()
	}
	if err != nil {
		a.once.Do(func() { a.broken(err) })
	}
}
