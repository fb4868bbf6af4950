package calls

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/invariant"
	"github.com/ddsctl/ddsctl/scenarios/step"
)

const (
	// attempts is how often a try is made if its fault does not happen as planned.
	attempts = 2
	// maxLeakRepeats is how often a try is repeated to use up a pool again.
	maxLeakRepeats = 20
)

func (s *sweeper) overBudget() bool {
	return !s.comparing && s.options.Budget > 0 && s.seen.Now().Sub(s.result.Start) >= s.options.Budget
}

func (s *sweeper) noteInterruption(ctx context.Context) {
	if ctx.Err() != nil {
		s.result.Stopped = Interrupted
	}
}

// obstacle returns why no further try of an action can be made, or "".
func (s *sweeper) obstacle(ctx context.Context, a Action) string {
	if ctx.Err() == nil && !s.overBudget() {
		s.checkSuspect(ctx, a)
	}
	s.noteInterruption(ctx)

	why := s.givenUp(a)
	if why == "" && s.overBudget() {
		return OverBudget
	}
	return why
}

func (s *sweeper) tryAll(ctx context.Context, tries []Try) {
	for index := range tries {
		s.comparing = s.earlier.expected(tries[index]) != nil
		if !s.comparing && s.runsOutOfTime(tries[index:]) {
			leadersFirst(tries[index:])
		}
		t := tries[index]
		why := s.obstacle(ctx, t.Action)
		if why == "" && s.misses[t.aim()] >= attempts {
			why = Unreachable
		}
		skips, reason := s.skipsHang(t)
		if skips && reason == "" {
			continue
		}
		why = cmp.Or(reason, why)
		if why != "" {
			s.result.Untried = append(s.result.Untried, Untried{t, why})
			continue
		}
		s.options.Progress(Outcome{Try: t}, index, len(tries))
		begin, at := s.seen.Now(), len(s.result.Outcomes)
		s.result.Outcomes = append(s.result.Outcomes, s.judge(ctx, t, 0))
		if s.explainStrays(ctx) && s.result.Outcomes[at].Verdict == expect.Unknown {
			s.result.Outcomes[at] = s.judge(ctx, t, 0) // an earlier fault has disturbed it
		}
		if s.earlier.needsConfirmation(s.result.Outcomes[at]) && s.obstacle(ctx, t.Action) == "" {
			s.result.Outcomes[at] = s.judge(ctx, t, 0)
		}
		if ctx.Err() != nil {
			s.result.Outcomes = s.result.Outcomes[:at]
			s.result.Untried = append(s.result.Untried, Untried{t, s.obstacle(ctx, t.Action)})
			continue
		}
		s.reconsider(ctx, t)
		s.result.Outcomes[at].Seconds = s.seen.Now().Sub(begin).Seconds()
		s.options.Progress(s.result.Outcomes[at], index, len(tries))
	}
	s.finish(ctx)
}

// finish looks for what the last faults do late, and completes the result.
func (s *sweeper) finish(ctx context.Context) {
	if n := len(s.result.Outcomes); n > 0 && ctx.Err() == nil && s.givenUp(s.result.Outcomes[n-1].Action) == "" {
		last := s.result.Outcomes[n-1].Try
		r := s.play(ctx, plan{quiet: 3 * s.quiet, restarts: true})
		next := s.awaitRecovery(ctx, last.Action, recovery{within: s.options.Recovery, started: r.started()})
		s.noteStrays(slices.Concat(r.violations, violationsOf(r.crashes), violationsOf(next.crashes)))
		if next.stuck() {
			s.strays = append(s.strays, stray{Violation: violationOf(WorksAgain, next.trouble), seen: r.active})
		}
		s.restore(ctx, evidence{try: last, next: next})
	}
	s.explainStrays(ctx)
	s.noteInterruption(ctx)
	s.noteDown(ctx)
	timers := s.noteOtherCalls()
	s.noteUnusualWrites(timers)
	s.result.Unexplained = slices.DeleteFunc(s.result.Unexplained, func(v Violation) bool {
		return v.isRule() && s.hasFinding(v)
	})
	for k, reading := range s.before {
		if reading.Excess > 0 {
			s.result.Broken = append(s.result.Broken, s.invariants[k].Name)
		}
	}
	lasting := func(f Finding) int {
		if f.Invariant == WorksAgain {
			return 0
		}
		return 1
	}
	slices.SortStableFunc(s.result.Findings, func(a, b Finding) int { return cmp.Compare(lasting(a), lasting(b)) })
}

// judge makes a try, and repeats it if it shows a flaw. quiet is 0, except in the search for a late effect.
func (s *sweeper) judge(ctx context.Context, t Try, quiet time.Duration) Outcome {
	first := s.attempt(ctx, t, plan{quiet: quiet})
	if first.run.onlyShifted() && s.renew(ctx, t.Action) {
		first = s.attempt(ctx, t, plan{quiet: quiet})
	}
	s.restore(ctx, first)
	v := verdictOf(first)
	o := Outcome{Try: t, User: v.user, Retry: first.retried(), Remarks: v.remarks, evidence: first}
	s.confirm(ctx, &o, v.flaws, v.doubt, quiet)
	return o
}

