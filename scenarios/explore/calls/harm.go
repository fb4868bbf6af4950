package calls

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/scenarios/judge/response"
)

// This file judges a difference in the writes by what the user was told. It is a flaw if a success hides it, or if a
// retry leaves the action partly done or partly repeated. With an excuse, it is only a remark.

// The excuses that need no details.
const (
	sideWrite     = "a side write of a read"
	sideCounter   = "a counter that the action may not need"
	wholeRepeated = "the whole action is repeated after an error; an idempotency key would prevent that"
	admitted      = "the response admits it"
	invariantSees = "an invariant checks this data, and holds"
)

// note adds a flaw to a verdict, or a remark if there is an excuse for it.
func (v *verdict) note(f flaw, excuse string) {
	if excuse == "" {
		v.flaws = append(v.flaws, f)
		return
	}
	v.remarks = append(v.remarks, fmt.Sprintf("%s (%s)", f.effect, excuse))
}

// judgeWrites adds the writes that are missing or made twice to a verdict, or a doubt if they cannot be compared.
func (e evidence) judgeWrites(v *verdict) {
	if !e.try.hasOneRequest() {
		return
	}
	if err := e.incompleteWrites(); err != nil {
		if len(e.decisive(e.control.writeCalls())) > 0 {
			v.doubt = fmt.Errorf("the writes cannot be compared: %w", err)
		}
		return
	}

	d := e.compareWrites()
	add := func(rule string, calls []Call, what string) {
		if len(calls) > 0 {
			effect := fmt.Sprintf("%s, and this write is %s: %s", e.userStory(), what, wordsOf(calls))
			broken := Violation{Invariant: rule, Measured: wordsOf(calls), Writes: eachInWords(calls)}
			v.note(flaw{broken, effect}, e.excuseForWrites(rule, calls, d))
		}
	}
	add(NoLostWrite, d.missing, "missing")
	add(NoDoubleWrite, d.twice, "made twice")

	if uneven := e.decisive(e.control.unevenWrites); len(uneven) > 0 && e.disturbed() {
		v.doubt = errors.New(unevenText + wordsOf(uneven))
	}
}

// incompleteWrites returns why the runs do not show exactly the writes of their user, or nil.
func (e evidence) incompleteWrites() error {
	if e.retry == nil {
		if e.lastReply().Failed() {
			return errors.New("the user could not try again")
		}
		return nil
	}

	requests := slices.DeleteFunc(slices.Clone(e.retry.calls), func(c Call) bool { return c.From != e.userNode })
	if e.control.requests > 0 && len(requests) > e.control.requests {
		return errors.New("the calls of other users were reported during the retry")
	}
	return nil
}

// disturbed reports whether the fault may have done more than to delay the action.
func (e evidence) disturbed() bool {
	return !e.try.kind.onlyDelays() || e.run.replies[0].Failed() || e.callFailed()
}

// decisive returns those of some writes that can cause a finding.
func (e evidence) decisive(writes []Call) []Call {
	return slices.DeleteFunc(slices.Clone(writes), func(c Call) bool { return e.excuseFor(c) != "" })
}

// excuseFor returns why no difference in a write is a flaw, or "".
func (e evidence) excuseFor(write Call) string {
	switch {
	case e.control.onlyReads():
		return sideWrite
	case slices.ContainsFunc(e.checks, func(c dataCheck) bool { return c.covers(write) }):
		return invariantSees
	}
	return ""
}

func (e evidence) excuseForWrites(rule string, calls []Call, d writeDifference) string {
	switch {
	case len(e.decisive(calls)) == 0:
		return e.excuseFor(calls[0])
	case len(d.other) > 0:
		return fmt.Sprintf("unless %s makes up for it", wordsOf(d.other))
	case rule == NoLostWrite && e.tellsOfMissing(d):
		return admitted
	case rule == NoDoubleWrite && e.repeatsWholeAction():
		return wholeRepeated
	}
	return ""
}

// tellsOfMissing reports whether the last response is true to the missing writes: it is an error and nothing is
// stored, or it is a success with another status, such as 202.
func (e evidence) tellsOfMissing(d writeDifference) bool {
	got := e.control.usual.Compare(e.lastReply())
	if got.Failed() {
		return len(d.missing) == len(e.control.usualWrites)
	}
	return got.Outcome == response.WrongStatus && e.retry == nil
}

// repeatsWholeAction reports whether the user's two requests have written the same as two healthy users.
func (e evidence) repeatsWholeAction() bool {
	if e.retry == nil {
		return false
	}

	both := slices.Concat(e.writes())
	for _, usual := range e.control.usualWrites {
		if usual.idempotent || e.control.seesWritesOf(usual.To) {
			continue
		}
		if n := countOf(usual.Call, both).least; n < 2*usual.least || n > 2*usual.most {
			return false
		}
	}
	return true
}

// judgeEffect adds to a verdict that the caller's own retry has visibly repeated an effect.
func (e evidence) judgeEffect(v *verdict) {
	if e.try.kind.lasting || !e.executedTwice() {
		return
	}

	call := e.try.Call
	twice := func(effect string) flaw {
		return flaw{violationOf(DoneOnce, "2 times"), call.From + " sends it again, and " + effect}
	}
	excuse := e.excuseFor(call)
	shows := e.control.usual.CountedTwice(e.run.replies[0])
	if excuse == "" && !shows && e.isSideCounter() {
		excuse = sideCounter
	}

	switch {
	case excuse != "" && call.keepsData(): // judgeWrites makes the remark
	case e.accumulates():
		v.note(twice("it takes effect twice"), excuse)
	case shows:
		v.note(twice("a number in the user's response moves twice as far as usual"), excuse)
	}
}

// isSideCounter reports whether the action keeps its data elsewhere, and is not known to need the broken call.
func (e evidence) isSideCounter() bool {
	return !e.try.Call.keepsData() && len(e.control.usualWrites) > 0 && !e.known.required
}

// dataCheck is what the command of an invariant looks at. It knows better than the calls whether a write does harm.
type dataCheck struct {
	invariant string
	service   string   // in which it runs
	words     []string // in lower case
}

func (s *sweeper) dataChecks() (all []dataCheck) {
	for _, i := range s.invariants {
		if i.Command != nil {
			all = append(all, dataCheck{i.Name, s.baseline.service(i.Command.Node), wordsOfCommand(*i.Command)})
		}
	}
	return all
}

func wordsOfCommand(c format.Command) []string {
	return strings.FieldsFunc(strings.ToLower(strings.Join(c.Run, " ")), func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.IsDigit(r) && r != '_' && r != '-'
	})
}

// covers reports whether the command names the table of a write. For a write without one, it must name its server or
// run there.
func (c dataCheck) covers(write Call) bool {
	if write.isSQL() && write.Name != "" {
		table := write.Name[strings.LastIndexAny(write.Name, " .")+1:]
		return slices.Contains(c.words, strings.ToLower(table))
	}
	return c.service == write.To || slices.Contains(c.words, strings.ToLower(write.To))
}
