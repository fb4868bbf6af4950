// Package act describes the actions that are possible in the dashboard. Every action is a ddsctl command line, so the
// dashboard does the same as the command line and can show the matching command.
package act

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/lib/shellword"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/fault"
	"github.com/ddsctl/ddsctl/runtime/reqkind"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/runtime/wire"
)

// Act is an action, described by a command line.
type Act struct {
	// Title describes the action in a few words.
	Title string
	// Args are the arguments after ddsctl.
	Args []string
	// Undo are the arguments of the command that undoes the action. It is nil if the action can only be undone by
	// healing its fault.
	Undo []string
	// Faults is set if the action injects a fault.
	Faults bool
	// Choice describes the fault for a menu. It is zero for other actions, and for the command lines of guides.
	Choice Choice
	// Terminal is set if the command needs a terminal of its own.
	Terminal bool
	// Incomplete is set if the user has to complete the command line before it can run.
	Incomplete bool
	// Line is a command line for a shell, from a guide. It replaces Args.
	Line string
}

// Choice is a fault as a menu offers it.
type Choice struct {
	Kind  string
	Label string // the kind and the target, without parameters
	About string // what it does
}

// Command returns the action as a shell command.
func (a Act) Command() string {
	if a.Line != "" {
		return a.Line
	}
	return Command(a.Args)
}

// Guided runs a command line of a guide.
func Guided(line string) Act {
	return Act{Title: line, Line: line, Faults: strings.HasPrefix(line, "ddsctl fault inject ")}
}

// Command returns arguments as a shell command, with quotes where needed.
func Command(args []string) string {
	return quote.Words(append([]string{"ddsctl"}, args...)...)
}

// Args returns the arguments in a command line, which may begin with "ddsctl".
func Args(line string) ([]string, error) {
	words, err := shellword.Split(line)
	if len(words) > 0 && words[0] == "ddsctl" {
		words = words[1:]
	}
	return words, err
}

// Lab creates actions for one lab. Name is only set if commands have to name the lab because several are running.
type Lab struct{ Name string }

// placed inserts the lab's name where commands expect it: after the command itself and before its other arguments.
func (l Lab) placed(command []string, rest ...string) []string {
	out := slices.Clone(command)
	if l.Name != "" {
		out = append(out, l.Name)
	}
	return append(out, rest...)
}

// Fault injects a fault into targets.
func (l Lab) Fault(kind string, targets []string, params ...string) Act {
	args := l.placed([]string{"fault", "inject", kind}, targets...)
	title := kind + " " + strings.Join(targets, " ")

	values, others := map[string]string{}, ""
	for pair := range slices.Chunk(params, 2) {
		values[strings.TrimPrefix(pair[0], "--")] = pair[len(pair)-1]
	}
	if len(targets) > 0 {
		others = targets[len(targets)-1]
	}
	choice := Choice{Kind: kind, Label: title, About: fault.DescribeKind(kind, others, values)}
	return Act{Title: title, Args: append(args, params...), Faults: true, Choice: choice}
}

// Heal heals a fault.
func (l Lab) Heal(id string) Act {
	return Act{Title: "heal " + id, Args: l.placed([]string{"fault", "heal"}, id)}
}

// HealAll heals all faults.
func (l Lab) HealAll() Act {
	return Act{Title: "heal all faults", Args: l.placed([]string{"fault", "heal"}, "--all")}
}

// Rate changes the rate of a workload.
func (l Lab) Rate(workload string, from, to float64) Act {
	words := func(rate float64) []string {
		return l.placed([]string{"traffic", "set"}, workload, "--rate", strconv.FormatFloat(rate, 'g', 6, 64))
	}
	return Act{Title: fmt.Sprintf("%s at %g/s", workload, to), Args: words(to), Undo: words(from)}
}

// Scale changes the number of replicas of a service.
func (l Lab) Scale(service string, from, to int) Act {
	words := func(n int) []string { return l.placed([]string{"lab", "scale"}, fmt.Sprintf("%s=%d", service, n)) }
	return Act{Title: fmt.Sprintf("%s ×%d", service, to), Args: words(to), Undo: words(from)}
}

// LabShell opens a shell with real clients on the lab's networks.
func (l Lab) LabShell() Act {
	return Act{Title: "open the lab's shell", Args: l.placed([]string{"lab", "shell"}), Terminal: true}
}

