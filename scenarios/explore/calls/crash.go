package calls

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/judge/observe"
	"github.com/ddsctl/ddsctl/scenarios/step"
)

// noCrashOf, followed by a service, takes the place of the invariant in a finding about a node that exits.
const noCrashOf = "a broken call does not crash "

// crash is the exit of a node that ddsctl has not caused.
type crash struct {
	node, service string
	code          *int // may be nil
	staysDown     bool // no restart policy has started it again
}

func (c crash) violation() Violation {
	if c.code == nil {
		return violationOf(noCrashOf+c.service, "an error")
	}
	return violationOf(noCrashOf+c.service, fmt.Sprintf("code %d", *c.code))
}

func violationsOf(crashes []crash) (all []Violation) {
	for _, c := range crashes {
		all = append(all, c.violation())
	}
	return all
}

// crashedService returns the service whose crash a violation reports, or "".
func (v Violation) crashedService() string {
	if service, ok := strings.CutPrefix(v.Invariant, noCrashOf); ok {
		return service
	}
	return ""
}

// mustWork reports whether a node works all the time in the healthy system.
func (s *sweeper) mustWork(n telemetry.Node) bool {
	return observe.Working(s.baseline.nodes[n.Name]) && !s.exitsAnyway[n.Name] && n.Health != telemetry.HealthCompleted
}

// noteExits adds the nodes that have exited since the latest look to a run, whatever has become of them.
func (s *sweeper) noteExits(r *run) {
	snapshots := s.seen.Since(s.watched)
	if len(snapshots) == 0 {
		return
	}
	s.watched = snapshots[len(snapshots)-1].Time
	for _, exit := range step.Exits(snapshots) {
		if own := slices.Index(s.ownExits, exit.Node); own >= 0 {
			s.ownExits = slices.Delete(s.ownExits, own, own+1)
		} else if s.mustWork(s.baseline.nodes[exit.Node]) {
			r.crashes = append(r.crashes, crash{exit.Node, s.baseline.service(exit.Node), exit.ExitCode, false})
		}
	}
}

// exited returns the nodes that have exited, although they work at rest and are not among the killed ones.
func (s *sweeper) exited(now telemetry.Snapshot, killed []string) (nodes []string) {
	for _, n := range now.Nodes {
		if n.Phase == engine.PhaseExited && s.mustWork(n) && !slices.Contains(killed, n.Name) {
			nodes = append(nodes, n.Name)
		}
	}
	return nodes
}

// restartCrashed notes the nodes that stay down, and starts them again. It reports whether it has started one. What a
// node does after its restart, such as repeating a job, then belongs to the same run.
func (s *sweeper) restartCrashed(ctx context.Context, r *run) (started bool) {
	now := s.seen.Last()
	exited := s.exited(now, r.killed)
	for _, n := range now.Nodes {
		if !slices.Contains(exited, n.Name) {
			continue
		}
		r.crashes = slices.DeleteFunc(r.crashes, func(c crash) bool { return c.node == n.Name })
		r.crashes = append(r.crashes, crash{n.Name, s.baseline.service(n.Name), n.ExitCode, true})
		if s.lab.StartNode(ctx, n.Name) == nil { // otherwise, the run does not come to rest
			started = true
			r.killed = append(r.killed, n.Name)
			r.stepsEnd = s.seen.Now()
			r.active = r.stepsEnd
		}
	}
	return started
}
