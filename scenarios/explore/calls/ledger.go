package calls

import (
	"cmp"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// This file finds the writes that have taken effect in a run. It assumes that a user has at most one open transaction
// on each link.

// request is a call that is no pipeline, or one part of a pipeline.
type request struct {
	Call
	seen telemetry.Exchange
}

// write is a request that has not been refused or rolled back.
type write struct {
	request
	// certain is true if it is known to have changed data.
	certain bool
}

// enqueuing are the commands of Redis that add a job to a queue.
var enqueuing = []string{"LPUSH", "RPUSH", "XADD"}

// keepsData reports whether a call is a write that matters. Redis and memcached have many that can be repeated or left
// out, such as those of caches, locks and rate limits.
func (c Call) keepsData() bool {
	if c.toStore() && !c.isSQL() {
		return slices.Contains(enqueuing, c.Operation)
	}
	return c.writes && !c.commits()
}

// fate is what a server has done with a request.
type fate int

const (
	executed fate = iota
	rejected
	inDoubt
)

// fateOf returns the fate of a request. fault is the action that has hit its batch, or "", and dropsHeld whether a held
// request never arrives.
func fateOf(q request, fault string, dropsHeld bool) fate {
	held := fault == wire.ActionHoldRequest
	switch {
	case q.seen.Fault == wire.ActionError, held && dropsHeld, q.isRefused():
		return rejected
	case !q.seen.Failed:
		return executed
	case q.toStore() && !q.isUnanswered():
		return rejected
	case fault == "", held && q.isSQL(): // a late statement may meet the row of its retry
		return inDoubt
	}
	return executed // only the response is missing
}

func (q request) isUnanswered() bool {
	return q.seen.Status == telemetry.StatusUnanswered || q.seen.Status == resetConnection
}

// isRefused reports whether the server has declined a request without failing, as for a duplicate key.
func (q request) isRefused() bool {
	if strings.HasPrefix(q.Protocol, "http") {
		return strings.HasPrefix(q.seen.Status, "4")
	}
	return !q.seen.Failed && !strings.EqualFold(q.seen.Status, "ok")
}

// transaction is the state of a link to a database.
type transaction struct {
	open, aborted bool
	pending       []write
	savepoints    []int // the numbers of the pending writes before each
}

// ledger follows the requests of one run.
type ledger struct {
	committed []write
	// manual are the links on which the client commits without BEGIN, as with autocommit=0.
	manual map[string]bool
	links  map[string]*transaction
}

// writesOf returns the writes of a run. usual are the calls of the healthy action, and kind is the run's fault.
func writesOf(r run, usual []Call, kind Kind, user string) []write {
	l := ledger{manual: manualLinks(usual), links: map[string]*transaction{}}
	for _, batch := range r.batches {
		if batch[0].From != user {
			l.addBatch(batch, kind.Kills)
		}
	}
	return l.committed
}

func manualLinks(usual []Call) map[string]bool {
	unopened, manual := map[string]int{}, map[string]bool{}
	for _, call := range usual {
		for _, c := range call.statements() {
			switch {
			case c.commits():
				unopened[c.Link()]++
			case c.begins():
				unopened[c.Link()]--
			}
			manual[c.Link()] = unopened[c.Link()] > 0
		}
	}
	return manual
}

// addBatch notes the requests that were sent at once.
func (l *ledger) addBatch(batch []request, dropsHeld bool) {
	link, fault := batch[0].Link(), ""
	if l.links[link] == nil {
		l.links[link] = &transaction{}
	}
	for _, q := range batch {
		fault = cmp.Or(fault, q.seen.Fault)
	}
	// One failure undoes a batch of PostgreSQL, and a failed EXEC one of Redis.
	undone := slices.ContainsFunc(batch, func(q request) bool {
		return fateOf(q, fault, dropsHeld) == rejected && (q.isSQL() || q.Operation == "EXEC")
	})
	for _, q := range batch {
		switch f := fateOf(q, fault, dropsHeld); {
		case f == rejected:
			l.links[link].fail(q)
		case !undone || !q.keepsData():
			l.add(q, f == executed)
		}
	}
	if slices.ContainsFunc(batch, request.isUnanswered) { // the connection is gone, and so is its transaction
		delete(l.links, link)
	}
}

func (l *ledger) add(q request, certain bool) {
	t := l.links[q.Link()]
	w := write{q, certain && !q.seen.Write.NoRows}
	last := len(t.savepoints) - 1
	switch {
	case q.begins():
		l.commit(t, false) // what is still pending belongs to another connection
		t.open = true
	case q.commits():
		l.commit(t, certain)
	case q.keepsData() && q.seen.Blocking: // only a response shows the later statements of a query
	case q.keepsData() && (t.open || l.manual[q.Link()]):
		t.pending = append(t.pending, w)
	case q.keepsData():
		l.committed = append(l.committed, w)
	case q.Operation == "SAVEPOINT":
		t.savepoints = append(t.savepoints, len(t.pending))
	case q.Operation == "RELEASE" && last >= 0:
		t.savepoints = t.savepoints[:last]
	case q.Operation == "ROLLBACK" && last >= 0:
		t.pending, t.savepoints, t.aborted = t.pending[:t.savepoints[last]], t.savepoints[:last], false
	case q.Operation == "ROLLBACK":
		*t = transaction{}
	}
}

func (l *ledger) commit(t *transaction, certain bool) {
	if !t.aborted {
		for _, w := range t.pending {
			l.committed = append(l.committed, write{w.request, w.certain && certain})
		}
	}
	*t = transaction{}
}

// fail notes a statement that the server has rejected. PostgreSQL then waits for a rollback. MySQL rolls back by itself
// after a deadlock, which is the injected error, and goes on after others.
func (t *transaction) fail(q request) {
	switch {
	case q.commits(), q.Protocol == "mysql" && q.seen.Failed:
		*t = transaction{}
	case q.Protocol == "postgresql":
		t.aborted = t.open
	}
}
