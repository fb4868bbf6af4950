package calls

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/judge/response"
	"github.com/ddsctl/ddsctl/scenarios/step"
)

// This file lets the user of a try send a failed request once more, as people and webhooks do.

// hasOneRequest reports whether a try has one user, whose request arrives once.
func (t Try) hasOneRequest() bool { return !t.kind.lasting && t.Kind != wire.ActionDuplicate }

// again returns the steps with which the latest user repeats their request.
func (a Action) again(timeout time.Duration) []step.Step {
	a.Again = true
	return a.steps(timeout)
}

// needsRetry reports whether the user has got an error, and a second request can show something new.
func (e evidence) needsRetry() bool {
	if e.run.err != nil || !e.try.hasOneRequest() || len(e.run.replies) == 0 || !e.run.replies[0].Failed() {
		return false
	}
	hasData := e.checksData || len(e.control.writeCalls()) > 0
	return hasData && e.next.recovered && len(e.run.violations) == 0
}

// tryAgain sends the failed request of a try again, after the system has recovered. What that does to the invariants
// belongs to the try.
func (s *sweeper) tryAgain(ctx context.Context, e *evidence, first plan) {
	failed := e.run.replies[0]
	r := s.play(ctx, e.planAgain(failed, first))
	e.retry = &r
	e.run.violations = r.violations
	for _, v := range r.violations {
		e.run.changes[v.Invariant] = r.changes[v.Invariant]
	}
	e.next.crashes = append(e.next.crashes, r.crashes...)
	s.controls[e.try.Action].outdated = true // a counter in the page may have moved on
}

// planAgain returns the plan in which the user who has got a reply sends the same request again.
func (e evidence) planAgain(got response.Reply, first plan) plan {
	return plan{
		steps: e.try.Action.again(e.control.timeout(usualTimeout)), repeats: &got, restarts: true,
		quiet: first.quiet, requests: min(first.requests, 1), confirming: first.confirming,
	}
}

// retryError returns why the retry shows nothing, or nil.
func (e evidence) retryError() error {
	if e.retry == nil {
		return nil
	}
	return cmp.Or(e.retry.err, e.retry.restless)
}

// showsOnRetry reports whether only the retry has caused a violation.
func (e evidence) showsOnRetry(v Violation) bool {
	if e.retry == nil {
		return false
	}
	return slices.ContainsFunc(slices.Concat(e.retry.violations, violationsOf(e.retry.crashes)), v.sameInvariant)
}

// lastReply returns what the user has got in the end.
func (e evidence) lastReply() response.Reply {
	if e.retry != nil && len(e.retry.replies) > 0 {
		return e.retry.replies[0]
	}
	return e.run.replies[0]
}

// userStory describes what the user has got, such as "the user gets 500, tries again and gets 200".
func (e evidence) userStory() string {
	story := "the user gets " + describe(e.run.replies[0], response.Difference{}, e.run.exchanges, e.userNode).Status
	if second := e.retried(); second != nil {
		story += ", tries again and gets " + second.Status
	}
	return story
}

// retried returns the response to the retry, or nil.
func (e evidence) retried() *Response {
	if e.retry == nil || len(e.retry.replies) == 0 {
		return nil
	}
	return describe(e.lastReply(), e.control.usual.Compare(e.lastReply()), e.retry.exchanges, e.userNode)
}

// runBehind returns the run that shows a violation. It includes the calls of the retry if they play a part.
func (e evidence) runBehind(v Violation) run {
	r := e.run
	if e.showsOnRetry(v) || (e.retry != nil && v.comparesWrites()) {
		r.calls, r.exchanges = slices.Concat(r.calls, e.retry.calls), slices.Concat(r.exchanges, e.retry.exchanges)
	}
	return r
}