// reconsider judges the earlier tries of a call again, with what the latest one has shown about it.
func (s *sweeper) reconsider(ctx context.Context, latest Try) {
	for i := range s.result.Outcomes {
		o := &s.result.Outcomes[i]
		if o.Action != latest.Action || o.Call.Link() != latest.Call.Link() || s.givenUp(o.Action) != "" {
			continue
		}
		before := verdictOf(o.evidence)
		o.evidence.known = s.knownAbout(o.Try)
		flaws := slices.DeleteFunc(verdictOf(o.evidence).flaws, func(f flaw) bool { return before.has(f.Violation) })
		if len(flaws) > 0 && len(before.flaws) == 0 {
			o.revealedBy = &latest
			o.Remarks = nil
			s.confirm(ctx, o, flaws, before.doubt, 0)
		}
	}
}

func (v verdict) has(broken Violation) bool {
	return slices.ContainsFunc(v.flaws, func(f flaw) bool { return f.sameInvariant(broken) })
}

// confirm repeats a try that has shown flaws, adds their findings, and sets its verdict.
func (s *sweeper) confirm(ctx context.Context, o *Outcome, flaws []flaw, doubt error, quiet time.Duration) {
	second := evidence{run: run{err: errors.New("it was not repeated")}}
	if len(flaws) > 0 && !s.knowsLastingFlaw(o.Try, flaws) {
		second = s.repeat(ctx, o.Try, flaws, quiet)
		masked := func(f flaw) bool { return second.run.changes[f.Invariant].Masked() }
		if slices.ContainsFunc(flaws, masked) && s.renew(ctx, o.Action) {
			second = s.repeat(ctx, o.Try, flaws, quiet)
		}
	}
	times := 1
	for ; times < maxLeakRepeats && mayLeak(o.evidence, second); times++ {
		second = s.repeat(ctx, o.Try, flaws, quiet)
	}
	again := verdictOf(second)
	for _, seen := range flaws {
		f := s.finding(o.evidence, seen, again.has(seen.Violation), times)
		change := second.run.changes[seen.Invariant]
		refuted := change.Refutes() || seen.isRule() && !f.Repeated && again.user != nil && second.next.err == nil
		late := stray{Violation: seen.Violation, seen: o.evidence.run.active}
		switch {
		case refuted && seen.isRule() && seen.Invariant != WorksAgain && seen.crashedService() == "":
			// What a user has got cannot be the late effect of another try.
		case refuted:
			s.strays = append(s.strays, late)
		case change.Masked(): // the violation can also be the late effect of an earlier try
			late.suspect = &f
			s.strays = append(s.strays, late)
		default:
			o.Violations = append(o.Violations, seen.Violation)
			s.addFinding(f)
			continue
		}
		doubt = fmt.Errorf("it %s in only one of two tries", seen.phrase())
	}
	switch {
	case len(o.Violations) > 0:
		o.Verdict, o.Why = expect.Fails, ""
	case doubt != nil:
		o.Verdict, o.Why = expect.Unknown, doubt.Error()
	default:
		o.Verdict = expect.Holds
	}
}

// mayLeak reports whether a try has left the action broken, and its latest repetition has not. It may then have taken
// the last of something that each such fault loses, like the connections of a pool. Like every confirmation, that is
// examined even if the budget is used up.
func mayLeak(first, latest evidence) bool {
	single := !first.try.kind.lasting && !first.try.kind.Kills && !first.try.Call.Cold
	return single && first.next.stuck() && latest.run.err == nil && latest.next.recovered
}

// knowsLastingFlaw reports whether a try has only left the action broken, like a confirmed one at the same call. To
// repeat it would take the lab down for another minute.
func (s *sweeper) knowsLastingFlaw(t Try, flaws []flaw) bool {
	return len(flaws) == 1 && flaws[0].Invariant == WorksAgain &&
		slices.ContainsFunc(s.result.Findings, func(f Finding) bool {
			return f.Invariant == WorksAgain && f.Repeated && f.Call == t.Call
		})
}

// repeat makes a try again, to confirm the flaws of its first run.
func (s *sweeper) repeat(ctx context.Context, t Try, flaws []flaw, quiet time.Duration) evidence {
	var first []Violation
	for _, f := range flaws {
		first = append(first, f.Violation)
	}
	if slices.ContainsFunc(first, Violation{Invariant: NoLostWrite}.sameInvariant) {
		quiet = max(quiet, s.lateWriteTime(t.Action))
	}
	second := s.attempt(ctx, t, plan{quiet: quiet, confirming: first})
	for _, v := range first {
		if !v.isRule() {
			s.ledger.NoteRepetition(v.Invariant, second.run.changes[v.Invariant])
		}
	}
	others := slices.Concat(second.run.violations, violationsOf(second.run.crashes), violationsOf(second.next.crashes))
	if second.next.stuck() {
		others = append(others, violationOf(WorksAgain, second.next.trouble))
	}
	expected := func(v Violation) bool { return slices.ContainsFunc(first, v.sameInvariant) }
	s.noteStrays(slices.DeleteFunc(others, expected))
	s.restore(ctx, second)
	return second
}

