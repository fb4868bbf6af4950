package sweep

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/base/requests/access"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// writes is what has become of the writes of one user. It follows from the names of the calls, on the assumption that
// the user has at most one open transaction on each link.
type writes struct {
	// committed has the writes of each transaction with its COMMIT, and each write outside of one by itself. Only what
	// the server has acknowledged counts.
	committed [][]Call
	// undone are the writes that were rolled back, because the fault has hit their transaction.
	undone []Call
}

// keepsData reports whether a call is a write that matters. Redis and memcached have many that can be repeated or left
// out, such as those of a cache.
func (c Call) keepsData() bool { return c.writes && (c.isSQL() || !c.toStore()) }

func (c Call) commits() bool { return c.isSQL() && (c.Operation == "COMMIT" || c.Operation == "END") }

func (c Call) begins() bool { return c.isSQL() && (c.Operation == "BEGIN" || c.Operation == "START") }

// statements returns the parts of a pipeline, or else the call itself. They have no number.
func (c Call) statements() (all []Call) {
	c.Number = 0
	if !c.pipeline {
		return []Call{c}
	}
	for name := range strings.SplitSeq(c.name(), pipelineJoint) {
		c.Name, c.Operation, c.writes = name, verb(name), access.Writes(c.Protocol, name)
		all = append(all, c)
	}
	return all
}

// transaction is the state of a link to a database.
type transaction struct {
	open, hasSavepoint bool
	pending            []Call
}

// ledger follows the calls of one user.
type ledger struct {
	writes
	user string
	// manual are the links on which the client commits without BEGIN, as with autocommit=0.
	manual map[string]bool
	links  map[string]transaction
}

func (e evidence) newLedger() *ledger {
	surplus := map[string]int{}
	l := &ledger{user: e.userNode, manual: map[string]bool{}, links: map[string]transaction{}}
	for _, call := range e.control.calls {
		for _, c := range call.statements() {
			switch {
			case c.commits():
				surplus[c.Link()]++
			case c.begins():
				surplus[c.Link()]--
			}
			l.manual[c.Link()] = surplus[c.Link()] > 0
		}
	}
	return l
}

// usualWrites returns the writes of the healthy action.
func (e evidence) usualWrites() writes {
	l := e.newLedger()
	for _, c := range e.control.calls {
		l.succeed(c)
	}
	return l.writes
}

// writes returns those of the run.
func (e evidence) writes() writes {
	l := e.newLedger()
	for i, c := range e.run.calls {
		switch x := e.run.exchanges[i]; {
		case !x.Failed:
			l.succeed(c)
		case x.Fault != "":
			l.interrupt(c, x.Fault == wire.ActionError)
		}
	}
	return l.writes
}

// succeed notes a call that the server has acknowledged.
func (l *ledger) succeed(call Call) {
	t := l.links[call.Link()]
	for _, c := range call.statements() {
		switch {
		case c.From == l.user:
		case c.begins():
			t = transaction{open: true}
		case c.commits():
			l.committed, t = append(l.committed, append(t.pending, c)), transaction{}
		case c.keepsData() && (t.open || l.manual[c.Link()]):
			t.pending = append(t.pending, c)
		case c.keepsData():
			l.committed = append(l.committed, []Call{c})
		case c.Operation == "SAVEPOINT":
			t.hasSavepoint = true
		case c.Operation == "ROLLBACK" && t.hasSavepoint: // perhaps only to there
			t.hasSavepoint = false
		case c.Operation == "ROLLBACK", c.Operation == "SET" && !t.open: // SET may switch autocommit
			t = transaction{}
		}
	}
	l.links[call.Link()] = t
}

// interrupt notes a call that a fault has failed. That ends its transaction: the connection is gone, or the error is a
// deadlock. Only PostgreSQL can return to a savepoint after one.
func (l *ledger) interrupt(c Call, refused bool) {
	t := l.links[c.Link()]
	if refused && t.hasSavepoint && c.Protocol == "postgresql" {
		return
	}
	if refused || !slices.ContainsFunc(c.statements(), Call.commits) { // otherwise, only the acknowledgement is lost
		l.undone = append(l.undone, t.pending...)
	}
	delete(l.links, c.Link())
}

// outlived returns a write that was rolled back and not repeated, if the rest of its transaction has been committed.
func (w writes) outlived(usual writes) (lost Call, found bool) {
	kept, expected := slices.Concat(w.committed...), slices.Concat(usual.committed...)
	for _, lost := range w.undone {
		at := slices.IndexFunc(usual.committed, func(whole []Call) bool { return lost.countLike(whole) > 0 })
		if at < 0 || lost.countLike(kept) >= lost.countLike(expected) {
			continue
		}
		whole := usual.committed[at]
		wentOn := func(c Call) bool { return c.countLike(kept) > c.countLike(expected)-c.countLike(whole) }
		if slices.ContainsFunc(whole, wentOn) {
			return lost, true
		}
	}
	return Call{}, false
}
