package calls

import (
	"slices"
	"strings"
)

// This file compares the writes of a try and of its user's retry with those of one healthy user. A write is missing,
// or is there twice, or they are equal.

// usualWrite is a write that each healthy user causes equally often.
type usualWrite struct {
	Call
	count
	idempotent bool
	// noRows is true for a statement that has affected no row for any of them.
	noRows bool
}

// count is how often a write has taken effect: at least, and at most.
type count struct{ least, most int }

// countOf counts the writes that are like a call. Those with the same idempotency key take effect once.
func countOf(c Call, writes []write) (n count) {
	keys := map[string]bool{}
	for _, w := range writes {
		if !w.isLike(c) {
			continue
		}
		n.most++
		if key := w.seen.Write.Key; w.certain && !keys[key] {
			keys[key] = key != ""
			n.least++
		}
	}
	return n
}

// unevenText comes before the writes that healthy users do not cause equally often.
const unevenText = "writes that cannot be compared, because their number varies without a fault: "

// learnWrites sorts the writes of one healthy user by whether the users of another run have caused them equally often.
func (c *control) learnWrites(single, several run, user string) {
	one := writesOf(single, c.calls, Kind{}, user)
	others := writesOf(several, c.calls, Kind{}, user)
	c.usualWrites = nil
	c.unevenWrites = nil

	for _, w := range one {
		switch own := countOf(w.Call, one); {
		case w.countLike(c.writeCalls()) > 0:
		case countOf(w.Call, others).most == len(several.replies)*own.most:
			noRows := !slices.ContainsFunc(slices.Concat(one, others), func(other write) bool {
				return other.isLike(w.Call) && !other.seen.Write.NoRows
			})
			c.usualWrites = append(c.usualWrites, usualWrite{w.Call, own, w.isIdempotent(), noRows})
		case w.isPartOf(c.calls): // any other one is among the irregular calls
			c.unevenWrites = append(c.unevenWrites, w.Call)
		}
	}
}

// writeCalls returns the usual and the uneven writes.
func (c control) writeCalls() []Call {
	calls := slices.Clone(c.unevenWrites)
	for _, w := range c.usualWrites {
		calls = append(calls, w.Call)
	}
	return calls
}

// isIdempotent reports whether a second execution of a write changes nothing more.
func (w write) isIdempotent() bool {
	return w.seen.Write.Idempotent || slices.Contains([]string{"PUT", "DELETE", "REPLACE", "MERGE"}, verb(w.Operation))
}

// writeDifference is how the writes of a try differ from the usual ones. They are equal if it has no calls.
type writeDifference struct {
	missing, twice []Call
	// other are the writes that no healthy user causes. They may make up for the difference, like a refund.
	other []Call
}

// writes returns those of the try, and of the user's retry.
func (e evidence) writes() (first, second []write) {
	first = writesOf(e.run, e.control.calls, e.try.kind, e.userNode)
	if e.retry != nil {
		second = writesOf(*e.retry, e.control.calls, Kind{}, e.userNode)
	}
	return first, second
}

func (e evidence) compareWrites() (d writeDifference) {
	first, second := e.writes()
	all := e.withoutDeleted(slices.Concat(first, second))
	repeatable := all
	if !e.control.writes { // to load a page again is another visit
		repeatable = e.withoutDeleted(first)
	}
	repeatable = slices.DeleteFunc(slices.Clone(repeatable), write.isIdempotent)
	for _, usual := range e.control.usualWrites {
		switch {
		case countOf(usual.Call, all).most < usual.least:
			d.missing = append(d.missing, usual.Call)
		case countOf(usual.Call, repeatable).least > usual.most && !e.control.seesWritesOf(usual.To):
			d.twice = append(d.twice, usual.Call)
		}
	}
	for _, w := range all {
		if !e.control.knows(w.Call) && w.countLike(d.other) == 0 {
			d.other = append(d.other, w.Call)
		}
	}
	return d
}

// withoutDeleted leaves out each INSERT that an unusual DELETE has taken back, and that DELETE. After a usual one, as
// when a list is replaced, it is uncertain which of the table's rows are left.
func (e evidence) withoutDeleted(writes []write) (kept []write) {
	for _, w := range writes {
		if at := slices.IndexFunc(kept, w.mayDelete); at >= 0 && !e.control.knows(w.Call) {
			kept = slices.Delete(kept, at, at+1)
			continue
		}
		for i, earlier := range kept {
			kept[i].certain = earlier.certain && !w.mayDelete(earlier)
		}
		kept = append(kept, w)
	}
	return kept
}

// mayDelete reports whether a write has deleted rows from the table into which an earlier one has inserted.
func (w write) mayDelete(earlier write) bool {
	table, inserts := strings.CutPrefix(earlier.Name, "INSERT ")
	return inserts && w.certain && w.To == earlier.To && w.Name == "DELETE "+table
}

// seesWritesOf reports whether a service makes writes of its own, which show whether it recognizes a repeated request.
func (c control) seesWritesOf(service string) bool {
	return slices.ContainsFunc(c.usualWrites, func(w usualWrite) bool { return w.From == service })
}

// knows reports whether any healthy user has caused a request.
func (c control) knows(request Call) bool {
	return request.isPartOf(c.calls) || request.isPartOf(c.occasional)
}

// isPartOf reports whether a request is like one of some calls, or like a part of a pipeline among them.
func (c Call) isPartOf(calls []Call) bool {
	return slices.ContainsFunc(calls, func(call Call) bool { return c.countLike(call.statements()) > 0 })
}

func eachInWords(calls []Call) (names []string) {
	for _, c := range calls {
		names = append(names, c.Words())
	}
	return names
}

func wordsOf(calls []Call) string { return strings.Join(eachInWords(calls), ", ") }

// comparesWrites reports whether a violation comes from this comparison.
func (v Violation) comparesWrites() bool {
	return v.Invariant == NoLostWrite || v.Invariant == NoDoubleWrite
}

func (v Violation) repeatsWrite() bool {
	return v.Invariant == NoDoubleWrite || v.Invariant == DoneOnce
}

func (v Violation) isAboutWrites() bool { return v.comparesWrites() || v.repeatsWrite() }

// damagesData reports whether a violation is about the data, so that a success can hide it.
func (v Violation) damagesData() bool { return v.isAboutWrites() || !v.isRule() }
