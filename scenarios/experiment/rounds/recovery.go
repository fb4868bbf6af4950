package rounds

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/due"
	"github.com/ddsctl/ddsctl/scenarios/expect"
	"github.com/ddsctl/ddsctl/scenarios/experiment"
	"github.com/ddsctl/ddsctl/scenarios/judge/impact"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/judge/period"
	"github.com/ddsctl/ddsctl/scenarios/judge/recovery"
	"github.com/ddsctl/ddsctl/scenarios/judge/work"
)

const (
	// minPatience is how long a side has to recover, unless two windows are longer.
	minPatience = 20 * time.Second
	// startTimeout is how long nodes may take to start before that time begins.
	startTimeout = time.Minute
	// A side has recovered if it works for minCalm, and for long enough to get calmRequests.
	minCalm      = 2 * time.Second
	calmRequests = 10
	// maxOpen is how long after a period its requests may still be open.
	maxOpen = 3 * time.Second
)

// asUsual are the limits within which a side works as it does without the fault.
var asUsual = impact.Limits{Share: 0.05, Delay: 100 * time.Millisecond}

func (p Plan) patience() time.Duration { return max(minPatience, 2*experiment.Window(p.Experiment)) }

// awaitRecovery reverts what is left of the failure, and waits until the side works as in its healthy trial.
func (p Player) awaitRecovery(ctx context.Context, healthy experiment.Trial) (recovery.Result, error) {
	watch := newRecoveryWatch(healthy, p.Seen.Now(), p.patience())
	if err := experiment.Reset(ctx, p.Lab, p.Seen, p.Experiment); err != nil {
		return recovery.Result{Seconds: p.patience().Seconds(), Broken: err.Error()}, context.Cause(ctx)
	}

	longest := startTimeout + 2*p.patience() + maxOpen
	err := p.Seen.Await(ctx, watch.healed, watch.healed.Add(longest), func(s telemetry.Snapshot) bool {
		return watch.ends(period.Until(p.Seen.Since(watch.healed), s.Time))
	})
	return watch.result, err
}

// recoveryWatch looks for the first calm period after the healing. It goes by the time at which requests were due, so
// the timeouts of earlier ones do not count.
type recoveryWatch struct {
	usual     []impact.Figures
	usualWork []telemetry.Snapshot
	calm      time.Duration
	patience  time.Duration
	healed    time.Time

	started time.Time // the last time at which a node was starting
	from    time.Time // of the period to look at next, or of the calm one
	isCalm  bool
	symptom string // of the last period that was not calm
	result  recovery.Result
}

func newRecoveryWatch(healthy experiment.Trial, healed time.Time, patience time.Duration) *recoveryWatch {
	run := window(healthy)
	w := &recoveryWatch{
		usual: impact.Measure(run), usualWork: period.Until(run.Snapshots, run.End),
		calm: minCalm, patience: patience, healed: healed, started: healed, from: healed,
	}

	if requests := run.Requests("").Due; requests > 0 {
		length := run.End.Sub(run.Start)
		w.calm = max(minCalm, min(length, length*calmRequests/time.Duration(requests)))
	}
	return w
}

// ends takes the Snapshots since the healing, and reports whether the result is known.
func (w *recoveryWatch) ends(seen []telemetry.Snapshot) bool {
	now := seen[len(seen)-1]
	w.advance(seen)

	unready := observe.Unready(now)
	if w.isCalm && unready == "" {
		w.result = recovery.Result{Seconds: w.from.Sub(w.healed).Seconds()}
		return true
	}

	if w.isStarting(now) && now.Time.Sub(w.healed) < startTimeout {
		w.started = now.Time
	}
	deadline := w.started.Add(w.patience)
	if now.Time.Before(deadline.Add(w.calm)) {
		return false
	}

	w.result = recovery.Result{
		Seconds: deadline.Sub(w.healed).Seconds(), Broken: cmp.Or(unready, w.symptom, "requests do not end"),
	}
	return true
}

// isStarting reports whether a node needs more time. A healthcheck may only run long after users are served again.
func (w *recoveryWatch) isStarting(s telemetry.Snapshot) bool {
	return slices.ContainsFunc(s.Nodes, func(n telemetry.Node) bool {
		lagsBehind := w.isCalm && n.Phase == engine.PhaseRunning && !observe.Working(n)
		return n.Health == telemetry.HealthStarting || lagsBehind
	})
}

// advance looks at the periods whose requests have ended, until one is calm.
func (w *recoveryWatch) advance(seen []telemetry.Snapshot) {
	now := seen[len(seen)-1].Time
	for !w.isCalm {
		run := expect.Run{Start: w.from, End: w.from.Add(w.calm), Snapshots: seen[len(period.Until(seen, w.from)):]}
		switch {
		case now.Before(run.End), !run.Settled() && now.Sub(run.End) < maxOpen:
			return
		case run.Settled():
			w.symptom = w.symptomIn(run)
		default:
			w.symptom = "requests do not end"
		}

		if w.isCalm = w.symptom == ""; !w.isCalm {
			w.from = w.from.Add(due.Slot)
		}
	}
}

// symptomIn returns how a period differs from the healthy trial, for users or behind the service, or "".
func (w *recoveryWatch) symptomIn(run expect.Run) string {
	if run.Requests("").Ended == 0 {
		return "no requests end"
	}

	for _, usual := range w.usual {
		switch effect := usual.Compare(run, asUsual); {
		case effect.Failing != impact.Absent:
			return numfmt.Percent(effect.FailedShare()) + " of the requests fail"
		case effect.Slow == impact.Clear:
			return "responses take up to " + numfmt.Seconds(effect.P99)
		}
	}
	return work.Compare(w.usualWork, period.Until(run.Snapshots, run.End))
}
