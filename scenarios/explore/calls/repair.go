package calls

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/scenarios/step"
)

// restartGrace is how long a service may take to stop before it is restarted.
const restartGrace = 3 * time.Second

// restore makes sure that what a try has left behind does not affect the next one: the action must work again, and the
// invariants must be able to get worse. If the action cannot be repaired, it is given up.
func (s *sweeper) restore(ctx context.Context, e evidence) {
	if ctx.Err() != nil || s.givenUp(e.try.Action) != "" {
		return
	}
	damaged := len(e.run.violations) > 0 || e.run.err != nil
	switch {
	case s.options.Recreate != nil && (!e.next.recovered || damaged && s.hasExhaustedInvariant()):
		s.renew(ctx, e.try.Action)
	case e.next.stuck():
		s.giveUpUnlessRecovered(e.try.Action, s.restartCallers(ctx, e.try, e.next))
	default:
		s.giveUpUnlessRecovered(e.try.Action, e.next)
	}
}

// restartCallers restarts the service that has made the call of a try, and then the others that make calls. It leaves
// alone the services that only answer, because they have the data.
func (s *sweeper) restartCallers(ctx context.Context, t Try, next aftermath) aftermath {
	others := map[string]bool{}
	for _, c := range s.controls[t.Action].calls {
		others[c.From] = true
	}
	delete(others, t.Call.From)
	for _, services := range [][]string{{t.Call.From}, slices.Sorted(maps.Keys(others))} {
		nodes := s.restart(ctx, services)
		if len(nodes) == 0 {
			continue
		}
		for _, node := range nodes {
			if service := s.baseline.service(node); !slices.Contains(s.result.Restarted, service) {
				s.result.Restarted = append(s.result.Restarted, service)
			}
		}
		want := recovery{within: s.options.Recovery, started: nodes, repairs: true, wrong: next.wrong}
		after := s.awaitRecovery(ctx, t.Action, want)
		s.ownExits = nil
		after.trouble = cmp.Or(after.trouble, next.trouble)
		if !after.stuck() {
			s.remeasure(ctx)
			return after
		}
	}
	return next
}

// restart restarts the nodes of some services, and returns those for which that has worked.
func (s *sweeper) restart(ctx context.Context, services []string) (nodes []string) {
	runner := s.guard.Steps()
	for _, n := range s.seen.Last().Nodes {
		if isClient(n) || !slices.Contains(services, n.Service) {
			continue
		}
		if runner.Do(ctx, step.Step{Inject: []string{"restart", n.Name, "--grace", restartGrace.String()}}).Err != nil {
			continue
		}
		nodes = append(nodes, n.Name)
	}
	_ = runner.Undo(ctx) // a restart leaves the list of faults by itself
	s.ownExits = append(s.ownExits, nodes...)
	return nodes
}

// remeasure measures the invariants after actions that were not a try, and returns those that have become worse.
func (s *sweeper) remeasure(ctx context.Context) []Violation {
	r := run{start: s.seen.Now(), active: s.seen.Now()}
	after := s.awaitInvariants(ctx, r, plan{}, nil)
	if ctx.Err() == nil {
		s.compare(&r, after)
	}
	return r.violations
}

func (s *sweeper) hasExhaustedInvariant() bool {
	for k, i := range s.invariants {
		if s.ledger.Exhausted(i.Name, s.before[k]) {
			return true
		}
	}
	return false
}

// renew recreates the lab if that is allowed, and reports whether it has done so. If it fails, the sweep stops.
func (s *sweeper) renew(ctx context.Context, a Action) bool {
	if s.options.Recreate == nil || ctx.Err() != nil || s.givenUp(a) != "" {
		return false
	}
	if err := s.recreate(ctx); err != nil {
		s.result.Stopped = "the lab could not be recreated: " + err.Error()
		return false
	}
	// The first action of a lab can make other calls, and its pages begin again without data.
	want := recovery{within: s.options.Recovery, repairs: true}
	s.giveUpUnlessRecovered(a, s.awaitRecovery(ctx, a, want))
	s.noteStrays(s.remeasure(ctx))
	return s.givenUp(a) == ""
}

func (s *sweeper) recreate(ctx context.Context) error {
	s.seen.Close()
	s.guard.End()
	s.paused, s.ownExits = nil, nil
	lab, err := s.options.Recreate(ctx)
	if err != nil {
		return err
	}
	s.lab = lab
	err = s.open(ctx)
	s.watched = s.seen.Last().Time
	return err
}
