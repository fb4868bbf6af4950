package calls

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/invariant"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/judge/response"
	"github.com/ddsctl/ddsctl/scenarios/step"
)

const (
	// maxChecks is how often the invariants are checked after a run, if calls happen during each check.
	maxChecks = 3
	// maxReportDelay is how long the wire may take to report a request whose user has the response.
	maxReportDelay = 2 * time.Second
)

// plan describes a run.
type plan struct {
	steps []step.Step
	// quiet is how long no call must happen until the run is over.
	quiet time.Duration
	// usual are the calls after which it is over at once, if none has failed. They may be nil.
	usual []Call
	// requests is how many requests of a successful user the wire reports.
	requests int
	// usersFor is how long users are sent after the start or after a fault's injection. 0 means that all are sent.
	usersFor time.Duration
	// restWithin is how long the lab may take to come to rest. Default: the time for a recovery.
	restWithin time.Duration
	// confirming are violations that the same steps have just caused.
	confirming []Violation
	// keepsFaults lets the faults last while calls happen that the user does not wait for.
	keepsFaults bool
	// restarts starts a node that has crashed again before the invariants are checked.
	restarts bool
	// repeats is the reply whose request the steps send again, or nil.
	repeats *response.Reply
}

// run is one execution of an action, with or without a fault.
type run struct {
	start       time.Time
	stepsEnd    time.Time
	preparation time.Duration // of all users, before the start
	active      time.Time     // when the lab last did something for the action
	killed      []string      // nodes
	death       time.Time     // when they were dead
	// exchanges are those of the calls, in the same order. Their times are counted from start.
	calls      []Call
	exchanges  []telemetry.Exchange
	batches    [][]request                 // the parts of each call
	replies    []response.Reply            // of the users whose requests have ended
	firstUsers int                         // how many of them came before the second fault
	changes    map[string]invariant.Change // by the name of the invariant
	violations []Violation
	crashes    []crash
	unchecked  []string // invariants
	restless   error    // why the lab has not come to rest
	err        error    // why the steps did not happen as planned
	missed     bool     // the fault has hit no request in time
}

// play carries out steps, waits until the lab is at rest, and checks the invariants.
func (s *sweeper) play(ctx context.Context, p plan) run {
	r := s.carryOut(ctx, p)
	// An invariant that holds can still be broken by what the lab does while another one is awaited.
	var after []invariant.Reading
	from := r.start
	for range maxChecks {
		s.settle(ctx, &r, from, p)
		from = s.seen.Last().Time
		after = s.awaitInvariants(ctx, r, p, after)
		if r.restless != nil || !slices.ContainsFunc(s.seen.Since(from), s.busy) {
			break
		}
		p.usual = nil
	}
	r.err = cmp.Or(context.Cause(ctx), r.err)
	if ctx.Err() == nil {
		s.compare(&r, after)
		s.collect(&r)
	}
	s.discardIfSpoilt(ctx, &r)
	return r
}

// charge adds the time since a start to one of the figures of Spent.
func (s *sweeper) charge(seconds *float64, start time.Time) {
	*seconds += s.seen.Now().Sub(start).Seconds()
}

// carryOut carries out steps until one fails, and undoes them.
func (s *sweeper) carryOut(ctx context.Context, p plan) run {
	begin := s.seen.Now()
	defer s.charge(&s.result.Spent.Steps, begin)
	var r run
	runner := s.guard.Steps()
	runner.Latest = p.repeats
	runner.RepeatsSuccess = true
	skipsUser := false
	for _, next := range p.steps {
		if next.Send != nil && next.Send.Prepare > 0 {
			if r.preparation, r.err = s.prepare(ctx, runner, next, p.quiet); r.err != nil {
				break
			}
			begin = s.seen.Now()
			continue
		}
		if next.Send != nil {
			skipsUser = p.usersFor > 0 && s.seen.Now().Sub(begin) > p.usersFor
			r.start = cmp.Or(r.start, s.seen.Now())
		}
		if skipsUser && (next.Send != nil || next.Await == format.AwaitResponse) {
			continue
		}
		o := runner.Do(ctx, next)
		r.replies = append(r.replies, o.Replies...)
		if next.Inject != nil {
			begin, r.firstUsers = s.seen.Now(), cmp.Or(r.firstUsers, len(r.replies))
		}
		if next.Name == deathStep || next.Name == restartStep {
			r.death = s.seen.Now()
			for _, f := range o.Faults {
				r.killed = append(r.killed, f.Nodes...)
				s.ownExits = append(s.ownExits, f.Nodes...)
			}
		}
		if r.err = o.Err; r.err != nil {
			r.missed = errors.Is(r.err, step.ErrMissed)
			break
		}
	}
	r.start = cmp.Or(r.start, s.seen.Now())
	if p.keepsFaults {
		r.active = s.seen.Now()
		_ = s.awaitRest(ctx, &r, r.start, p) // play waits again, and reports that
	}
	r.err = cmp.Or(r.err, runner.Undo(ctx))
	r.stepsEnd = s.seen.Now()
	r.active = r.stepsEnd
	return r
}

