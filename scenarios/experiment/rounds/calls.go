package rounds

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/hostload"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/judge/recovery"
	"github.com/ddsctl/ddsctl/scenarios/judge/work"
)

const (
	// rareWait is how long a round waits for a call that neither side has made again. It covers a poll every 30 s.
	// The first round always waits that long: a poll that is rare enough to meet the fault is not seen before it.
	rareWait = 32 * time.Second
	// longestWait is how long it waits for a call that only one side has made again. That side then makes
	// such a poll three times.
	longestWait = 3 * rareWait
	// minMissed is on how many occasions a side must miss a call to prove that it has stopped making it. If both sides
	// make a call at random times, one of them gets the first seven once in 128 tries.
	minMissed = 7
	// minMissedPeriods is the same for a call that the other side makes at equal intervals.
	minMissedPeriods = 3
	// tappedRequests is the number of requests per second up to which single calls are followed.
	tappedRequests = 2000
)

// Tapper is a lab whose single requests can be read.
type Tapper interface {
	Tap(ctx context.Context, tap telemetry.Tap) iter.Seq2[telemetry.Snapshot, error]
}

// Watch collects the Snapshots that a Player needs. The names of calls end up in reports, so hide removes secrets from
// them. The caller must close the Buffer.
func Watch(ctx context.Context, lab Tapper, hide func(string) string) *observe.Buffer {
	tap := func(ctx context.Context) iter.Seq2[telemetry.Snapshot, error] {
		return lab.Tap(ctx, telemetry.Tap{Names: true, Limit: tappedRequests})
	}
	withoutSecrets := func(s telemetry.Snapshot) telemetry.Snapshot {
		for i, e := range s.Exchanges {
			s.Exchanges[i].Operation, s.Exchanges[i].Name = hide(e.Operation), hide(e.Name)
		}
		return s
	}
	return observe.Watch(ctx, observe.SourceFunc(tap), observe.Options{Receive: withoutSecrets})
}

// running is the copy in which a round was played, until its calls have been followed.
type running struct {
	seen           *observe.Buffer
	healed, played time.Time
	hasLeft        bool // to make way for the other side, so seen is a recording
}

// wasBusyUntil reports whether the machine can have delayed calls between the healing and a time.
func (r running) wasBusyUntil(t time.Time) bool {
	return hostload.ExcusesLateness(hostload.Of(r.seen.Between(r.healed, t)))
}

// readCalls reads the calls of the round until it was played.
func (r Round) readCalls() *work.Reader {
	at := work.Phases{Healthy: r.Healthy.Trial.From, Fault: r.Trial.Began, Recovered: r.running.healed}
	if !r.isBroken() {
		at.Recovered = at.Recovered.Add(time.Duration(r.Recovery.Seconds * float64(time.Second)))
	}
	return work.NewReader(r.running.seen.Between(time.Time{}, r.running.played), at)
}

// follower compares the calls of the two sides in one round. The control comes first in each pair.
type follower struct {
	Plan

	earlier [2]Side
	both    [2]Round
	readers [2]*work.Reader
	regular work.Pace // of the control
}

// WatchAlone records the calls of a control that has played a round, and whose copy has to go before the other side can
// start. What FollowCalls will wait for is unknown until then, so the recording covers its longest wait.
func (p Plan) WatchAlone(ctx context.Context, control Round) Round {
	at := control.running
	if at.seen == nil {
		return control
	}

	until := at.played.Add(max(longestWait, p.patience()) + time.Second)
	isOver := func(s telemetry.Snapshot) bool { return s.Time.After(until) }
	if err := at.seen.Await(ctx, at.played, until.Add(expect.SettleLimit), isOver); err != nil {
		control.Trial.Problem, control.Trial.Service = "its calls could not be watched: "+err.Error(), nil
	}
	control.running.hasLeft = true
	return control
}

// FollowCalls completes a round that both sides have played, while their copies still run. It waits until each side has
// made its calls again, or has had a fair time for that. After WatchAlone, it replays the control's recording at the
// pace of the other side. The control comes first in each pair. The error is that of ctx.
func (p Plan) FollowCalls(ctx context.Context, earlier [2]Side, both [2]Round, tell func(string)) ([2]Round, error) {
	if both[0].running.seen == nil || both[1].running.seen == nil {
		return both, nil
	}

	f := &follower{Plan: p, earlier: earlier, both: both, regular: work.Pace{}}
	f.readers = [2]*work.Reader{both[0].readCalls(), both[1].readCalls()}
	for i, r := range earlier[0].Rounds {
		f.regular.Learn(r.use)
		f.regular.LearnRare(r.use, earlier[1].Rounds[i].use)
	}

	isOver := func(s telemetry.Snapshot) bool {
		f.look(s.Time)
		awaited := f.awaited()
		if awaited != "" {
			tell("waiting for " + awaited)
		}
		return awaited == ""
	}

	var err error
	from := slices.MaxFunc([]time.Time{both[0].running.played, both[1].running.played}, time.Time.Compare)
	if !isOver(telemetry.Snapshot{Time: from}) {
		err = both[1].running.seen.Await(ctx, from, from.Add(max(longestWait, p.patience())+expect.SettleLimit), isOver)
	}
	if errors.Is(err, observe.ErrTimeout) {
		err = observe.ErrSilent
	}

	for i := range f.both {
		f.both[i].conclude(err, f.isFirst())
	}
	return f.both, context.Cause(ctx)
}

