package explore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/step"
)

// needs returns the nodes that each node needs in order to start: those of depends_on, and those that it calls, unless that
// contradicts the order so far.
func (e *explorer) needs() map[string][]string {
	needs := map[string][]string{}
	for _, n := range e.healthy.Nodes {
		for _, other := range e.healthy.Nodes {
			if isTarget(n) && isTarget(other) && slices.Contains(e.options.DependsOn[n.Service], other.Service) {
				needs[n.Name] = append(needs[n.Name], other.Name)
			}
		}
	}
	for _, l := range e.use.links() {
		from, _ := nodeOf(e.healthy, l.from)
		to, _ := nodeOf(e.healthy, l.to)
		mutual := e.use.packets[link{l.to, l.from}] > 0 // members of a cluster are only ready together
		if isTarget(from) && isTarget(to) && !mutual && e.use.rate(l, e.use) > 0 && !reached(needs, l.to)[l.from] {
			needs[l.from] = append(needs[l.from], l.to)
		}
	}
	return needs
}

// reached returns a node, and all that it needs directly or through others.
func reached(needs map[string][]string, node string) map[string]bool {
	found := map[string]bool{}
	for queue := []string{node}; len(queue) > 0; queue = queue[1:] {
		if !found[queue[0]] {
			found[queue[0]] = true
			queue = append(queue, needs[queue[0]]...)
		}
	}
	return found
}

// waves returns the broken nodes and all that need them, in groups that can start at the same time, in the order of their
// start. Without broken nodes, it returns all.
func (e *explorer) waves(broken []string) [][]string {
	needs, left := e.needs(), map[string]map[string]bool{}
	for _, n := range e.healthy.Nodes {
		all := reached(needs, n.Name)
		if isTarget(n) && (len(broken) == 0 || slices.ContainsFunc(broken, func(b string) bool { return all[b] })) {
			left[n.Name] = all
		}
	}
	var waves [][]string
	for len(left) > 0 {
		names := slices.Sorted(maps.Keys(left))
		wave := slices.DeleteFunc(slices.Clone(names), func(name string) bool {
			return slices.ContainsFunc(names, func(other string) bool { return left[name][other] && !left[other][name] })
		})
		for _, name := range wave {
			delete(left, name)
		}
		waves = append(waves, wave)
	}
	return waves
}

// brokenNodes returns the nodes whose damage has remained.
func (o Outcome) brokenNodes() []string {
	var nodes []string
	for _, d := range o.Damage {
		if d.lasting() {
			nodes = append(nodes, d.Node)
		}
	}
	return nodes
}

// repair restarts the nodes that a fault has broken, and all nodes if that is not enough.
func (e *explorer) repair(ctx context.Context, o Outcome) error {
	some, all := e.waves(o.brokenNodes()), e.waves(nil)
	if o.Storm != nil {
		if err := e.endStorm(ctx, all); err == nil || ctx.Err() != nil {
			return err
		}
	}
	err := e.inWaves(ctx, some, e.restartTogether)
	if err != nil && ctx.Err() == nil && len(slices.Concat(some...)) < len(slices.Concat(all...)) {
		return e.inWaves(ctx, all, e.restartTogether)
	}
	return err
}

// endStorm stops all nodes before it starts the first. A caller that still runs would keep a retry storm going, and
// one that starts before its server would begin a new one.
func (e *explorer) endStorm(ctx context.Context, waves [][]string) (err error) {
	steps := e.guard.Steps()
	defer func() { err = cmp.Or(err, steps.Undo(ctx)) }()
	before := e.watcher.Last()
	for _, wave := range slices.Backward(waves) {
		if running, _ := byExit(before, wave); len(running) > 0 {
			stop := step.Step{Name: wave[0], Inject: append([]string{"stop"}, running...)}
			if err := steps.Do(ctx, stop).Err; err != nil {
				return err
			}
		}
	}
	return e.inWaves(ctx, waves, func(ctx context.Context, wave []string) error {
		stopped, exited := byExit(before, wave)
		if err := e.restartTogether(ctx, exited); err != nil || len(stopped) == 0 {
			return err
		}
		return steps.Do(ctx, step.Step{Heal: wave[0]}).Err
	})
}

// byExit divides nodes by whether they have exited.
func byExit(s telemetry.Snapshot, nodes []string) (running, exited []string) {
	for _, name := range nodes {
		if n, _ := nodeOf(s, name); n.Phase == engine.PhaseExited {
			exited = append(exited, name)
		} else {
			running = append(running, name)
		}
	}
	return running, exited
}

// inWaves starts one wave of nodes after another, and waits until the lab is as healthy as in the beginning.
func (e *explorer) inWaves(ctx context.Context, waves [][]string, start func(context.Context, []string) error) error {
	for _, wave := range waves {
		if err := start(ctx, wave); err != nil {
			return err
		}
		// A node that is not ready in time may need one of a later wave.
		if _, _, err := e.awaitSteady(ctx, e.watcher.Now(), func(s telemetry.Snapshot) string {
			if slices.ContainsFunc(e.down(s), func(d Damage) bool { return slices.Contains(wave, d.Node) }) {
				return "a node of the wave is down"
			}
			return ""
		}); err != nil {
			return err
		}
	}
	from, links := e.watcher.Now(), e.inUse
	_, recovered, err := e.recovery(ctx, from, links)
	if err != nil {
		return err
	}
	damage := e.down(e.watcher.Last())
	if recovered && !e.resumed(links, from) {
		after := used(e.watcher.Since(from.Add(e.options.Recovery / 2)))
		lost, _ := e.silent(links, after)
		damage = append(damage, e.stopped(lost, after, false)...)
	}
	switch {
	case len(damage) > 0:
		return errors.New(joined(damageWords(damage)))
	case !recovered:
		return errors.New("its users still notice it")
	}
	return nil
}

func (e *explorer) restartTogether(ctx context.Context, nodes []string) error {
	running, exited := byExit(e.watcher.Last(), nodes)
	for _, name := range exited {
		err := e.lab.StartNode(ctx, name)
		if errors.Is(err, errors.ErrUnsupported) {
			running = nodes
			break
		}
		if err != nil {
			return err
		}
	}

	if len(running) == 0 {
		return nil
	}
	_, err := e.guard.Inject(ctx, fault.Spec{Kind: "restart", Targets: running})
	return err
}

// leftBehind adds to a result what is still wrong with the lab. unrepaired is the outcome that it has not recovered from, or nil.
func (e *explorer) leftBehind(ctx context.Context, r *Result, unrepaired *Outcome) {
	var problems []string
	if unrepaired != nil {
		if problems = damageWords(slices.DeleteFunc(slices.Clone(unrepaired.Damage), func(d Damage) bool { return !d.lasting() })); len(problems) == 0 {
			problems = []string{"its users still notice " + unrepaired.Words()}
		}
		broken := unrepaired.brokenNodes()
		if e.options.Restart && ctx.Err() == nil { // restarting these has not helped
			broken = nil
		}
		nodes := slices.Concat(e.waves(broken)...)
		r.Repair = "ddsctl lab restart " + r.Project + " " + strings.Join(nodes, " ")
		if e.options.Repair != nil {
			r.Repair = e.options.Repair(nodes)
		}
	}
	if ctx.Err() == nil {
		for k, now := range e.readInvariants(ctx) {
			if now.Excess > 0 {
				name := e.options.Invariants[k].Name
				problems = append(problems, fmt.Sprintf("%q does not hold (measured: %s)", name, now.Measured))
			}
		}
	}
	r.Broken = strings.Join(problems, "; ")
}
