package simulate

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
	"github.com/ddsctl/ddsctl/scenarios/simulate/internal/queueing"
)

// standing is an active fault.
type standing struct {
	telemetry.Fault
	link  *queueing.Link // nil for a fault on nodes
	undo  func()         // nil for a fault on links
	until time.Duration  // never if the fault lasts until it is healed
}

// draw picks the targets of a random fault, in the same way as the fault injector of a running lab.
func (p *player) draw(spec fault.Spec) ([]string, error) {
	return spec.Choose(func(among []string) ([]string, error) {
		if len(among) == 0 {
			among = []string{wire.Any}
		}
		nodes, err := p.world.chosen(among)
		if err != nil {
			return nil, err
		}
		var names []string
		for _, n := range nodes {
			client := n >= p.world.clients
			if client && slices.Contains(among, format.ClientName) || !client && p.world.Health(n) != queueing.Down {
				names = append(names, p.world.nodes[n].name)
			}
		}
		return names, nil
	})
}

// put injects a fault into the simulated lab and returns its IDs.
func (p *player) put(spec fault.Spec) ([]string, error) {
	kind, err := fault.Lookup(spec.Kind)
	if err != nil {
		return nil, err
	}
	on, ok := kind.(fault.LinkKind)
	if !ok {
		return p.putOnNodes(spec)
	}
	faults, err := on.Faults(spec.Targets, spec.Params)
	if err != nil {
		return nil, err
	}
	var ids []string
	for _, f := range faults {
		link, err := p.world.link(f)
		if err != nil {
			return ids, err
		}
		ids = append(ids, p.stand(&standing{link: link, Fault: fault.OfLink(f)}, spec.For))
	}
	return ids, nil
}

// putOnNodes kills, restarts or pauses nodes.
func (p *player) putOnNodes(spec fault.Spec) ([]string, error) {
	var names []string
	for _, target := range spec.Targets {
		names = append(names, strings.Split(target, ",")...)
	}
	nodes, err := p.world.chosen(names)
	if err != nil {
		return nil, err
	}
	var begin, end func(int)
	traits := fault.TraitsOf(spec.Kind)
	switch {
	case traits.EndsProcess:
		begin, end = p.world.Kill, p.world.Start
	case traits.Freezes:
		begin, end = p.world.Pause, p.world.Resume
	default:
		return nil, fmt.Errorf("the fault %s: %w", spec.Kind, errNotSimulated)
	}
	each := func(f func(int)) func() {
		return func() {
			for _, n := range nodes {
				f(n)
			}
		}
	}
	for _, n := range nodes {
		if n >= p.world.clients {
			return nil, fmt.Errorf("a fault on the traffic client: %w", errNotSimulated)
		}
	}
	each(begin)()
	if traits.Graceful {
		p.noteDraining(nodes)
	}
	target := strings.Join(spec.Targets, ",")
	if traits.Instant {
		each(end)()
		p.tell("container", "restarted: "+target, "")
		return nil, nil
	}
	touched := make([]string, len(nodes))
	for i, n := range nodes {
		touched[i] = p.world.nodes[n].name
	}
	return []string{p.stand(&standing{undo: each(end), Kind: spec.Kind, Target: target, Nodes: touched}, spec.For)}, nil
}

// stand keeps a fault active for the given time. If the time is 0, the fault lasts until it is healed.
func (p *player) stand(s *standing, length time.Duration) string {
	p.faults++
	now := p.world.Now()
	s.ID, s.Start, s.Verified, s.until = fmt.Sprintf("simulated-%d", p.faults), p.origin.Add(now), string(wire.Yes), never
	if length > 0 {
		s.until = now + length
		expires := p.origin.Add(s.until)
		s.Expires = &expires
	}
	p.standing = append(p.standing, s)
	p.relink()
	p.tell("fault", strings.TrimSpace("fault: "+s.Kind+" "+s.Target+" "+s.Detail), s.ID)
	return s.ID
}

// heal ends a fault. It returns no error if the fault is no longer active.
func (p *player) heal(id string) {
	i := slices.IndexFunc(p.standing, func(s *standing) bool { return s.ID == id })
	if i < 0 {
		return
	}
	s := p.standing[i]
	p.standing = slices.Delete(p.standing, i, i+1)
	if s.undo != nil {
		s.undo()
	}
	p.relink()
	p.tell("fault", "healed: "+s.Kind+" "+s.Target, s.ID)
}

func (p *player) relink() {
	var links []queueing.Link
	for _, s := range p.standing {
		if s.link != nil {
			links = append(links, *s.link)
		}
	}
	p.world.SetLinks(links)
}

func (p *player) tell(kind, text, id string) {
	p.events = append(p.events, telemetry.Event{Time: p.origin.Add(p.world.Now()), Severity: "info", Kind: kind, Text: text, Fault: id})
}

// link converts a fault of the wire into one of the simulated network.
func (w *world) link(f wire.Fault) (*queueing.Link, error) {
	if !f.Selection.IsZero() || f.Burst > 1 {
		return nil, fmt.Errorf("the fault %s with %s: %w", f.Kind, f.Detail(), errNotSimulated)
	}
	l := &queueing.Link{}
	switch f.Kind {
	case wire.Cut:
		l.Loss = 1
	case wire.Loss:
		l.Loss = f.Probability
	case wire.Delay:
		l.Delay, l.Deviation = f.Delay, f.Jitter
	default:
		return nil, fmt.Errorf("the fault %s: %w", f.Kind, errNotSimulated)
	}
	// The sides to which a node belongs: one bit each for From and To, or the number of its set.
	sides := make([]int, len(w.nodes))
	put := func(names []string, side int) error {
		nodes, err := w.chosen(names)
		for _, n := range nodes {
			sides[n] |= side
		}
		return err
	}
	if len(f.Sets) > 0 {
		for i, set := range f.Sets {
			if err := put(set, i+1); err != nil {
				return nil, err
			}
		}
		l.Between = func(from, to int) bool { return sides[from] != 0 && sides[to] != 0 && sides[from] != sides[to] }
		return l, nil
	}
	const from, to = 1, 2
	if err := put(f.From, from); err != nil {
		return nil, err
	}
	if err := put(f.To, to); err != nil {
		return nil, err
	}
	l.Between = func(a, b int) bool {
		return sides[a]&from != 0 && sides[b]&to != 0 || f.Both && sides[a]&to != 0 && sides[b]&from != 0
	}
	return l, nil
}
