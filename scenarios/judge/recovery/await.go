package recovery

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/due"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/judge/impact"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/scenarios/judge/work"
)

const (
	// Users are served again if that lasts for minCalm, and for long enough to get calmRequests, with some of each
	// workload.
	minCalm          = 2 * time.Second
	calmRequests     = 10
	workloadRequests = 3
	// maxOpen is how long after a period its requests may still be open.
	maxOpen = 3 * time.Second
)

// Pause is how long a dependency may remain unused after users are served again, without adding to the time of the
// recovery. A circuit breaker needs that long to close, and a worker to start.
const Pause = 5 * time.Second

// asUsual are the limits within which users are served as they are without the fault.
var asUsual = impact.Limits{Share: impact.MinShare, Delay: 100 * time.Millisecond}

// Goal describes the state that a system has to return to, and the time that it has for that.
type Goal struct {
	// Users are the figures of the healthy system. If they have no latencies, its speed is not compared.
	Users []impact.Figures
	// Work are its Snapshots. They show how often the calls between its services fail, and which of them each request
	// of the users needs. If there are none, calls are not compared.
	Work []telemetry.Snapshot
	// Unready describes a node that does not work. The default is observe.Unready.
	Unready observe.Disturbance

	// Within is the time for the recovery. It only begins once all nodes have started, or after StartWithin.
	Within, StartWithin time.Duration
}

// Await waits until a system has recovered from a fault that was healed at a time, or until its time is up. It returns
// an error if ctx ends, or if the system can no longer be observed.
func Await(ctx context.Context, seen *observe.Buffer, healed time.Time, goal Goal) (Result, error) {
	if goal.Unready == nil {
		goal.Unready = observe.Unready
	}
	w := &watch{Goal: goal, calm: calmFor(goal), healed: healed, started: healed, from: healed}

	last := healed.Add(goal.StartWithin + goal.Within + w.calm + expect.SettleLimit)
	err := seen.Await(ctx, healed, last, func(s telemetry.Snapshot) bool {
		return w.ends(seen.Between(healed, s.Time))
	})
	if errors.Is(err, observe.ErrTimeout) {
		err = observe.ErrSilent
	}
	return w.result, err
}

// calmFor returns for how long users have to be served, so that they send enough requests.
func calmFor(goal Goal) time.Duration {
	var seconds, rate float64
	for _, usual := range goal.Users {
		if usual.Requests > 0 {
			rate += usual.Rate()
			seconds = max(seconds, workloadRequests/usual.Rate())
		}
	}
	if rate > 0 {
		seconds = max(seconds, calmRequests/rate)
	}
	return max(minCalm, min(time.Duration(seconds*float64(time.Second)), goal.Within/2))
}

// watch looks for the first calm period after the healing, and then for an answer from each dependency. It goes by the
// time at which requests were due, so the timeouts of earlier ones do not count.
type watch struct {
	Goal

	calm   time.Duration
	healed time.Time

	started time.Time // the last time at which a node was starting
	from    time.Time // of the period to look at next, or of the calm one
	isCalm  bool
	symptom work.Lack // of the last period that was not calm

	unused  work.Lack // the last dependency without an answer since the calm period began
	resumed time.Time // when all of them have had one
	result  Result
}

// ends takes the Snapshots since the healing, and reports whether the result is known.
func (w *watch) ends(seen []telemetry.Snapshot) bool {
	now := seen[len(seen)-1]
	w.findCalm(seen)
	if w.isCalm && w.resumed.IsZero() {
		w.findAnswers(seen)
	}

	unready := w.Unready(now)
	if !w.resumed.IsZero() && unready == "" {
		w.result = w.recovered()
		return true
	}

	if w.isStarting(now) && now.Time.Sub(w.healed) < w.StartWithin {
		w.started = now.Time
	}
	deadline := w.started.Add(w.Within)
	if now.Time.Before(deadline.Add(w.calm)) {
		return false
	}
	if !w.isCalm && w.isCalmOnTheWhole(seen, deadline) {
		return w.ends(seen)
	}

	lack := cmp.Or(work.Lack{Text: unready}, w.unused, w.symptom, work.Lack{Text: "requests do not end"})
	w.result = Result{Seconds: deadline.Sub(w.healed).Seconds(), Broken: lack.Text, Unused: lack.Service}
	return true
}

