// Package history records the operations that clients perform on a system, with their results, and checks them: is the
// history linearizable, was an item lost or delivered twice, did two clients hold the same lock?
//
//	recorder := history.NewRecorder(file, clock)
//	done := recorder.Invoke(client, history.Operation{Function: history.Write, Key: "x", Value: "7"})
//	err := register.Write(ctx, "x", "7")
//	done(history.OutcomeOf(err), history.Operation{})
//	...
//	result, err := history.Check(events, history.Register, history.Options{Faults: lanes, Visualization: w})
//
// A history is JSON with one event per line, similar to Jepsen and Maelstrom. An operation starts with invoke. It ends
// with ok, with fail (it certainly did not happen), or with info (the outcome is unknown, for example after a timeout
// or a broken connection). An operation that ends with info may take effect at any later time, and the checks allow for
// that.
package history

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"time"
)

// Type is the type of an event.
type Type string

// The types of events.
const (
	Invoke Type = "invoke" // the operation starts
	OK     Type = "ok"     // it happened
	Fail   Type = "fail"   // it certainly did not happen
	Info   Type = "info"   // the outcome is unknown
)

// Function is what an operation does.
type Function string

// The functions, with the models that support them.
const (
	Read    Function = "read"    // register, counter, set: Value is the value that was read
	Write   Function = "write"   // register
	CAS     Function = "cas"     // register: changes Expected to Value; fail means that the value was different
	Acquire Function = "acquire" // lock: Token is the fencing token, if the lock has one
	Release Function = "release" // lock
	Enqueue Function = "enqueue" // queue
	Dequeue Function = "dequeue" // queue: Value is the item; fail means that the queue was empty
	Add     Function = "add"     // counter: Value is the number to add, a whole number; set: Value is the item
)

// Operation is the operation of an event. When it starts, it contains the request, and when it ends, the result. Fields
// that the result leaves out are those of the request.
type Operation struct {
	Function Function `json:"f,omitempty"`
	Key      string   `json:"key,omitempty"` // name of the register, lock, queue, counter or set
	// Value is the value that is written, added, put in, read or taken out. Nil means no value, such as a register that
	// was never written.
	Value *string `json:"value,omitempty"`
	// Expected is the value that a cas expects. Nil means no value.
	Expected *string `json:"expected,omitempty"`
	// Token orders the holders of a lock: each holder has a larger token than the previous one. 0 means no token.
	Token int64 `json:"token,omitempty"`
	// Items are the items that a read of a set returned.
	Items []string `json:"items,omitempty"`
}

// Event is one line of a history.
type Event struct {
	Type   Type `json:"type"`
	Client int  `json:"client"` // starts at 0; a client has one operation in progress at a time
	Operation
	// Time is the time since the start of the history in nanoseconds, by one clock for all clients.
	Time time.Duration `json:"time_ns"`
	// Began is the Unix time in nanoseconds at which the history started. The first event may have it.
	Began int64 `json:"began_unix_ns,omitempty"`
	// By is the node that the client runs in, if it is known.
	By string `json:"by,omitempty"`
	// Node is the node to which the client sent the operation, if it is known.
	Node string `json:"node,omitempty"`
	// Error is the reason for a fail or an info.
	Error string `json:"error,omitempty"`
}

// maxLine is the maximum length of a line in bytes.
const maxLine = 1 << 20

// Decode reads a history with one event per line. It ignores an incomplete last line, which a killed client may leave
// behind.
func Decode(in io.Reader) ([]Event, error) {
	reader := bufio.NewReaderSize(in, maxLine)
	var events []Event
	for number := 1; ; number++ {
		line, err := reader.ReadSlice('\n')
		switch {
		case errors.Is(err, io.EOF):
			return events, nil
		case errors.Is(err, bufio.ErrBufferFull):
			return nil, fmt.Errorf("history: line %d is longer than %d bytes", number, maxLine)
		case err != nil:
			return nil, fmt.Errorf("history: line %d: %w", number, err)
		}
		var event Event
		if err := json.Unmarshal(line, &event); err != nil {
			return nil, fmt.Errorf("history: line %d: %w", number, err)
		}
		events = append(events, event)
	}
}

// call is the start of an operation together with its end.
type call struct {
	client         int
	asked, got     Operation
	invoked, ended time.Duration
	outcome        Type // OK, Fail or Info
	by, node       string
}

// forever is the end time of an operation whose end is unknown.
const forever = time.Duration(1<<63 - 1)

// pair matches the starts of operations with their ends, in the order of the starts. An operation without an end counts
// as Info. This applies if its client starts another one, and to operations in progress at the end of the history.
func pair(events []Event) ([]call, error) {
	var calls []call
	open := map[int]int{} // index of each client's current call
	for i, e := range events {
		switch e.Type {
		case Invoke:
			calls = append(calls, call{client: e.Client, asked: e.Operation, invoked: e.Time, ended: forever, outcome: Info, by: e.By, node: e.Node})
			open[e.Client] = len(calls) - 1
		case OK, Fail, Info:
			at, ok := open[e.Client]
			if !ok {
				return nil, fmt.Errorf("history: event %d: client %d ends an operation that it did not start", i+1, e.Client)
			}
			delete(open, e.Client)
			c := &calls[at]
			if e.Function != "" && e.Function != c.asked.Function {
				return nil, fmt.Errorf("history: event %d: client %d started %s and ended %s", i+1, e.Client, c.asked.Function, e.Function)
			}
			if e.Time < c.invoked {
				return nil, fmt.Errorf("history: event %d: client %d ended before it started", i+1, e.Client)
			}
			c.got, c.outcome = e.Operation, e.Type
			if e.Type != Info {
				c.ended = e.Time
			}
		default:
			return nil, fmt.Errorf("history: event %d: unknown type %q", i+1, e.Type)
		}
	}
	return calls, nil
}
