package calls

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// triesOf returns each kind at each call.
func triesOf(actions []Recording, kinds []Kind, user string) []Try {
	var all []Try
	for _, r := range actions {
		for _, call := range slices.Concat(r.Calls, r.Requests) {
			for _, kind := range kinds {
				t := Try{Action: r.Action, Call: call, Kind: kind.Name, kind: kind}
				if t.makesSense(user) {
					all = append(all, t)
				}
			}
		}
	}
	return all
}

// makesSense reports whether a try can show something that no other one shows.
func (t Try) makesSense(user string) bool {
	switch {
	case t.Call.From == user:
		return t.kind.OfUsers
	case t.kind.endless: // if it is left out, the result says so
		return true
	case t.Call.Cold: // each try takes a restart
		return t.Kind == wire.ActionError
	case t.kind.lasting && t.target().number > 1: // the outage of the first such call covers it
		return false
	case t.Call.Poll:
		return t.kind.losesResult()
	case t.kind.cuts: // the response to a write is too brief to be mistaken for a whole one
		return !t.Call.writes
	}
	return true
}

// The kinds by what they show, the most informative first. Breaking a write shows in the invariants. Otherwise only the
// user notices, and an error together with a delay shows whether a call is optional. Kills come late, because a restart
// takes as long as several other tries.
var (
	forData = []string{
		wire.ActionLoseResponse, wire.ActionError, wire.ActionDuplicate, wire.ActionHoldResponse, "kill-after",
		wire.ActionHoldRequest, "kill-before", wire.ActionPieces, hang, outage,
	}
	forUsers = []string{
		wire.ActionError, wire.ActionHoldResponse, wire.ActionLoseResponse, cutResponse, outage, wire.ActionPieces,
		hang, wire.ActionHoldRequest, wire.ActionDuplicate, "kill-after", "kill-before",
	}
)

const (
	// usualRepeats is how many equal calls of an action come before the other kinds of faults. Later ones, as in a
	// loop, seldom show anything new.
	usualRepeats = 2
	// headStart is how many kinds the writes of a link get before its reads begin.
	headStart = 3
)

// inTurns orders tries so that each link gets one before any gets its next, and each kind before any kind again. Calls
// that write come first, both on a link and in each turn. checksData is whether there are invariants.
func inTurns(tries []Try, checksData bool) []Try {
	readsLast := func(t Try) int {
		if t.Call.writes {
			return 0
		}
		return 1
	}
	chatterLast := func(t Try) int { // such as the PING with which a pool tests a connection
		if reqkind.IsBackground(t.Call.Operation) {
			return 1
		}
		return 0
	}
	rank := func(t Try) int {
		if t.Call.writes && checksData {
			return slices.Index(forData, t.Kind)
		}
		return slices.Index(forUsers, t.Kind) + headStart*readsLast(t)
	}
	tries = slices.SortedStableFunc(slices.Values(tries), func(a, b Try) int {
		repeats := cmp.Compare(max(a.Call.Number, usualRepeats), max(b.Call.Number, usualRepeats))
		return cmp.Or(cmp.Compare(chatterLast(a), chatterLast(b)), repeats, cmp.Compare(rank(a), rank(b)))
	})
	chooseLeaders(tries)
	leadersFirst(tries)
	turns := turnsBy(tries, func(t Try) string { return t.Call.Link() })
	for _, turn := range turns {
		slices.SortStableFunc(turn, func(a, b Try) int { return cmp.Compare(readsLast(a), readsLast(b)) })
	}
	// An outage costs the most test data, and a kill the most time and trust.
	last := func(t Try) int {
		if checksData && t.kind.lasting || !checksData && t.kind.Kills {
			return 1
		}
		return 0
	}
	return slices.SortedStableFunc(slices.Values(slices.Concat(turns...)), func(a, b Try) int {
		return cmp.Compare(last(a), last(b))
	})
}

// turnsBy returns the first try of each group, then the second of each, and so on.
func turnsBy(tries []Try, group func(Try) string) (turns [][]Try) {
	had := map[string]int{}
	for _, t := range tries {
		turn := had[group(t)]
		had[group(t)]++
		if turn == len(turns) {
			turns = append(turns, nil)
		}
		turns[turn] = append(turns[turn], t)
	}
	return turns
}

// isSlow reports whether a try takes as long as several others.
func (t Try) isSlow() bool { return t.kind.Kills || t.kind.lasting || t.kind.endless || t.Call.Cold }

// writesFirst lets each write have one try before the first slow one, also if the budget is short.
func writesFirst(tries []Try) []Try {
	var early, late []Try
	had := map[place]bool{}
	for _, t := range tries {
		write := place{action: t.Action, call: t.Call}
		first := t.Call.writes && t.Call.Number <= usualRepeats && !t.isSlow() && !had[write]
		if first {
			had[write], t.leads = true, true
		}
		if first || (late == nil && !t.isSlow()) {
			early = append(early, t)
		} else {
			late = append(late, t)
		}
	}
	return append(early, late...)
}

