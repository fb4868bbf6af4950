package calls

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/draw/sequence"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// The limits of a diagram.
const (
	maxDrawn   = 8 // calls
	maxRepeats = 3 // of one call
	maxEffects = 2 // links with repeated writes, and missing writes
)

// diagram draws the calls of a run that explain a violation: the broken one, its retries, and what has happened more
// often than usual or not at all. Calls that open connections are never among the usual ones, and so stay out.
func (s *sweeper) diagram(t Try, v Violation, r run) sequence.Diagram {
	st := story{Try: t, run: r, usual: s.controls[t.Action].calls, at: r.hit(t)}
	for _, i := range s.invariants {
		if i.Name == v.Invariant && i.Command != nil {
			st.checked = s.baseline.service(i.Command.Node)
		}
	}
	var d sequence.Diagram
	last := r.start
	for _, i := range st.choose(s.options.User) {
		e := r.exchanges[i]
		call := sequence.Call{
			From: e.From, To: e.To, Start: e.Time, Duration: e.Duration, Request: shortName(e),
			Response: e.Status, Failed: e.Failed, Unanswered: e.Status == telemetry.StatusUnanswered,
		}
		if call.Start.Before(r.start) { // a poll may have waited for long; the user's column stays the first one
			call.Start = r.start.Add(1)
			call.Duration = end(e).Sub(call.Start)
		}
		if end(e).After(last) {
			last = end(e)
		}
		d.Calls = append(d.Calls, call)
	}
	d.Marks = []sequence.Mark{st.faultMark()}
	conclude := func(text string) { d.Marks = append(d.Marks, sequence.Mark{Time: last.Add(1), Text: text}) }
	switch service := v.crashedService(); {
	case service != "":
		conclude(service + " exits")
		return d
	case v.Invariant == WorksAgain:
		conclude("the next users, without a fault: " + v.Measured)
		return d
	case v.Invariant == NoLostWrite:
		conclude("missing: " + v.Measured)
		return d
	case v.Invariant == NoDoubleWrite:
		conclude("made twice: " + v.Measured)
		return d
	case rulePhrases[v.Invariant] != "":
		return d
	}
	for _, c := range r.crashes {
		conclude(c.service + " has exited, and was started again")
	}
	if missing := st.missing(); len(missing) > 0 {
		conclude("never happens: " + strings.Join(missing, ", "))
	}
	conclude(fmt.Sprintf("%q breaks", v.Invariant))
	return d
}

// grpcPackage matches the package in the name of a gRPC method, such as shop.v1. in shop.v1.Cart/Add.
var grpcPackage = lazyre.New(`^[\w.]+\.(\w+/)`)

func shortName(e telemetry.Exchange) string {
	if e.Protocol == "grpc" {
		return grpcPackage.ReplaceAllString(e.Operation, "$1")
	}
	return nameOfCall(e)
}

// story compares the run of a try with the usual calls of its action.
type story struct {
	Try
	run
	usual   []Call
	at      int    // the index of the call that was hit, or -1
	checked string // the service in which the broken invariant is measured, or ""
}

func (st story) faultMark() sequence.Mark {
	if st.at < 0 {
		return sequence.Mark{Time: st.start, Text: "fault: " + st.Situation()}
	}
	hit := st.exchanges[st.at]
	mark := sequence.Mark{Time: hit.Time.Add(1), Text: "fault: " + st.kind.Mark} // after the request's arrow
	if st.kind.onResponse() && !st.kind.holds() {
		mark.Time = end(hit)
	}
	return mark
}

// surplus returns how much more often than usual a call has happened.
func (st story) surplus(c Call) int { return c.countLike(st.calls) - c.countLike(st.usual) }

// choose returns the indexes of the calls to draw, the most telling first.
func (st story) choose(user string) (chosen []int) {
	pick := func(limit int, wanted func(i int, c Call) bool) {
		for i, c := range st.calls {
			if limit > 0 && len(chosen) < maxDrawn && !slices.Contains(chosen, i) && wanted(i, c) {
				chosen = append(chosen, i)
				limit--
			}
		}
	}
	pickLast := func(wanted func(i int, c Call) bool) {
		for i, c := range slices.Backward(st.calls) {
			if (st.at < 0 || st.exchanges[i].Time.Before(end(st.exchanges[st.at]))) && i != st.at && wanted(i, c) {
				pick(1, func(other int, _ Call) bool { return other == i })
				return
			}
		}
	}
	pick(1, func(i int, _ Call) bool { return i == st.at })
	pick(maxRepeats-1, func(i int, c Call) bool { return i > st.at && c.isLike(st.Call) && st.surplus(c) > 0 })
	pickLast(func(_ int, c Call) bool { return c.From == user })
	pick(1, func(i int, c Call) bool { return i > st.at && c.From == user && st.surplus(c) > 0 }) // the user's retry
	pick(maxRepeats, func(i int, c Call) bool { return st.exchanges[i].Failed && c.countLike(st.usual) > 0 })
	for _, effect := range st.writes(func(c Call) bool { return st.surplus(c) > 0 }) {
		pick(maxRepeats, func(_ int, c Call) bool { return c.isLike(effect) })
	}
	// The write that stays without its counterpart, or that has queued the job.
	if len(st.missing()) > 0 || st.Call.Poll {
		pickLast(func(_ int, c Call) bool {
			related := c.From == st.Call.From
			if st.Call.Poll {
				related = c.From != st.Call.From && c.To == st.Call.To
			}
			return related && c.writes && c.countLike(st.usual) > 0
		})
	}
	return chosen
}

// missing describes the usual writes that have not happened.
func (st story) missing() (words []string) {
	for _, c := range st.writes(func(c Call) bool { return st.surplus(c) < 0 }) {
		words = append(words, c.From+" → "+c.To+" "+c.name())
	}
	return words
}

// writes returns one of the usual writes with a property for each of a few links. Those to the service that the
// invariant checks come first, and then those to other services, because stores also get much bookkeeping.
func (st story) writes(wanted func(Call) bool) (some []Call) {
	rank := func(c Call) int {
		switch {
		case c.To == st.checked:
			return 0
		case !c.toStore():
			return 1
		}
		return 2
	}
	byRank := func(a, b Call) int { return cmp.Compare(rank(a), rank(b)) }
	for _, c := range slices.SortedStableFunc(slices.Values(st.usual), byRank) {
		linked := slices.ContainsFunc(some, func(other Call) bool { return other.Link() == c.Link() })
		enough := len(some) == maxEffects || len(some) > 0 && rank(c) == 2
		if c.writes && !c.Poll && !c.isLike(st.Call) && !linked && !enough && wanted(c) {
			some = append(some, c)
		}
	}
	return some
}
