package traffic

import (
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/due"
	"github.com/ddsctl/ddsctl/scenarios/traffic/protocol"
)

// Ledger counts requests that another program makes by its own clock, such as a simulation, and reports them as a Run
// does. It is not safe for concurrent use.
type Ledger struct {
	about         telemetry.Traffic
	targets       []*target
	window, whole *tally
	due           totals
	answer        protocol.Answer
	book          due.Book
	until         time.Duration // the end of the last window
}

// Result is the result of one request. Times count from the start of the program that makes the requests.
type Result struct {
	// Due is when the request was due, Sent when it was sent (negative if it never was), and End when it ended.
	Due, Sent, End time.Duration
	// Kind is the kind of error, or "" if the request succeeded.
	Kind string
	// Target is the index of the workload's target. By is the server that answered, if it is known.
	Target int
	By     string
	Found  protocol.Found
}

// NewLedger returns the Ledger for a valid workload. client is the name of the node that makes the traffic.
func NewLedger(spec workload.Spec, client string) *Ledger {
	spec = spec.WithDefaults()
	l := &Ledger{about: about(spec, client), window: newTally(shapeOf(spec)), whole: newTally(shapeOf(spec))}
	for i, address := range spec.Target {
		l.targets = append(l.targets, &target{index: i, name: workload.Target{URL: address}.Redacted()})
	}
	return l
}

// DueAt counts a request that is due. A dropped request is never sent, because too many are in flight.
func (l *Ledger) DueAt(at time.Duration, dropped bool) {
	l.due.scheduled++
	l.book.Begin(at)
	if dropped {
		l.due.dropped++
		l.book.End(at, due.Outcome{Error: due.Dropped})
	}
}

// End counts a request that has ended.
func (l *Ledger) End(e Result) {
	l.answer = protocol.Answer{By: e.By, Found: e.Found}
	l.window.add(&ending{due: e.Due, sent: e.Sent, end: e.End, target: l.targets[e.Target], kind: e.Kind,
		answer: &l.answer}, &l.book)
}

// Window ends a window of the given length and returns its traffic. For verdicts by the time at which requests were
// due, the caller sets its Due.Start to the start of the program.
func (l *Ledger) Window(took time.Duration, inFlight int) telemetry.Traffic {
	l.whole.merge(l.window)
	t := l.about
	t.InFlight = inFlight
	l.window.describe(&t, took, l.due, l.targets, false)
	t.TotalSent, t.TotalSucceeded, t.TotalFailed = l.whole.sent, l.whole.succeeded, l.whole.failed
	l.until += took
	t.Due = l.book.Report(time.Time{}, l.until)
	l.window.reset()
	l.due = totals{}
	return t
}