func (w *watch) recovered() Result {
	at, last := w.from, w.symptom
	if w.unused.Text != "" && w.resumed.Sub(w.from) > Pause {
		at, last = w.resumed, w.unused
	}
	return Result{Seconds: at.Sub(w.healed).Seconds(), Last: last.Text, Unused: last.Service}
}

// isStarting reports whether a node needs more time. A healthcheck may only run long after users are served again.
func (w *watch) isStarting(s telemetry.Snapshot) bool {
	return slices.ContainsFunc(s.Nodes, func(n telemetry.Node) bool {
		lagsBehind := w.isCalm && n.Phase == engine.PhaseRunning && !observe.Working(n)
		return n.Health == telemetry.HealthStarting || lagsBehind
	})
}

// findCalm looks at the periods whose requests have ended, until one is calm.
func (w *watch) findCalm(seen []telemetry.Snapshot) {
	now := seen[len(seen)-1].Time
	for !w.isCalm {
		run := expect.Run{Start: w.from, End: w.from.Add(w.calm), Snapshots: since(seen, w.from)}
		if now.Before(run.End) || (!run.Settled() && now.Sub(run.End) < maxOpen) {
			return
		}

		symptom := w.symptomIn(run, impact.Possible)
		if w.isCalm = symptom.Text == ""; !w.isCalm {
			w.symptom, w.from = symptom, w.from.Add(due.Slot)
		}
	}
}

// isCalmOnTheWhole takes the second half of the time for the calm period, unless it is clearly worse than usual. If a
// healthy system fails some requests too, each short period may have a failure by chance.
func (w *watch) isCalmOnTheWhole(seen []telemetry.Snapshot, deadline time.Time) bool {
	half := deadline.Add(-w.Within / 2)
	if w.symptomIn(expect.Run{Start: half, End: deadline, Snapshots: since(seen, half)}, impact.Clear).Text == "" {
		w.isCalm, w.from = true, half
	}
	return w.isCalm
}

// findAnswers looks at all Snapshots since the calm period began, because a dependency may be skipped in any one.
func (w *watch) findAnswers(seen []telemetry.Snapshot) {
	if lack := work.Unanswered(w.Work, since(seen, w.from)); lack.Text != "" {
		w.unused = lack
		return
	}
	w.resumed = seen[len(seen)-1].Time
}

// symptomIn returns how a period is worse than the healthy system. Failed requests count from a sign on.
func (w *watch) symptomIn(run expect.Run, sign impact.Sign) work.Lack {
	if text := w.usersNotice(run, sign); text != "" {
		return work.Lack{Text: text}
	}
	return work.Failing(w.Work, period.Until(run.Snapshots, run.End))
}

func (w *watch) usersNotice(run expect.Run, sign impact.Sign) string {
	if !run.Settled() {
		return "requests do not end"
	}

	for _, usual := range w.Users {
		knowsSpeed := usual.P99 > 0
		switch effect := usual.Compare(run, asUsual); {
		case effect.Requests == 0 && usual.Requests > 0:
			return "no requests end"
		case effect.Failing >= sign, effect.Failing != impact.Absent && effect.Failed == effect.Requests:
			return numfmt.Percent(effect.FailedShare()) + " of the requests fail"
		case knowsSpeed && effect.Slow == impact.Clear:
			return "responses take up to " + numfmt.Seconds(effect.P99)
		case knowsSpeed && effect.Fewer == impact.Clear && isClosedLoop(run, usual.Workload):
			return "most users wait for a response"
		}
	}
	return ""
}

// isClosedLoop reports whether the clients of a workload send nothing while they wait.
func isClosedLoop(run expect.Run, name string) bool {
	return slices.ContainsFunc(run.Snapshots[len(run.Snapshots)-1].Traffic, func(t telemetry.Traffic) bool {
		return t.Workload == name && t.Loop == string(workload.LoopClosed)
	})
}

func since(seen []telemetry.Snapshot, from time.Time) []telemetry.Snapshot {
	return seen[len(period.Until(seen, from)):]
}
