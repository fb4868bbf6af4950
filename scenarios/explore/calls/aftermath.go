package calls

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/judge/response"
)

const (
	// A round of users after a fault has several of them, because only one connection of a pool may be spoilt. It has
	// fewer if they use up test data, and sends none after roundLength.
	roundReaders = 6
	roundWriters = 4
	roundLength  = 600 * time.Millisecond
	// clearUsers is how many users in a row show that an unusual success is over, and is no variant of the page.
	clearUsers = 30
	// maxRoundPause is the longest time between two rounds that fail.
	maxRoundPause = time.Second
	// troubledRest is how long a round that has failed waits for the lab to come to rest.
	troubledRest = 2 * time.Second
	// noticeable is the time from which a recovery is worth a remark. A pool that reconnects once takes less.
	noticeable = 2 * time.Second
	// breakerTime is added to the time for a recovery after an outage. Many circuit breakers stay open for a minute.
	breakerTime = 45 * time.Second
	// restartTimeout is how long a service may take to begin its work after a start.
	restartTimeout = 2 * time.Minute
)

// aftermath is what users get after a fault is over.
type aftermath struct {
	recovered bool
	allowed   time.Duration // for the recovery
	// trouble describes the latest round that was not as usual, which began after waited. It is "" if there was none.
	trouble  string
	waited   time.Duration
	wrong    *response.Reply // in that round, no request has failed, but this success was not as usual
	idle     string          // in that round, this worker has made no call
	restless bool            // in that round, the only trouble was that the lab did not come to rest
	foreign  bool            // in any round, a user has got the data of another one
	// varied is true if only some users have got another success. altered is true if all users get one that differs too
	// little for a finding. Both have become usual.
	varied, altered bool
	crashes         []crash
	// err is why nothing can be said about the recovery.
	err error
}

// stuck reports whether the action has been seen not to work, for longer than a recovery may take.
func (a aftermath) stuck() bool { return !a.recovered && a.err == nil && a.trouble != "" }

// recovery says what to wait for after a fault.
type recovery struct {
	within time.Duration
	// started are the nodes that have been started again. The time begins when they are back at work, and what they
	// had in their memory may be missing from the response.
	started []string
	// repairs is true if ddsctl has restarted them, or has recreated the lab, to get on with the sweep.
	repairs bool
	// wrong is the success that the repair is to end, or nil.
	wrong *response.Reply
}

// rejects reports whether a user has got something that shows that the action does not work.
func (want recovery) rejects(got response.Reply, d response.Difference, usual response.Usual) bool {
	switch {
	case d.Failed():
		return true
	case want.repairs:
		return want.wrong != nil && usual.TakesFor(got, *want.wrong)
	case len(want.started) > 0: // a service may lose details with its memory, but not a page that never changes
		return (d.Outcome == response.Empty || d.Outcome == response.WrongStatus) && !usual.Accumulates()
	}
	return d.Changed()
}

// awaitRecovery repeats an action without a fault until it works as before, or the time for that is over. After a round
// with trouble, it takes two good ones in a row. Their replies become usual. So does another success that keeps coming
// between the usual ones, if the control may have missed it. One that all users get never does.
func (s *sweeper) awaitRecovery(ctx context.Context, a Action, want recovery) (next aftermath) {
	c, begin := s.controls[a], s.seen.Now()
	deadline, missing, pause := begin.Add(want.within), 1, briefQuiet/2
	var good, later []response.Reply // later are those since the only trouble is a wrong success
	next.allowed = want.within
	for ; ; pause = min(2*pause, maxRoundPause) {
		starting := s.stillStarting(*c, want.started, begin)
		r := s.playRound(ctx, a, *c)
		next.crashes = append(next.crashes, r.crashes...)
		for _, crashed := range r.crashes {
			want.started = append(want.started, crashed.node)
		}
		if next.err = cmp.Or(context.Cause(ctx), r.err); next.err != nil {
			return next
		}
		trouble, overdue := next.noteRound(r, *c, want), r.start.After(deadline)
		later = append(later, r.replies...)
		if next.wrong == nil {
			later = nil
		}
		if overdue && starting == "" && next.acceptVariant(c, later, want) {
			return next
		}
		if trouble == "" {
			good = append(good, r.replies...)
			missing--
			if cleared := later == nil || len(good) >= clearUsers || overdue; missing <= 0 && cleared {
				next.accept(c, good, later)
				return next
			}
			continue
		}
		good, missing = nil, 2
		next.trouble, next.waited = trouble, r.start.Sub(begin)
		if next.restless { // users are served, so a health check that has not noticed yet is no finding
			starting = cmp.Or(starting, s.unreadyNode())
		}
		switch {
		case starting != "" && next.waited > max(restartTimeout, want.within):
			next.err = fmt.Errorf("%s is not back at work after %v", starting, next.waited.Round(time.Second))
			return next
		case starting != "":
			deadline = s.seen.Now().Add(want.within)
		case overdue:
			return next
		}
		_ = s.seen.SleepUntil(ctx, s.seen.Now().Add(pause)) // the next round notices an interruption
	}
}

