package calls

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// This file finds the writes that change data only under a fault. One may record the failure, and another may delete
// all rows because a list seemed empty, so they get a remark.

const onlyUnderFault = "this write changes data only under the fault: "

// noteUnusualWrites adds that remark to the tries without a finding. It needs the calls of timers, which can fall into
// any try, and are only known at the end.
func (s *sweeper) noteUnusualWrites(timers map[signature]bool) {
	for i := range s.result.Outcomes {
		o := &s.result.Outcomes[i]
		if o.Verdict == expect.Fails || o.User == nil || !o.hasOneRequest() {
			continue
		}

		calls := slices.DeleteFunc(o.evidence.unusualWrites(), func(c Call) bool { return timers[c.signature()] })
		if len(calls) > 0 {
			o.UnusualWrites = eachInWords(calls)
			o.Remarks = append(o.Remarks, o.unusualWriteRemark())
		}
	}
}

func (o Outcome) unusualWriteRemark() string {
	return onlyUnderFault + strings.Join(o.UnusualWrites, ", ")
}

// unusualWrites returns the writes of a try that have changed data, although those of healthy users do not. It leaves
// out the user's retry, which may rightly update what the first request has inserted.
func (e evidence) unusualWrites() (calls []Call) {
	first, _ := e.writes()
	for _, w := range e.withoutDeleted(first) {
		startsUp := e.try.kind.Kills && w.From == e.try.Call.From
		if !w.certain || startsUp || w.countLike(calls) > 0 {
			continue
		}

		// Only its response shows whether a statement has found a row.
		foundRows := !w.seen.Failed && e.control.changesNoRow(w.Call)
		if foundRows || !e.control.knows(w.Call) {
			w.Number = 0
			calls = append(calls, w.Call)
		}
	}
	return calls
}

// changesNoRow reports whether all healthy users cause a statement, and it has affected no row for any of them.
func (c control) changesNoRow(statement Call) bool {
	return slices.ContainsFunc(c.usualWrites, func(w usualWrite) bool { return w.isLike(statement) && w.noRows })
}
