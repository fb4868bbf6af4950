package explore

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/impact"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/judge/recovery"
)

// awaitSteady waits until two Snapshots in a row after from are undisturbed. It returns the time until the first of
// them, or false if the time for a recovery is over.
func (e *explorer) awaitSteady(
	ctx context.Context, from time.Time, d observe.Disturbance,
) (time.Duration, bool, error) {
	calm := observe.Steady(observe.TwoSnapshots, d)
	err := e.watcher.Await(ctx, from, from.Add(e.options.Recovery), calm.Reached)
	switch {
	case errors.Is(err, observe.ErrTimeout):
		return e.options.Recovery, false, nil
	case err != nil:
		return 0, false, err
	}
	return calm.Since().Sub(from), true, nil
}

// recovery waits until all workloads and nodes are as healthy as at rest, and returns how long that took. It then waits until
// the links are in use again: a proxy may avoid a node for a while, and the next fault would hit the only other one.
func (e *explorer) recovery(ctx context.Context, from time.Time, links []link) (took time.Duration, recovered bool, err error) {
	down := func(s telemetry.Snapshot) string { return joined(damageWords(e.down(s))) }
	// The goal leaves out the calls, because aftermath follows each link, and reports which node has fallen silent.
	result, err := recovery.Await(ctx, e.watcher, from, recovery.Goal{
		Users: e.baseline, Unready: down, Within: e.options.Recovery,
	})
	took, recovered = time.Duration(result.Seconds*float64(time.Second)), !result.Never()
	if err == nil && recovered { // a saved scenario expects the nodes to be ready in this time, too
		var ready time.Duration
		ready, _, err = e.awaitSteady(ctx, from, down)
		took = max(took, ready)
	}

	deadline := from.Add(e.options.Recovery)
	if err == nil && recovered && !e.resumed(links, from) {
		err = e.watcher.Await(ctx, from, deadline, func(telemetry.Snapshot) bool { return e.resumed(links, from) })
	}
	if errors.Is(err, observe.ErrTimeout) {
		err = nil
	}
	e.steady = from.Add(took)
	return took, recovered, err
}

// served reports whether all workloads are as healthy as at rest in a period, as far as chance allows.
func (e *explorer) served(ctx context.Context, from, to time.Time) bool {
	period, err := e.watcher.Settled(ctx, from, to)
	return err == nil && !slices.ContainsFunc(e.baseline, func(usual impact.Figures) bool {
		now, certain := e.compare(usual, period)
		return now.Requests == 0 || (now.Level != None && certain)
	})
}

// aftermath waits for the recovery from a fault, and adds what has remained of the fault to its outcome.
func (e *explorer) aftermath(ctx context.Context, o *Outcome, begin, healed time.Time) error {
	e.inUse = e.regular(begin)
	exposed := e.exposed(o.Trial, e.inUse)
	e.noteUnchecked(o.Trial, begin)
	took, recovered, err := e.recovery(ctx, healed, exposed)
	if err != nil {
		return err
	}
	if recovered && len(e.down(e.watcher.Last())) > 0 { // a node that has only just exited may be back in a moment
		if _, _, err := e.recovery(ctx, e.watcher.Now(), nil); err != nil {
			return err
		}
	}
	o.Damage = e.damage(o.Trial, e.watcher.Since(begin))
	if !recovered || !e.resumed(exposed, healed) {
		half := healed.Add(e.options.Recovery / 2) // by then, programs have connected again if they do at all
		late := e.watcher.Since(half)
		after := used(late)
		harmed := !recovered && !e.served(ctx, half, healed.Add(e.options.Recovery))
		if harmed {
			o.Storm = storm(e.sent, sent(e.watcher.Since(healed)))
			o.Causes = append(o.Causes, e.causes(late, true)...)
		}
		lost, replaced := e.silent(exposed, after)
		if harmed && len(lost) == 0 {
			lost, _ = e.silent(e.inUse, after)
		}
		if o.Storm == nil { // a storm keeps nodes from their other work
			o.Damage = append(o.Damage, e.stopped(lost, after, slices.ContainsFunc(o.Damage, Damage.lasting))...)
		}
		for _, l := range replaced {
			if slices.Contains(o.nodes(), l.to) && !slices.Contains(o.Idle, l.to) {
				o.Idle = append(o.Idle, l.to)
			}
		}
	}
	if i := slices.IndexFunc(o.Damage, func(d Damage) bool { return d.Kind == Silent }); i >= 0 {
		o.Lost = &Lost{From: o.Damage[i].Node, To: o.Damage[i].Peer}
	}
	if slices.ContainsFunc(o.Damage, Damage.lasting) {
		took, recovered = e.options.Recovery, false
	}
	if o.noticed() || !recovered || len(o.Damage) > 0 {
		o.Recovered, o.Recovery = &recovered, took.Seconds()
	}
	return nil
}