// accept ends a recovery, and lets its good replies become usual.
func (a *aftermath) accept(c *control, good, later []response.Reply) {
	a.varied, _ = c.usual.Varies(later)
	a.altered = !c.usual.Accumulates() && !slices.ContainsFunc(good, func(got response.Reply) bool {
		return c.usual.Compare(got).Outcome == response.OK
	})
	c.usual, a.recovered = c.usual.With(good...), true
}

// acceptVariant ends a recovery whose time is over, if its unusual successes are a variant of the page: they still
// come between usual ones, and are either rare or have outlasted a restart. It reports whether they are.
func (a *aftermath) acceptVariant(c *control, later []response.Reply, want recovery) bool {
	recent := later[min(len(later)/2, max(len(later)-controlUsers, 0)):]
	mixed, byChance := c.usual.Varies(recent)
	if !mixed || !byChance && !want.repairs {
		return false
	}
	c.usual, a.recovered, a.varied = c.usual.With(recent...), true, true
	return true
}

// playRound runs an action for a few users, and waits until the lab is at rest.
func (s *sweeper) playRound(ctx context.Context, a Action, c control) run {
	p := plan{quiet: briefQuiet, requests: c.requests, usersFor: roundLength, restarts: true}
	users := roundReaders
	switch {
	case len(c.workers) > 0:
		users = 1
	case c.writes:
		users = roundWriters
	}
	if !c.awaited {
		p.quiet, p.usual = s.quiet, c.calls
	}
	p.steps = a.users(users, format.AwaitResponse, c.timeout(usualTimeout))
	r := s.carryOut(ctx, p)
	if slices.ContainsFunc(r.replies, response.Reply.Failed) {
		p.restWithin = troubledRest
	}
	s.settle(ctx, &r, r.start, p)
	s.collect(&r)
	return r
}

// noteRound returns what is not as usual in a round, or "".
func (a *aftermath) noteRound(r run, c control, want recovery) string {
	var worst *Response
	earlier := a.wrong
	a.idle, a.restless, a.wrong = "", false, nil
	bad, stalled := 0, 0
	for _, got := range r.replies {
		d := c.usual.Compare(got)
		a.foreign = a.foreign || d.Outcome == response.WrongUser
		if d.Latency == response.Stalled {
			stalled++
		}
		if want.rejects(got, d, c.usual) {
			bad, worst, a.wrong = bad+1, describe(got, d, nil, ""), &got
		}
	}
	if slices.ContainsFunc(r.replies, response.Reply.Failed) {
		a.wrong = nil
	}
	if worst != nil {
		what := "get " + worst.gist()
		if worst.Status == "timeout" {
			what = "get no response within " + numfmt.Seconds(worst.Seconds)
		}
		if bad < len(r.replies) {
			return fmt.Sprintf("%d of %d users %s", bad, len(r.replies), what)
		}
		return "users " + what
	}
	if stalled > 0 && stalled == len(r.replies) {
		const text = "users wait for %s instead of %s"
		return fmt.Sprintf(text, numfmt.Seconds(r.replies[0].Seconds), numfmt.Seconds(c.usual.Typical().Seconds()))
	}
	for _, worker := range c.workers {
		if !slices.ContainsFunc(r.calls, func(made Call) bool { return made.From == worker }) {
			a.idle = worker
			return worker + " does not do its part"
		}
	}
	if r.restless != nil {
		a.restless = true
		return r.restless.Error()
	}
	a.wrong = earlier
	return ""
}

// unreadyNode returns a node whose health is not that of the healthy system, or "".
func (s *sweeper) unreadyNode() string {
	for _, n := range s.seen.Last().Nodes {
		if s.mustWork(n) && !observe.Working(n) {
			return n.Name
		}
	}
	return ""
}

// stillStarting returns one of some nodes that has shown no sign of work since a time, or "". A node that is slow to
// start is not taken for one that a fault has broken.
func (s *sweeper) stillStarting(c control, nodes []string, since time.Time) string {
	exchanges, _ := s.exchangesSince(since) // the rounds report the error
	exchanges = slices.DeleteFunc(exchanges, func(e telemetry.Exchange) bool { return e.Operation == failedConnection })
	for _, node := range nodes {
		service := s.baseline.service(node)
		answers := !slices.ContainsFunc(c.calls, func(usual Call) bool { return usual.To == service })
		calls := !slices.ContainsFunc(c.calls, func(usual Call) bool { return usual.From == service })
		for _, e := range exchanges {
			sent := s.baseline.signatureOf(e)
			answered := sent.to == service && e.Status != telemetry.StatusUnanswered && e.Status != resetConnection
			answers = answers || answered || sent.to == service && e.Duration > minQuiet
			onUsualLink := slices.ContainsFunc(c.calls, func(usual Call) bool {
				return usual.From == sent.from && usual.To == sent.to
			})
			// A service that is warming up may answer with 503. Any other response shows that it is past that.
			calls = calls || answered && e.Status != "503" || sent.from == service && onUsualLink
		}
		if !answers || !calls {
			return node
		}
	}
	return ""
}