// look compares the sides as they were at a time.
func (f *follower) look(now time.Time) {
	for i, reader := range f.readers {
		at, until := f.both[i].running, now
		if at.hasLeft {
			until = at.played.Add(now.Sub(f.both[1].running.played))
		}
		for _, s := range at.seen.Between(reader.End(), until) {
			reader.Add(s)
		}
		f.both[i].use = reader.Use
	}

	control, own := &f.both[0], &f.both[1]
	f.regular.Learn(control.use)

	// A call that only the working tree is seen to make may be new, so the control never owes it.
	control.absent = control.use.Absent(work.Yardstick{Use: own.use, MayBypass: f.mayBypass})
	own.absent = own.use.Absent(work.Yardstick{Use: control.use, MayBypass: f.mayBypass, Regular: f.regular})
}

func (p Plan) mayBypass(services ...string) bool {
	isListed := func(name string) bool { return name == "*" || slices.Contains(services, name) }
	return p.Experiment.May != nil && slices.ContainsFunc(p.Experiment.May.Bypass, isListed)
}

// awaited describes something that is still worth waiting for, or returns "".
func (f *follower) awaited() string {
	for side, r := range f.both {
		for _, a := range r.absent {
			if r.use.Waited() < f.waitFor(side, a) {
				return "the next call " + a.String()
			}
		}
	}

	if f.isFirst() && f.both[0].use.Waited() < rareWait {
		return "rare calls, in this round only"
	}
	return ""
}

func (f *follower) isFirst() bool { return len(f.earlier[0].Rounds) == 0 }

// waitFor returns how long a side has for a call after its recovery. Some calls never come again, so after one wait in
// vain, the rounds only wait for the calls that a side has been seen to make again.
func (f *follower) waitFor(side int, a work.Absence) time.Duration {
	rounds := slices.Concat(f.earlier[0].Rounds, f.earlier[1].Rounds)
	isHopeful := !slices.ContainsFunc(rounds, func(r Round) bool { return slices.ContainsFunc(r.absent, isOwed) })

	switch {
	case a.IsDropped && side == 1 && isHopeful: // the change may only have made the call rare
		return 2 * rareWait
	case a.IsSuspect && side == 1 && f.isFirst():
		return 2 * rareWait
	case !a.IsDue:
		return 0
	case hasStopped(a) && f.both[side].isBroken():
		return f.patience()
	case hasStopped(a):
		return max(rareWait, f.patience())
	case a.Missed > 0:
		return max(longestWait, f.patience())
	case isHopeful, f.mayComeAgain(side, a.Call):
		return max(rareWait, f.patience())
	}
	return 0
}

// mayComeAgain reports whether a side has made a call again in an earlier round. If this round has not seen the call
// before the fault, a side must have made it again in each of them: otherwise, it is too rare to wait for.
func (f *follower) mayComeAgain(side int, c work.Call) bool {
	control, own := f.earlier[0], f.earlier[1]
	if f.both[side].use.MadeBefore(c) {
		return control.makesAgain(c) || own.makesAgain(c)
	}

	for i, r := range control.Rounds {
		if !r.use.MadeAgain(c) && !own.Rounds[i].use.MadeAgain(c) {
			return false
		}
	}
	return true
}

func isOwed(a work.Absence) bool { return a.IsDue || a.IsDropped }

// isMissed reports whether a side owes a call that the other side has made again.
func isMissed(a work.Absence) bool { return a.IsDue && a.Missed > 0 }

// hasStopped reports whether a side has missed a call too often for chance.
func hasStopped(a work.Absence) bool {
	return a.IsDue && (a.Missed >= minMissed || (a.IsPeriodic && a.Missed >= minMissedPeriods))
}

// conclude adds the calls to the round's recovery. lost is why the sides could not be watched to the end, or nil.
func (r *Round) conclude(lost error, isFirst bool) {
	at, end := r.running, r.use.Recovered.Add(r.use.Waited())
	r.running = running{}
	if gap := hostload.GapIn(at.seen.Between(at.played, end), at.played, end); gap.Why != "" && lost == nil {
		lost = errors.New(gap.Why)
	}
	if lost != nil {
		r.Trial.Problem, r.Trial.Service = lost.Error(), nil
		return
	}
	if r.isBroken() {
		return
	}

	// A call that a busy machine has kept from both sides would not be awaited again, and nor would a rare one that
	// the first round has missed.
	isInDoubt := isFirst || slices.ContainsFunc(r.absent, isOwed)
	wasBusy := isInDoubt && at.wasBusyUntil(end)

	since := func(t time.Time) float64 { return t.Sub(at.healed).Seconds() }
	if link, resumed := r.use.Latest(recovery.Pause); !resumed.IsZero() {
		r.Recovery = recovery.Result{Seconds: since(resumed), Last: silenceOf(link), Unused: link.To}
		wasBusy = wasBusy || at.wasBusyUntil(resumed) // a calm wait after that must not hide it
	}
	if call, found := stoppedCall(r.absent); found {
		r.Recovery = recovery.Result{Seconds: since(end), Broken: silenceOf(call), Unused: call.To}
	}

	if wasBusy {
		r.Trial.Problem = cmp.Or(r.Trial.Problem, hostload.Mark)
	}
}

// stoppedCall returns a call that has stopped. It prefers a whole link, which is more likely to be the cause.
func stoppedCall(absent []work.Absence) (c work.Call, found bool) {
	for _, a := range absent {
		if hasStopped(a) && (!found || (a.IsLink() && !c.IsLink())) {
			c, found = a.Call, true
		}
	}
	return c, found
}

func silenceOf(c work.Call) string {
	if c.IsLink() {
		return fmt.Sprintf("%s no longer gets answers from %s", c.From, c.To)
	}
	return fmt.Sprintf("%s no longer gets answers to %s from %s", c.From, c.Name, c.To)
}

// lacks reports whether the round has ended without a call that was due.
func (r Round) lacks(c work.Call) bool {
	return slices.ContainsFunc(r.absent, func(a work.Absence) bool { return a.Call == c && a.IsDue })
}
