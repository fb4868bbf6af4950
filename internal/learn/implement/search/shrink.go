package search

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/stoppable"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
)

const (
	// shrinkLimit is the time after which no further round begins: the learner is waiting for the verdict.
	shrinkLimit = 45 * time.Second
	// controlLimit is the longest time for which the users act in the round without faults.
	controlLimit = 10 * time.Second
)

// MaxNamed is the largest number of faults that still explain a violation, unless it is known to need them all.
const MaxNamed = 4

// shrink replaces the cause of the violation with fewer faults that break the same rule, for as long as it finds some.
// It first tries none at all, which a solo round has done at its beginning. lasted is how long the round has run.
func (s *Search) shrink(ctx context.Context, solo bool, lasted time.Duration) {
	if len(s.result.Cause) == 0 || s.breaksByRequestsAlone(ctx) {
		return
	}
	s.result.HeldWithout = solo
	if !solo && !s.control(ctx, min(lasted, controlLimit)) {
		return
	}

	deadline := time.Now().Add(shrinkLimit)
	harmless := map[string]bool{keyOf(nil): true}
	for candidates := s.candidates(solo); len(candidates) > 0 && time.Now().Before(deadline); {
		faults := candidates[0]
		candidates = candidates[1:]
		if harmless[keyOf(faults)] || len(faults) == len(s.result.Cause) {
			continue
		}

		s.Doing(fmt.Sprintf("failed; trying %d of %d faults", len(faults), len(s.result.Cause)))
		switch repeated, err := s.replay(ctx, solo, faults); {
		case err != nil: // the violation stands
			return
		case repeated:
			candidates = s.candidates(solo)
		default:
			harmless[keyOf(faults)] = true
		}
	}

	if !s.result.Repeated && len(s.result.Cause) <= MaxNamed { // so far, they have only come before the violation
		s.Doing("failed; trying the same faults again")
		_, _ = s.replay(ctx, solo, s.result.Cause) // after an error, they count as not repeated
	}
	isUntried := func(faults []Fault) bool { return !harmless[keyOf(faults)] }
	s.result.Minimal = s.result.Repeated && !slices.ContainsFunc(withoutOne(s.result.Cause), isUntried)
}

func keyOf(faults []Fault) string { return fmt.Sprint(Texts(faults)) }

// replay runs a round with some faults. If the same rule breaks again, they become the cause.
func (s *Search) replay(ctx context.Context, solo bool, faults []Fault) (repeated bool, err error) {
	r, violation, err := s.run(ctx, script{solo, func(ctx context.Context, r *round) error {
		return r.play(ctx, closeGaps(faults), func(int) {})
	}})
	if err != nil || !s.repeats(violation) {
		return false, err
	}

	s.result.Violation, s.result.Cause, s.result.Repeated = violation, r.faults(), true
	return true, nil
}

// breaksByRequestsAlone sends the requests of the violation again, without users and without faults. If any rule
// breaks, that becomes the violation. The users of a control round would hardly send the same rare request.
func (s *Search) breaksByRequestsAlone(ctx context.Context) bool {
	requests := s.result.Violation.Requests()
	if len(requests) == 0 {
		return false
	}

	s.Doing("failed; sending the same requests without faults")
	send := func(ctx context.Context, _ *round) error { return s.Lab.Repeat(ctx, requests) }
	r, outcome, err := s.settle(ctx, script{solo: true, play: send})
	if err != nil || outcome != hostload.Failed {
		return false
	}

	s.result.Violation, s.result.Cause = r.violation, nil
	return true
}

// repeats reports whether a round has broken the same rule again. v may be nil.
func (s *Search) repeats(v Violation) bool {
	if v == nil || v.Rule() != s.result.Violation.Rule() {
		return false
	}
	return v.Outcome() == hostload.Failed || v.Outcome() == hostload.Missed
}

// control lets the users act without any fault, and reports whether the faults are still suspect. If any rule breaks,
// that becomes the violation: a bug that needs no fault is the one to fix first.
func (s *Search) control(ctx context.Context, d time.Duration) bool {
	s.Doing("failed; trying without faults")
	wait := func(ctx context.Context, _ *round) error { return stoppable.Sleep(ctx, d) }
	r, outcome, err := s.settle(ctx, script{play: wait})
	failure := s.result.Violation.Failure()
	failure.Control = &hostload.Control{Outcome: outcome}
	if r.violation != nil {
		failure.Control.Failure = r.violation.Failure()
	}
	switch {
	case hostload.Weigh(failure) == hostload.Excused:
		s.result.Doubt = fmt.Sprint("a round without faults has not passed either: ", cmp.Or(err, error(r.violation)))
	case outcome == hostload.Failed:
		s.result.Violation, s.result.Cause = r.violation, nil
	}
	s.result.HeldWithout = outcome == hostload.Held
	return s.result.HeldWithout
}

// candidates returns the lists of faults to try, the most promising first. In a solo round, the rules are checked after
// each fault.
func (s *Search) candidates(solo bool) (lists [][]Fault) {
	for i, f := range slices.Backward(s.result.Cause) {
		if s.result.Violation.Suspects(f) || solo && i == len(s.result.Cause)-1 {
			lists = append(lists, []Fault{f})
		}
	}
	return append(lists, subsets(s.result.Cause)...)
}

// subsets returns smaller lists of faults, the most promising first. A round stops soon after a violation, so the last
// faults are the likeliest cause.
func subsets(faults []Fault) (lists [][]Fault) {
	const recent = 3
	n := len(faults)
	if n > recent {
		lists = append(lists, faults[n-recent:])
	}
	if n > 1 {
		lists = append(lists, faults[n/2:], faults[:n/2])
	}
	return append(lists, withoutOne(faults)...)
}

// withoutOne returns a list for each fault, with all the others.
func withoutOne(faults []Fault) (lists [][]Fault) {
	for i := range faults {
		lists = append(lists, slices.Concat(faults[:i], faults[i+1:]))
	}
	return lists
}

// closeGaps moves faults forward in time, so that none follows a long pause. Those that overlapped still do.
func closeGaps(faults []Fault) []Fault {
	faults = slices.Clone(faults)
	var saved, latest time.Duration
	for i, f := range faults {
		saved = max(saved, f.at-latest)
		faults[i].at -= saved
		latest = max(latest, faults[i].at+f.lasts+longestGap)
	}
	return faults
}

// Texts returns the descriptions of faults.
func Texts(faults []Fault) (texts []string) {
	for _, f := range faults {
		texts = append(texts, f.Text)
	}
	return texts
}
