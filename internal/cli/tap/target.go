package tap

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/spelling"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// split separates the lab from the target.
func split(running []workspace.Lab, args []string) (workspace.Lab, []string, error) {
	if len(args) == 1 && (fault.IsTarget(args[0]) || args[0] == wire.Host || args[0] == wire.Outside) {
		lab, err := workspace.Pick(running, "")
		return lab, args, err
	}
	if len(args) == 2 {
		if lab, err := workspace.Pick(running, args[0]); err == nil {
			return lab, args[1:], nil
		}
	}
	return workspace.PickFirst(running, args)
}

// nodesOf returns everything that can be at the end of a link.
func nodesOf(lab workspace.Lab) []telemetry.Node {
	nodes := []telemetry.Node{{Name: wire.Host}, {Name: wire.Outside}}
	names := engine.NodeNames(lab.State.Containers)
	for _, c := range lab.State.Containers {
		if c.Helper() != engine.HelperWire {
			nodes = append(nodes, telemetry.Node{Name: names[c.ID], Service: c.Service, Number: c.Number})
		}
	}
	return nodes
}

// target selects requests by their ends, which are nodes, services or patterns. No names stand for all nodes.
type target struct {
	from, to []string
	both     bool
}

func parseTarget(text string, nodes []telemetry.Node) (target, error) {
	if text == "" {
		return target{}, nil
	}
	f, err := wire.ParseTarget(text)
	if err == nil && f.Sets != nil {
		err = hint.Wrap(fmt.Errorf("target %q is a partition", text), "write a node, a->b or a<->b")
	}
	if err != nil {
		return target{}, exit.AsUsage(err)
	}
	for _, name := range slices.Concat(f.From, f.To) {
		if _, err := wire.Match(name, ""); err != nil {
			return target{}, exit.AsUsage(err)
		}
		if len(named([]string{name}, nodes)) == 0 {
			return target{}, unknown(name, nodes)
		}
	}
	side := func(names []string) []string {
		if slices.Contains(names, wire.Any) {
			return nil
		}
		return names
	}
	return target{side(f.From), side(f.To), f.Both}, nil
}

func unknown(name string, nodes []telemetry.Node) error {
	var names, services []string
	for _, n := range nodes {
		if n.Service != "" {
			names, services = append(names, n.Name), append(services, n.Service)
		}
	}
	slices.Sort(names)
	err := fmt.Errorf("no node or service %q: %w", name, engine.ErrNotFound)
	if near := spelling.Nearest(name, slices.Concat(names, services)); near != "" {
		return hint.Wrap(err, "did you mean %s?", near)
	}
	return hint.Wrap(err, "the nodes are %s", strings.Join(names, ", "))
}

// named returns the nodes that the names stand for. A service's only node gets a number when a second one starts, so both
// of its names are returned.
func named(names []string, nodes []telemetry.Node) (found []string) {
	for _, n := range nodes {
		own := []string{n.Name}
		if n.Service != "" {
			own = slices.Compact(append(own, engine.ReplicaName(n.Service, n.Number)))
		}
		matches := func(name string) bool {
			return slices.ContainsFunc(append(own, n.Service), func(text string) bool {
				ok, _ := wire.Match(name, text) // parseTarget has checked the pattern
				return ok && text != ""
			})
		}
		if slices.ContainsFunc(names, matches) {
			found = append(found, own...)
		}
	}
	return found
}

// tap returns what to ask the lab for. For a<->b, that includes the requests among the nodes of one side.
func (t target) tap(nodes []telemetry.Node) telemetry.Tap {
	from, to := named(t.from, nodes), named(t.to, nodes)
	switch {
	case !t.both:
		return telemetry.Tap{From: from, To: to}
	case from == nil || to == nil:
		return telemetry.Tap{Nodes: append(from, to...)}
	}
	return telemetry.Tap{From: slices.Concat(from, to), To: slices.Concat(from, to)}
}

// keep returns the requests that the target selects.
func (t target) keep(exchanges []telemetry.Exchange, nodes []telemetry.Node) []telemetry.Exchange {
	from, to := named(t.from, nodes), named(t.to, nodes)
	forward, backward := telemetry.Tap{From: from, To: to}, telemetry.Tap{From: to, To: from}
	return slices.DeleteFunc(exchanges, func(e telemetry.Exchange) bool { return !forward.Selects(e) && !(t.both && backward.Selects(e)) })
}

// gained returns the nodes that the target selects now, but did not before.
func (t target) gained(before, now []telemetry.Node) []telemetry.Node {
	names := slices.Concat(t.from, t.to)
	old, selected := named(names, before), named(names, now)
	return slices.DeleteFunc(slices.Clone(now), func(n telemetry.Node) bool {
		return !slices.Contains(selected, n.Name) || slices.Contains(old, n.Name)
	})
}

// complete completes labs, nodes and services, also after the arrow of a link.
func complete(ws *workspace.Workspace) cobra.CompletionFunc {
	nodes := command.CompleteNodes(ws, 1, true)
	return func(cmd *cobra.Command, args []string, word string) ([]cobra.Completion, cobra.ShellCompDirective) {
		list, _ := nodes(cmd, args, word)
		if from, _, isLink := strings.Cut(word, "->"); isLink {
			labs := workspace.Names(command.CompleteRunning(ws, cmd))
			list = slices.DeleteFunc(list, func(c cobra.Completion) bool {
				name, about, _ := strings.Cut(c, "\t")
				return slices.Contains(labs, name) && strings.HasPrefix(about, "running")
			})
			for i := range list {
				list[i] = from + "->" + list[i]
			}
		}
		return list, cobra.ShellCompDirectiveNoFileComp
	}
}