// Shell opens a shell in a node.
func (l Lab) Shell(node string) Act {
	return Act{Title: "open a shell in " + node, Args: l.placed([]string{"lab", "shell"}, node), Terminal: true}
}

// Exec runs a command in a node.
func (l Lab) Exec(title, node string, command []string) Act {
	return Act{Title: title, Args: append(l.placed([]string{"lab", "exec"}, node), command...)}
}

// Check checks an exercise.
func (l Lab) Check(exercise string) Act {
	return Act{Title: "check " + exercise, Args: l.flagged("exercise", "check", exercise)}
}

// Answer answers a question; the user still has to type the answer.
func (l Lab) Answer(exercise string) Act {
	return Act{Title: "answer " + exercise, Args: l.flagged("exercise", "answer", exercise), Incomplete: true}
}

// flagged adds the lab's name for commands that take it as a flag.
func (l Lab) flagged(args ...string) []string {
	if l.Name != "" {
		return append(slices.Clone(args[:len(args)-1]), "--lab", l.Name, args[len(args)-1])
	}
	return args
}

// Scenario runs a scenario on a running project; "" means the lab's own name.
func (l Lab) Scenario(name, project string) Act {
	args := []string{"scenario", "run", name}
	if project != "" {
		args = append(args, "--name", project)
	}
	return Act{Title: "run " + name, Args: args}
}

// Up starts a lab of the catalogue.
func Up(slug string) Act { return Act{Title: "start " + slug, Args: []string{"lab", "up", slug}} }

// Explore finds the lab's weak points.
func (l Lab) Explore() Act {
	return Act{Title: "find the weak points", Args: l.placed([]string{"explore"})}
}

// Down takes the lab down.
func (l Lab) Down() Act {
	return Act{Title: "take the lab down", Args: l.placed([]string{"lab", "down"})}
}

// Faults returns the faults that can be injected into a node and its links, the busiest link first.
func (l Lab) Faults(node string, links []telemetry.Link) []Act {
	ofOthers := func(l telemetry.Link) bool { return l.From != node && l.To != node }
	links = slices.DeleteFunc(slices.Clone(links), ofOthers)
	slices.SortStableFunc(links, func(a, b telemetry.Link) int { return slices.Compare(usage(b), usage(a)) })

	var out []Act
	for _, kind := range fault.Kinds() {
		help := kind.Help()
		if help.On == fault.OnNodes {
			out = append(out, l.kind(help, node)...)
		}
	}
	for _, kind := range fault.Kinds() {
		help := kind.Help()
		switch kind.Traits().Scope {
		case fault.ScopeGroups:
			out = append(out, l.partition(node, links)...)
		case fault.ScopeRequests:
			for _, link := range links {
				out = appendNew(out, l.requestFaults(help, link))
			}
		case fault.ScopeAllLinks:
			out = append(out, l.kind(help, node)...)
		case fault.ScopePackets:
			for _, target := range targets(node, links) {
				out = append(out, l.kind(help, target)...)
			}
		}
	}
	return out
}

// usage returns the requests per second on a link without health checks, and then its bytes. What the host sends
// without a declaration are ddsctl's own probes.
func usage(link telemetry.Link) []float64 {
	if link.From == wire.Host && !link.Declared {
		return nil
	}

	work := 0.0
	if link.Requests != nil {
		for _, o := range link.Requests.Operations {
			if !reqkind.IsBackground(o.Name) {
				work += o.Rate
			}
		}
	}
	return []float64{work, link.Forward.BytesPerSecond + link.Backward.BytesPerSecond}
}

// partition returns the fault that splits a node from those that it has links with, if there are any. Unlike with
// isolate, the traffic client still reaches both sides.
func (l Lab) partition(node string, links []telemetry.Link) []Act {
	var peers []string
	for _, link := range links {
		if !link.Loopback && (link.From == node || link.To == node) {
			peers = append(peers, link.From, link.To)
		}
	}
	peers = slices.DeleteFunc(peers, func(name string) bool {
		return slices.Contains([]string{node, wire.Host, wire.Outside, engine.HelperClient}, name)
	})
	if len(peers) == 0 {
		return nil
	}
	slices.Sort(peers)
	a := l.Fault("partition", []string{node, strings.Join(slices.Compact(peers), ",")})
	a.Title = "partition " + node
	a.Choice.Label = a.Title
	return []Act{a}
}

