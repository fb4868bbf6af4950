package calls

import (
	"context"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/scenarios/expect"
)

// stray is a violation that is not known to belong to the run in which it was seen.
type stray struct {
	Violation
	seen time.Time
	// suspect is the finding to report if no earlier try explains the violation, or nil.
	suspect *Finding
}

func (s *sweeper) noteStrays(violations []Violation) {
	for _, v := range violations {
		s.strays = append(s.strays, stray{Violation: v, seen: s.seen.Now()})
	}
}

// explainStrays looks for the causes of stray violations, and reports whether it has found one.
func (s *sweeper) explainStrays(ctx context.Context) (found bool) {
	strays := s.strays
	for i, v := range strays {
		if slices.ContainsFunc(strays[:i], func(earlier stray) bool { return v.sameInvariant(earlier.Violation) }) {
			continue
		}
		switch {
		case s.explain(ctx, v):
			found = true
		case v.suspect != nil:
			s.blame(*v.suspect)
		default:
			s.result.Unexplained = append(s.result.Unexplained, v.Violation)
		}
	}
	for _, v := range s.strays[len(strays):] { // seen during the search
		if !slices.ContainsFunc(strays, func(known stray) bool { return v.sameInvariant(known.Violation) }) {
			s.result.Unexplained = append(s.result.Unexplained, v.Violation)
		}
	}
	s.strays = nil
	return found
}

// hasFinding reports whether a finding is about the same invariant or rule.
func (s *sweeper) hasFinding(v Violation) bool {
	return slices.ContainsFunc(s.result.Findings, func(f Finding) bool { return f.sameInvariant(v) })
}

// blame adds a finding to the result, and lets its try fail.
func (s *sweeper) blame(f Finding) {
	s.addFinding(f)
	for i := range s.result.Outcomes {
		if o := &s.result.Outcomes[i]; o.Action == f.Action && o.Call == f.Call && o.Kind == f.Kind {
			o.Verdict, o.Why = expect.Fails, ""
			o.Violations = append(o.Violations, f.Violation)
		}
	}
}

// explain takes a stray violation for the late effect of a try that has passed, such as that of a retry after a long
// backoff. It repeats the recent ones, and waits as long as the effect would have taken. If it finds the cause, all
// later tries wait that long.
func (s *sweeper) explain(ctx context.Context, v stray) bool {
	if v.isRule() && s.hasFinding(v.Violation) {
		return false
	}
	for i, passed := range slices.Backward(s.result.Outcomes) {
		delay := v.seen.Sub(passed.evidence.run.stepsEnd)
		if delay > s.options.Recovery {
			return false
		}
		passedAtFirst := passed.Verdict == expect.Holds || passed.evidence.showsOnRetry(v.Violation)
		if !passedAtFirst || delay < 0 || s.obstacle(ctx, passed.Action) != "" {
			continue
		}
		o := s.judge(ctx, passed.Try, delay+s.quiet)
		if o.Verdict == expect.Fails {
			o.Seconds = passed.Seconds
			s.result.Outcomes[i] = o
		}
		if slices.ContainsFunc(o.Violations, v.sameInvariant) && !o.evidence.showsOnRetry(v.Violation) {
			s.quiet += delay
			return true
		}
	}
	return false
}