// lateWriteTime returns how long a missing write is awaited. A worker may repeat its job after a pause.
func (s *sweeper) lateWriteTime(a Action) time.Duration {
	if s.controls[a].awaited {
		return 2 * s.quiet
	}
	return s.options.Recovery
}

// onlyShifted reports whether a run has no violation, but has changed the number of an invariant that was broken.
func (r run) onlyShifted() bool {
	return len(r.violations) == 0 && slices.Contains(slices.Collect(maps.Values(r.changes)), invariant.Shifted)
}

// started returns the nodes that have been started again during a run.
func (r run) started() []string {
	nodes := slices.Clone(r.killed)
	for _, c := range r.crashes {
		nodes = append(nodes, c.node)
	}
	return nodes
}

func (v Violation) sameInvariant(other Violation) bool { return v.Invariant == other.Invariant }

// attempt plays a try until its fault happens as planned. If it does not, the run has an error and no violations. The
// caller must restore the lab.
func (s *sweeper) attempt(ctx context.Context, t Try, p plan) evidence {
	c := s.controls[t.Action]
	p.restarts, p.requests = true, c.requests
	if p.quiet == 0 && t.kind.onlyDelays() {
		p.usual = c.calls
	}
	if t.kind.lasting {
		p.usersFor = outageLength + outageUsers*c.usual.Typical()
	}
	if t.kind.Kills || t.Call.Cold {
		p.restWithin = max(s.options.Recovery, restartTimeout)
	}
	p.quiet = cmp.Or(p.quiet, s.quietAfter(*c))
	hit := quickHitTimeout
	for n := 1; ; n++ {
		if why := s.givenUp(t.Action); why != "" {
			return evidence{try: t, run: run{err: errors.New(why)}}
		}
		p.steps = slices.Concat(t.coldStart(hit), t.Action.prepared(t.steps(s.timingOf(t, hit))))
		e := s.gather(ctx, t, p)
		r := &e.run
		if r.err == nil {
			delete(s.misses, t.aim())
			return e
		}
		s.noteStrays(slices.Concat(r.violations, violationsOf(r.crashes), violationsOf(e.next.crashes)))
		r.violations, r.changes, r.crashes, e.next.crashes = nil, nil, nil, nil
		if passed := r.missed && r.hit(t) >= 0 && r.exchanges[r.hit(t)].Time.Before(r.stepsEnd); passed {
			s.misses[t.aim()]++
		} else {
			hit = hitTimeout
		}
		if n == attempts || ctx.Err() != nil || errors.Is(r.err, step.ErrRefused) {
			return e
		}
		s.restore(ctx, e)
	}
}

// gather plays a try once, and then the action without a fault.
func (s *sweeper) gather(ctx context.Context, t Try, p plan) evidence {
	s.refresh(ctx, t.Action)
	e := evidence{
		try: t, control: *s.controls[t.Action], known: s.knownAbout(t), checksData: len(s.invariants) > 0,
		checks: s.dataChecks(), userNode: s.options.User, run: s.play(ctx, p),
	}
	e.run.err = cmp.Or(e.run.err, e.run.deviation(t))
	want := recovery{within: s.options.Recovery, started: e.run.started()}
	if t.kind.lasting && p.confirming == nil && !s.hasFinding(Violation{Invariant: WorksAgain}) {
		want.within += breakerTime
	}
	e.next = s.awaitRecovery(ctx, t.Action, want)
	s.ownExits = nil
	if e.next.varied { // the user of the try may also have got that variant
		e.control.usual = s.controls[t.Action].usual
	}
	// Further actions can also repair a violation, which must not hide the next one.
	disturbed := len(e.run.violations) > 0 || e.run.restless != nil || e.next.trouble != ""
	if disturbed && e.next.recovered {
		s.noteStrays(s.remeasure(ctx))
	}
	if e.needsRetry() {
		s.tryAgain(ctx, &e, p)
	}
	if e.needsReload() {
		e.reload = s.reloadPage(ctx, &e, p)
	}
	if s.discardIfSpoilt(ctx, &e.run) {
		e.next.crashes = nil
	}
	return e
}

// deviation returns an error if the calls show that something else than the try has happened.
func (r run) deviation(t Try) error {
	for i, e := range r.exchanges {
		if e.Fault != "" && r.calls[i].name() != t.Call.name() && !t.kind.lasting {
			return fmt.Errorf("the fault has hit %s instead", r.calls[i].name())
		}
	}
	at := r.hit(t)
	if at < 0 || !t.kind.Kills {
		return nil
	}
	held := r.exchanges[at]
	for _, e := range r.exchanges {
		wentOn := e.From == held.From && e.Time.After(held.Time.Add(held.Duration)) && e.Time.Before(r.death)
		if wentOn && e.Fault == "" {
			return fmt.Errorf("%s gave up waiting, and went on before it could be killed", held.From)
		}
	}
	return nil
}