// LinkFaults returns the faults that can be injected into a link, in either direction.
func (l Lab) LinkFaults(link telemetry.Link) []Act {
	var out []Act
	for _, kind := range fault.Kinds() {
		switch help := kind.Help(); kind.Traits().Scope {
		case fault.ScopeRequests:
			out = append(out, l.requestFaults(help, link)...)
		case fault.ScopePackets:
			for _, target := range targets(link.From, []telemetry.Link{link}) {
				out = append(out, l.kind(help, target)...)
			}
		}
	}
	return out
}

// ExchangeFaults returns the faults that break the next request like this one.
func (l Lab) ExchangeFaults(e telemetry.Exchange) []Act {
	kind, err := fault.Lookup(string(wire.Request))
	if err != nil || reqkind.IsOpaque(e.Protocol) || e.Operation == "connect" || reqkind.NeedsReconnect(e.Operation) {
		return nil
	}
	link := telemetry.Link{From: e.From, To: e.To, Requests: &telemetry.Requests{Protocol: e.Protocol}}
	all := l.requestFaults(kind.Help(), link)
	for i := range all {
		all[i].Args = append(all[i].Args, "--operation", e.Operation, "--first", "1")
	}
	return all
}

// requestFaults returns the faults on the requests of a link. They have its direction, need a node at each end, and
// must be possible in its protocol if that is known.
func (l Lab) requestFaults(help fault.Help, link telemetry.Link) []Act {
	isNode := func(name string) bool { return name != wire.Host && name != wire.Outside }
	if link.Loopback || !isNode(link.From) || !isNode(link.To) {
		return nil
	}
	if r := link.Requests; r != nil && r.Protocol != "" && r.Protocol != telemetry.ProtocolUnknown {
		help.Presets = slices.DeleteFunc(slices.Clone(help.Presets), func(preset []string) bool {
			return wire.RequestFault{Action: preset[1]}.Check(r.Protocol) != nil
		})
		if len(help.Presets) == 0 {
			return nil
		}
	}
	return l.kind(help, link.From+"->"+link.To)
}

// appendNew appends the acts that all does not have yet. Two nodes have a link for each port.
func appendNew(all, more []Act) []Act {
	for _, a := range more {
		if !slices.ContainsFunc(all, func(b Act) bool { return b.Title == a.Title }) {
			all = append(all, a)
		}
	}
	return all
}

// targets returns a node's links, with a separate target for each direction.
func targets(node string, links []telemetry.Link) []string {
	var out []string
	for _, l := range links {
		if l.From != node && l.To != node || l.Loopback {
			continue
		}
		for _, target := range []string{l.From + "->" + l.To, l.To + "->" + l.From} {
			if !slices.Contains(out, target) {
				out = append(out, target)
			}
		}
	}
	return out
}

func (l Lab) kind(help fault.Help, target string) []Act {
	if len(help.Presets) == 0 {
		a := l.Fault(help.Name, []string{target})
		a.Incomplete = slices.ContainsFunc(help.Params, func(p fault.Param) bool { return p.Required })
		return []Act{a}
	}
	var out []Act
	for _, params := range help.Presets {
		a := l.Fault(help.Name, []string{target}, params...)
		a.Title += " " + strings.Join(params, " ")
		out = append(out, a)
	}
	return out
}

// Step returns a rate one step higher (1) or lower (-1): about a quarter, rounded.
func Step(rate float64, up int) float64 {
	const maxRate = 1e9
	if !(rate >= 0 && rate <= maxRate) { // unrealistically high
		return 1
	}
	to := rate * 1.25
	if up < 0 {
		to = rate / 1.25
	}
	unit := 1.0
	for unit*100 <= to {
		unit *= 10
	}
	rounded := float64(int(to/unit*2+0.5)) / 2 * unit
	switch {
	case to < 1:
		rounded = 1
	case up > 0 && rounded <= rate:
		rounded = rate + unit
	case up < 0 && rounded >= rate:
		rounded = max(rate-unit, 1)
	}
	return rounded
}
