package sweep

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/judge/reply"
)

// This file compares the writes of a try and of its user's retry with those of one healthy user. A write is missing,
// or is there twice, or they are equal.

// usualWrite is a write that each healthy user causes equally often.
type usualWrite struct {
	Call
	count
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

// usualWrites returns the writes of one healthy user that a number of others have caused, too.
func usualWrites(one, others []write, users int) (all []usualWrite) {
	for _, w := range one {
		own, total := countOf(w.Call, one), countOf(w.Call, others)
		listed := slices.ContainsFunc(all, func(u usualWrite) bool { return u.isLike(w.Call) })
		if !listed && total.most == users*own.most {
			all = append(all, usualWrite{w.Call, own})
		}
	}
	return all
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
	return slices.ContainsFunc(slices.Concat(c.calls, c.occasional), func(call Call) bool {
		return request.countLike(call.statements()) > 0
	})
}

// judgeWrites returns the difference as flaws, or as remarks if the application may have dealt with it.
func (e evidence) judgeWrites() (flaws []flaw, remarks []string) {
	unfinished := e.lastReply().Failed() && e.retry == nil
	if e.checksData || !e.try.hasOneRequest() || unfinished {
		return nil, nil
	}
	d := e.compareWrites()
	add := func(rule string, calls []Call, what string, userKnows bool) {
		text := fmt.Sprintf("%s, and %s: %s", e.userStory(), what, wordsOf(calls))
		switch {
		case len(calls) == 0:
		case len(d.other) > 0:
			remarks = append(remarks, fmt.Sprintf("%s (unless %s makes up for it)", text, wordsOf(d.other)))
		case userKnows:
			remarks = append(remarks, text)
		default:
			flaws = append(flaws, flaw{Violation{rule, wordsOf(calls)}, text})
		}
	}
	add(NoLostWrite, d.missing, "this write is missing", e.tellsOfMissing(d))
	add(NoDoubleWrite, d.twice, "this write is made twice", false)
	return flaws, remarks
}

// tellsOfMissing reports whether the last response is true to the missing writes: it is an error and nothing is
// stored, or it is a success with another status, such as 202.
func (e evidence) tellsOfMissing(d writeDifference) bool {
	got := e.control.usual.Compare(e.lastReply())
	if got.Failed() {
		return len(d.missing) == len(e.control.usualWrites)
	}
	return got.Outcome == reply.WrongStatus && e.retry == nil
}

func wordsOf(calls []Call) string {
	var words []string
	for _, c := range calls {
		words = append(words, c.Words())
	}
	return strings.Join(words, ", ")
}

// comparesWrites reports whether a violation comes from this comparison.
func (v Violation) comparesWrites() bool {
	return v.Invariant == NoLostWrite || v.Invariant == NoDoubleWrite
}