// prepare carries out a step that prepares users, and waits until its calls are over. They do not belong to the run.
func (s *sweeper) prepare(
	ctx context.Context, runner *step.Runner, next step.Step, quiet time.Duration,
) (took time.Duration, err error) {
	start := s.seen.Now()
	if err := runner.Do(ctx, next).Err; err != nil {
		return 0, err
	}
	at := slices.IndexFunc(s.options.Actions, func(a Action) bool { return a.Workload == next.Send.Workload })
	r := run{start: start, stepsEnd: s.seen.Now(), active: s.seen.Now()}
	r.replies = make([]response.Reply, next.Send.Prepare)
	err = s.awaitRest(ctx, &r, start, plan{quiet: quiet, requests: s.options.Actions[at].preparing})
	return r.stepsEnd.Sub(start), err
}

// settle waits until the lab is at rest, and notes the nodes that have crashed.
func (s *sweeper) settle(ctx context.Context, r *run, from time.Time, p plan) {
	defer s.charge(&s.result.Spent.Rest, s.seen.Now())
	r.restless = s.awaitRest(ctx, r, from, p)
	s.noteExits(r)
	if p.restarts && r.restless != nil && s.restartCrashed(ctx, r) {
		p.usual = nil
		r.restless = s.awaitRest(ctx, r, r.stepsEnd, p)
		s.noteExits(r)
	}
}

// unreported reports whether a user has got a response that the wire has not reported yet. Silence then only means that
// the reports are late.
func (s *sweeper) unreported(r run, p plan, now time.Time) bool {
	if now.Sub(r.stepsEnd) > maxReportDelay {
		return false
	}
	missing := 0
	for _, got := range r.replies {
		if !got.Failed() {
			missing += p.requests
		} else if got.Status != 0 {
			missing += min(p.requests, 1)
		}
	}
	for _, seen := range s.seen.Between(r.start, now) {
		for _, e := range seen.Exchanges {
			if e.From == s.options.User {
				missing--
			}
		}
	}
	return missing > 0
}

// busy reports whether a Snapshot shows a call that does not belong to the background.
func (s *sweeper) busy(now telemetry.Snapshot) bool {
	return slices.ContainsFunc(now.Exchanges, s.belongsToAction) || s.hasOpenCall(now)
}

func (s *sweeper) belongsToAction(e telemetry.Exchange) bool {
	return !e.Blocking && !s.baseline.background(e)
}

func (s *sweeper) hasOpenCall(now telemetry.Snapshot) bool {
	return slices.ContainsFunc(now.Links, func(l telemetry.Link) bool {
		return awaitsResponse(l) && !s.baseline.waiting[[2]string{l.From, l.To}]
	})
}

// awaitRest waits until the lab has been quiet for some time, with all of its nodes back at work.
func (s *sweeper) awaitRest(ctx context.Context, r *run, from time.Time, p plan) error {
	const calling = "its calls go on"
	calm := observe.Quiet(r.active, p.quiet, func(now telemetry.Snapshot) string {
		why := s.absentNode(now, *r)
		if why == "" && (s.busy(now) || s.unreported(*r, p, now.Time)) {
			return calling
		}
		return why
	})
	// A restart policy shows at once, so nothing starts a node that stays exited while the others are quiet.
	staysDown := observe.Steady(max(p.quiet, minQuiet), func(now telemetry.Snapshot) string {
		if len(s.exited(now, r.killed)) == 0 || slices.ContainsFunc(now.Exchanges, s.belongsToAction) {
			return calling
		}
		return ""
	})
	var exited []string
	within := cmp.Or(p.restWithin, s.options.Recovery)
	err := s.seen.Await(ctx, from, s.seen.Now().Add(within+p.quiet), func(now telemetry.Snapshot) bool {
		if staysDown.Reached(now) {
			exited = s.exited(now, r.killed)
		}
		return calm.Reached(now) || exited != nil || s.absentNode(now, *r) == "" && s.wentAsUsual(*r, p.usual)
	})
	r.active = calm.Since()
	if exited != nil {
		return fmt.Errorf("%s exited", strings.Join(exited, ", "))
	}
	if errors.Is(err, observe.ErrTimeout) {
		why := cmp.Or(calm.Why(), calling)
		return fmt.Errorf("the lab does not come to rest within %v: %s", within, why)
	}
	return err
}

