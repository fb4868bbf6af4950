package collect

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/compose-spec/compose-go/v2/types"
	"golang.org/x/sync/errgroup"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/helper"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/telemetry/assemble"
	"github.com/ddsctl/ddsctl/runtime/telemetry/internal/sidecar"
)

// sourceSidecars is the Source of a shared network namespace. Its Node is the owner.
const sourceSidecars = "sidecars"

// The sockets of a namespace are listed again at growing intervals, which start over when something changes.
const (
	minListEvery = 2 * time.Second
	maxListEvery = time.Minute
)

// namespaces returns the shared network namespaces, and a channel that is closed when the state changes.
func (l *latest) namespaces() (map[string]sidecar.Namespace, <-chan struct{}) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.sidecars.Update(helper.Nodes(l.state)), l.changed
}

// pollSockets finds out which containers of the shared namespaces own which sockets. It closes listed after its first
// round.
func (c *collector) pollSockets(ctx context.Context, listed chan<- struct{}) {
	type schedule struct {
		seen  string
		every time.Duration
		next  time.Time
	}
	schedules := map[string]schedule{}
	for first := true; first || ctx.Err() == nil; first = false {
		all, changed := c.latest.namespaces()
		before := schedules
		schedules = map[string]schedule{}
		group := errgroup.Group{}
		group.SetLimit(atOnce)
		for id, namespace := range all {
			running := slices.DeleteFunc(namespace.Members, func(m engine.Container) bool { return m.Phase != engine.PhaseRunning })
			var seen string
			c.latest.set(func() { seen, _ = c.latest.sidecars.Doubts(id) })
			for _, member := range running {
				seen += member.ID
			}
			s := before[id]
			if s.seen != seen {
				s = schedule{seen: seen}
			}
			if time.Now().After(s.next) {
				s.every = min(max(2*s.every, minListEvery), maxListEvery)
				s.next = time.Now().Add(s.every)
				for _, member := range running {
					group.Go(func() error { c.listSockets(ctx, member); return nil })
				}
			}
			schedules[id] = s
		}
		_ = group.Wait()
		if first {
			close(listed)
		}
		pause(ctx, minListEvery, changed)
	}
}

// listSockets reads a member's sockets, if it has a shell, and the ports that it declares.
func (c *collector) listSockets(ctx context.Context, member engine.Container) {
	ctx, cancel := context.WithTimeout(ctx, stateWithin)
	defer cancel()
	declared := c.declaredPorts(ctx, member)
	var out bounded
	_, err := c.engine.Exec(ctx, member.ID, engine.ExecSpec{Command: sidecar.ListSockets, Stdout: &out})
	c.latest.set(func() {
		if m := c.latest.sidecars.Member(member.ID); m != nil {
			m.Declared = declared
			m.Listed(out.String(), err == nil && out.Len() < maxSaid)
		}
	})
}

// declaredPorts returns the TCP ports of a container's probes and metrics, and those that it or its image exposes.
func (c *collector) declaredPorts(ctx context.Context, member engine.Container) []uint16 {
	ports := []uint16{c.options.Components[member.Service].Port}
	for _, p := range c.options.Probes[member.Service] {
		ports = append(ports, p.Port)
	}
	inspector, ok := c.engine.(interface {
		Made(ctx context.Context, id string) (types.ServiceConfig, error)
	})
	if !ok {
		return ports
	}
	made, _ := inspector.Made(ctx, member.ID) // a cluster does not know them
	for _, text := range made.Expose {
		port, err := strconv.ParseUint(strings.TrimSuffix(text, "/tcp"), 10, 16)
		// The owner publishes, and thereby exposes, the ports of all members.
		if err == nil && !slices.ContainsFunc(made.Ports, func(p types.ServicePortConfig) bool { return uint64(p.Target) == port }) {
			ports = append(ports, uint16(port))
		}
	}
	return ports
}

// command notes that a command has started or ended in a container.
func (l *latest) command(id string) {
	l.set(func() {
		if m := l.sidecars.Member(id); m != nil {
			m.Command = time.Now()
		}
	})
}

// tap returns what to ask of the helper that reads a node's namespace, or of the wire if node is "". Neither knows the
// final names, so snapshot selects by them.
func (c *collector) tap(node string) *telemetry.Tap {
	if c.options.Tap == nil {
		return nil
	}
	tap := *c.options.Tap
	if node != "" {
		tap.From, tap.To, tap.Nodes = nil, nil, nil
	}
	c.latest.set(func() { tap = c.latest.sidecars.Widen(tap) })
	return &tap
}

// snapshot assembles the next Snapshot, in which the members of shared namespaces have their own names.
func (c *collector) snapshot(assembler *assemble.Assembler, now time.Time) telemetry.Snapshot {
	l := c.latest
	in := l.inputs(now, c.options)
	nodes := helper.Nodes(in.State)
	names := engine.NodeNames(nodes)
	l.set(func() {
		for id := range l.sidecars.Update(nodes) {
			source := telemetry.Source{Name: sourceSidecars, Node: names[id], State: stateOK}
			var missing bool
			if source.Text, missing = l.sidecars.Doubts(id); missing {
				source.State = stateDegraded
			}
			if why := l.unread[id]; why != nil {
				source.State = stateAbsent
				source.Text = strings.TrimSuffix(fmt.Sprintf("requests within its network namespace are not read: %v; %s", why, source.Text), "; ")
			}
			in.Sources = append(in.Sources, source)
		}
		for node, reports := range in.Requests {
			if node == "" {
				continue // the wire's
			}
			for i, report := range reports {
				reports[i] = l.sidecars.Loopback(node, report)
			}
		}
	})
	s := assembler.Next(in)
	l.set(func() { l.sidecars.Rename(&s) })
	if tap := c.options.Tap; tap != nil {
		s.Exchanges = slices.DeleteFunc(s.Exchanges, func(e telemetry.Exchange) bool { return !tap.Selects(e) })
	}
	return s
}
