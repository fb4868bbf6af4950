package calls

import (
	"cmp"
	"slices"

	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// This file chooses the tries with which a sweep begins, so that a short budget leaves out no action, and no call that
// a user waits for.

// isBasic reports whether a try is quick, and breaks a call that each user waits for. The ping of a pool and the later
// calls of a loop do not count: a page can have hundreds, which would leave no time for the other kinds of faults.
func (s *sweeper) isBasic(t Try) bool {
	if t.isSlow() || t.Call.Poll || t.Call.Number > usualRepeats || reqkind.IsBackground(t.Call.Operation) {
		return false
	}

	c := s.controls[t.Action]
	unknown := c.requests == 0 // the user's requests cannot be read
	return unknown || (slices.ContainsFunc(c.inRequest, t.Call.is) && !slices.Contains(c.workers, t.Call.From))
}

// rankAsOnlyTry orders the kinds by what they show if their call gets no other try. A lost response fails a write like
// an error, and also leaves its effect behind.
func (t Try) rankAsOnlyTry() int {
	if t.Call.writes && t.Kind == wire.ActionLoseResponse {
		return -1
	}
	return slices.Index(forUsers, t.Kind)
}

// basicsFirst moves one basic try of each call to the front. The actions take turns, and so do the links of each.
func basicsFirst(tries []Try, isBasic func(Try) bool) []Try {
	var first []Try
	for _, t := range tries {
		if !isBasic(t) {
			continue
		}
		t.leads = true
		if at := slices.IndexFunc(first, t.sharesCall); at < 0 {
			first = append(first, t)
		} else if t.rankAsOnlyTry() < first[at].rankAsOnlyTry() {
			first[at] = t
		}
	}

	slices.SortStableFunc(first, func(a, b Try) int {
		return cmp.Or(cmp.Compare(b.stake(), a.stake()), cmp.Compare(a.Call.after, b.Call.after))
	})
	first = slices.Concat(turnsBy(first, func(t Try) string { return t.Action.Name + " " + t.Call.Link() })...)
	first = slices.Concat(turnsBy(first, func(t Try) string { return t.Action.Name })...)

	others := slices.DeleteFunc(slices.Clone(tries), func(t Try) bool { return slices.ContainsFunc(first, t.is) })
	return append(first, others...)
}