// wentAsUsual reports whether exactly the usual calls have succeeded for each user of a run. Nothing has a reason to
// retry then, so waiting longer proves nothing.
func (s *sweeper) wentAsUsual(r run, usual []Call) bool {
	if len(usual) == 0 {
		return false
	}
	sofar := run{start: r.start}
	s.collect(&sofar)
	failed := slices.ContainsFunc(sofar.exchanges, func(e telemetry.Exchange) bool { return e.Failed })
	missing := slices.ContainsFunc(usual, func(c Call) bool { return !slices.ContainsFunc(sofar.calls, c.is) })
	return !failed && !missing && len(sofar.calls) == len(r.replies)*len(usual) && !s.hasOpenCall(s.seen.Last())
}

// absentNode describes a node that is not back at work, or returns "".
func (s *sweeper) absentNode(now telemetry.Snapshot, r run) string {
	for _, n := range now.Nodes {
		if s.mustWork(n) && !observe.Working(n) {
			return fmt.Sprintf("%s is %s", n.Name, n.Health)
		}
	}
	for _, node := range r.killed {
		if s.callsAtRest(node) && !s.hasCalled(node, r.stepsEnd, now.Time) {
			return node + " makes no calls after its restart"
		}
	}
	return ""
}

func (s *sweeper) callsAtRest(node string) bool {
	for call := range s.baseline.calls {
		if call.from == s.baseline.service(node) {
			return true
		}
	}
	return false
}

// hasCalled reports whether a node has had a response to one of its background calls in a period.
func (s *sweeper) hasCalled(node string, from, to time.Time) bool {
	return slices.ContainsFunc(s.seen.Between(from, to), func(now telemetry.Snapshot) bool {
		return slices.ContainsFunc(now.Exchanges, func(e telemetry.Exchange) bool {
			return e.From == node && slices.Contains(s.baseline.calls[s.baseline.signatureOf(e)], e.Status)
		})
	})
}

// awaitInvariants measures all invariants at the same time, each until it is no worse than before. earlier are the
// readings of the previous check in the same run, or nil.
func (s *sweeper) awaitInvariants(ctx context.Context, r run, p plan, earlier []invariant.Reading) []invariant.Reading {
	from := s.seen.Now()
	defer s.charge(&s.result.Spent.Invariants, from)
	after := make([]invariant.Reading, len(s.invariants))
	var measuring sync.WaitGroup
	for k, i := range s.invariants {
		// The wait for rest is a part of an invariant's time. It is measured at least once.
		within := max(cmp.Or(i.Within.Std(), s.options.Recovery)-from.Sub(r.active), 1)
		// An invariant that has just had all of its time gets only as much as it usually needs.
		overdue := earlier != nil && earlier[k].Excess > s.before[k].Excess
		if overdue || slices.ContainsFunc(p.confirming, Violation{Invariant: i.Name}.sameInvariant) {
			within = min(within, minQuiet/2+2*s.slowest[k])
		}
		i.Within = workload.Duration(within)
		measuring.Go(func() {
			if !s.before[k].Usable() {
				after[k] = s.invariantLab().Read(ctx, i, r.start)
				return
			}
			after[k] = s.invariantLab().Await(ctx, i, s.before[k], from)
			if after[k].Err == nil && after[k].Excess <= s.before[k].Excess {
				s.slowest[k] = max(s.slowest[k], s.seen.Now().Sub(from))
			}
		})
	}
	measuring.Wait()
	return after
}

// compare adds the invariants that have become worse to a run, and those about which it shows nothing.
func (s *sweeper) compare(r *run, after []invariant.Reading) {
	r.changes = map[string]invariant.Change{}
	for k, i := range s.invariants {
		change := s.ledger.Compare(i.Name, s.before[k], after[k])
		r.changes[i.Name] = change
		if change == invariant.Worsened {
			r.violations = append(r.violations, violationOf(i.Name, after[k].Since(s.before[k])))
		} else if !change.Passes() {
			r.unchecked = append(r.unchecked, i.Name)
		}
	}
	s.before = after
}
