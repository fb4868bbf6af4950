package calls

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/scenarios/step"
)

// noteOtherCalls adds the calls to the result that have happened during the sweep, and that it has not listed yet.
// It returns those of timers.
func (s *sweeper) noteOtherCalls() map[signature]bool {
	known := map[signature]bool{}
	for a, c := range s.controls {
		for _, call := range slices.Concat(c.calls, s.coldCalls(a)) {
			known[call.signature()] = true
			for part := range strings.SplitSeq(call.name(), pipelineJoint) {
				known[signature{call.From, call.To, part}] = true
			}
		}
	}
	all, _ := s.exchangesSince(time.Time{}) // the runs have reported the error
	moments, unprompted := map[signature][]time.Time{}, map[signature]bool{}
	unlisted := map[signature]bool{}
	var usersWaitUntil time.Time
	for _, e := range all {
		sent := s.baseline.signatureOf(e)
		listed := known[sent] || s.unnamed[signature{sent.from, sent.to, e.Operation}]
		switch {
		case reqkind.IsOpaque(e.Protocol): // its link is among the unread ones
		case e.From == s.options.User && end(e).After(usersWaitUntil):
			usersWaitUntil = end(e)
		case e.From != s.options.User && !listed && e.Operation != failedConnection:
			moments[sent] = append(moments[sent], e.Time)
			unlisted[sent] = unlisted[sent] || !s.baseline.background(e)
			unprompted[sent] = unprompted[sent] || e.Time.After(usersWaitUntil)
		}
	}

	exits := map[string][]time.Time{}
	for _, exit := range step.Exits(s.seen.Since(time.Time{})) {
		service := s.baseline.service(exit.Node)
		exits[service] = append(exits[service], exit.Time)
	}

	timers := map[signature]bool{}
	for sent, times := range moments {
		words := Call{From: sent.from, To: sent.to, Operation: sent.operation}.Words()
		irregular := func(a Recording) bool { return slices.Contains(a.Irregular, words) }
		period := periodOf(times, all[0].Time, exits[sent.from])
		seenByChance := period > restLength && slices.Contains(s.result.Background, words)
		if period > 0 && unprompted[sent] && (unlisted[sent] || seenByChance) {
			s.result.Background = slices.DeleteFunc(s.result.Background, func(w string) bool { return w == words })
			timer := fmt.Sprintf("%s (every %s)", words, numfmt.Duration(period))
			s.result.Timers = append(s.result.Timers, timer)
			timers[sent] = true
		} else if unlisted[sent] && !slices.ContainsFunc(s.result.Actions, irregular) {
			s.result.Others = append(s.result.Others, words)
		}
	}
	slices.Sort(s.result.Timers)
	slices.Sort(s.result.Others)
	return timers
}

// periodOf returns the usual time between the moments of a call, or 0 if they are irregular. Tries also follow each
// other regularly, but what they cause has not happened since the start. No timer outlasts one of the exits of its
// service, so the calls of each start-up have no period.
func periodOf(moments []time.Time, start time.Time, exits []time.Time) time.Duration {
	var gaps []time.Duration
	for i, at := range moments[1:] {
		exited := slices.ContainsFunc(exits, func(t time.Time) bool { return t.After(moments[i]) && t.Before(at) })
		if gap := at.Sub(moments[i]); gap > minQuiet && !exited { // a shorter gap is within one turn of the timer
			gaps = append(gaps, gap)
		}
	}
	if len(gaps) == 0 {
		return 0
	}
	slices.Sort(gaps)
	period := gaps[len(gaps)/2]
	tolerance := period/10 + briefQuiet
	all := len(gaps)
	gaps = slices.DeleteFunc(gaps, func(gap time.Duration) bool { return (gap - period).Abs() > tolerance })
	if 3*len(gaps) < 2*all || moments[0].Sub(start) > period+tolerance {
		return 0
	}
	return period
}