// stake orders the calls of a link by what a try can leave behind there. If the response to a statement in a
// transaction is lost, the server rolls it back. Only at the COMMIT is the caller left in doubt.
func (t Try) stake() int {
	switch {
	case t.kind.onResponse() && t.Call.hasCommit():
		return 2
	case t.Call.writes:
		return 1
	}
	return 0
}

// chooseLeaders marks one try of each kind on each link: the first of those with the most at stake. It also marks
// the tries that fail a COMMIT or leave it in doubt, because each decides about a whole transaction.
func chooseLeaders(tries []Try) {
	leaders := map[[2]string]int{}
	for i, t := range tries {
		key := [2]string{t.Call.Link(), fmt.Sprint(t.Kind, t.Call.Cold)}
		if at, known := leaders[key]; !known || t.stake() > tries[at].stake() {
			leaders[key] = i
		}
		fails := t.Kind == wire.ActionError || t.Kind == wire.ActionLoseResponse
		tries[i].leads = fails && t.Call.Number <= usualRepeats && t.Call.hasCommit()
	}
	for _, at := range leaders {
		tries[at].leads = true
	}
}

// leadersFirst moves the tries that lead to the front, and keeps the order otherwise.
func leadersFirst(tries []Try) {
	place := map[bool]int{true: 0, false: 1}
	slices.SortStableFunc(tries, func(a, b Try) int { return place[a.leads] - place[b.leads] })
}

// oneKillEach keeps one kill of each service among tries that are in turns, and returns the others separately. It keeps
// all if nothing else was selected. The one that is kept is the most likely to leave a lock behind.
func oneKillEach(tries []Try) (kept, spared []Try) {
	if !slices.ContainsFunc(tries, func(t Try) bool { return !t.kind.Kills }) {
		return tries, nil
	}
	promise := func(t Try) (points int) {
		locks := slices.Contains([]string{"SETNX", "SET", "HSETNX"}, t.Call.Operation) && !t.Call.isSQL()
		for _, has := range []bool{t.kind.onResponse(), locks, t.Call.writes, t.Call.writes && !t.Call.isSQL()} {
			points *= 2
			if has {
				points++
			}
		}
		return points
	}
	best := map[string]Try{}
	for _, t := range tries {
		if other, known := best[t.Call.From]; t.kind.Kills && (!known || promise(t) > promise(other)) {
			best[t.Call.From] = t
		}
	}
	for _, t := range tries {
		if t.kind.Kills && best[t.Call.From].place() != t.place() {
			spared = append(spared, t)
		} else {
			t.leads = t.leads || t.kind.Kills
			kept = append(kept, t)
		}
	}
	return kept, spared
}

// Victims returns how often each service is killed by some tries.
func Victims(tries []Try) map[string]int {
	kills := map[string]int{}
	for _, t := range tries {
		if t.kind.Kills {
			kills[t.Call.From]++
		}
	}
	return kills
}

// Selecting returns an Options.Select. A pattern has up to three parts, which must all match: a kind, a service or a
// link, and an operation. Examples are kill-after, 'error redis-*', 'POST /charge' and 'error api->db COMMIT'.
func Selecting(only, skip []string) func([]Try) ([]Try, error) {
	return func(all []Try) ([]Try, error) {
		for _, pattern := range slices.Concat(only, skip) {
			if !slices.ContainsFunc(all, func(t Try) bool { return t.matches(pattern) }) {
				const text = "%q selects no try: give a kind of fault (%s), a service or link, an operation, " +
					"or several of them in this order"
				return nil, fmt.Errorf(text, pattern, strings.Join(AllKindNames(), ", "))
			}
		}
		return slices.DeleteFunc(all, func(t Try) bool {
			return len(only) > 0 && !slices.ContainsFunc(only, t.matches) || slices.ContainsFunc(skip, t.matches)
		}), nil
	}
}

func (t Try) matches(pattern string) bool {
	pattern = strings.ReplaceAll(pattern, " → ", "->") // as Words prints it
	if t.Call.matches(pattern) {
		return true
	}
	first, rest, more := strings.Cut(pattern, " ")
	return matchesName(first, t.Kind) && (!more || t.Call.matches(rest))
}

func (c Call) matches(pattern string) bool {
	if c.matchesOperation(pattern) {
		return true
	}
	first, rest, more := strings.Cut(pattern, " ")
	return matchesName(first, c.From, c.To, c.Link()) && (!more || c.matchesOperation(rest))
}

// matchesOperation accepts the call's name or its bare operation, its number after either, and any command of a
// pipeline.
func (c Call) matchesOperation(pattern string) bool {
	matches := func(name string, number int) bool {
		wanted := reqkind.CompileGlob(strings.TrimSuffix(pattern, fmt.Sprintf(" #%d", number)))
		return wanted.Matches(name) ||
			c.pipeline && slices.ContainsFunc(strings.Split(name, pipelineJoint), wanted.Matches)
	}
	return matches(c.name(), c.Number) || matches(c.Operation, cmp.Or(c.ordinal, c.Number))
}

func matchesName(pattern string, names ...string) bool {
	return slices.ContainsFunc(names, func(name string) bool {
		matched, _ := wire.Match(pattern, name) // a malformed pattern names nothing
		return matched
	})
}
