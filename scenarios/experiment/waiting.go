package experiment

import (
	"cmp"
	"context"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Wait is what a trial is waiting for.
type Wait struct {
	// Reason is such as "node web is down", or "until" and a condition.
	Reason string
	// Deadline is when the trial gives up.
	Deadline time.Time
}

// words returns how a wait is shown at a time.
func (w *Wait) words(now time.Time) string {
	return "waiting up to " + numfmt.Duration(max(w.Deadline.Sub(now), 0)) + ": " + w.Reason
}

// announce reports a wait until done is called. Before the failure, a node that does not work is the better reason.
func (r *run) announce(ctx context.Context, reason string, timeout time.Duration) (done func()) {
	if r.report == nil {
		return func() {}
	}

	seen, isPreparing := r.steps.Seen, r.trial.Began.IsZero()
	from := seen.Now()
	tell := func(s telemetry.Snapshot) bool {
		wait := &Wait{Reason: reason, Deadline: from.Add(timeout)}
		if isPreparing {
			wait.Reason = cmp.Or(unrest(s), reason)
		}
		if wait.Reason == "" {
			wait = nil
		}
		r.update(func(t *Trial) { t.Wait = wait })
		return false
	}

	ctx, cancel := context.WithCancel(ctx)
	var telling sync.WaitGroup
	telling.Go(func() { _ = seen.Await(ctx, from, from.Add(timeout), tell) })
	return func() {
		cancel()
		telling.Wait()
		r.update(func(t *Trial) { t.Wait = nil })
	}
}
