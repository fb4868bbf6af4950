package simulate

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
	"github.com/ddsctl/ddsctl/scenarios/simulate/internal/queueing"
)

// maxListed is the maximum number of nodes for which Snapshots contain figures of each node and a record lists them all.
const maxListed = 300

// snapshot returns a Snapshot of the simulated lab. It has the fields of a running lab's Snapshot that are simulated.
func (p *player) snapshot() {
	now := p.Now()
	s := telemetry.Snapshot{Time: now, Window: interval, Lab: p.lab.Slug, Project: Project, Faults: []telemetry.Fault{}, Events: p.events,
		Sources: []telemetry.Source{{Name: "simulation", State: "ok", Text: p.world.origins()}}}
	p.events = nil
	for _, f := range p.standing {
		s.Faults = append(s.Faults, f.Fault)
	}
	for _, source := range p.world.sources {
		t := source.ledger.Window(interval, source.inFlight)
		t.Due.Start = p.origin
		s.Traffic = append(s.Traffic, t)
	}
	slices.SortFunc(s.Traffic, func(a, b telemetry.Traffic) int { return cmp.Compare(a.Workload, b.Workload) })
	if p.nodes == nil || p.world.clients <= maxListed || p.changed() {
		p.nodes = p.world.describe(p.nodes)
	}
	s.Nodes = p.nodes
	p.seen.Add(s)
	p.links = append(p.links, p.world.describeLinks(p.standing))
}

// origins describes the sources of the simulation's times.
func (w *world) origins() string {
	text := "no times were measured on a running lab"
	if w.model.Measured != "" {
		text = "times measured " + w.model.Measured
	}
	if assumed := w.model.Assumptions(); len(assumed) > 0 {
		const shown = 5
		more := ""
		if len(assumed) > shown {
			more = fmt.Sprintf(" and %d more", len(assumed)-shown)
			assumed = assumed[:shown]
		}
		text += "; assumed for " + strings.Join(assumed, ", ") + more
	}
	return text
}

// healths maps simulated states to those of a running lab.
var healths = map[queueing.Health]struct {
	phase  engine.Phase
	health telemetry.Health
}{
	queueing.Ready:    {engine.PhaseRunning, telemetry.HealthReady},
	queueing.Starting: {engine.PhaseRunning, telemetry.HealthStarting},
	queueing.Paused:   {engine.PhasePaused, telemetry.HealthFailing},
	queueing.Down:     {engine.PhaseExited, telemetry.HealthDown},
}

// changed reports whether a node's state has changed since the last Snapshot.
func (p *player) changed() bool {
	for i := range p.world.clients {
		if healths[p.world.Health(i)].health != p.nodes[i].Health {
			return true
		}
	}
	return false
}

// describe returns the nodes in the order of the simulation: by service and number, with the client last.
func (w *world) describe(before []telemetry.Node) []telemetry.Node {
	all := make([]telemetry.Node, 0, w.clients+1)
	service, about := "", format.Service{}
	for i, n := range w.nodes[:w.clients] {
		if n.service != service {
			service, about = n.service, w.lab.Service(n.service)
		}
		is := healths[w.Health(i)]
		t := telemetry.Node{Name: n.name, Service: n.service, Number: n.number, ID: "simulated-" + n.name, Kind: about.Kind, Role: about.Role, Phase: is.phase, Health: is.health}
		if w.clients <= maxListed {
			t.Stats = map[string]float64{"requests": float64(w.Served(i)), "calls": float64(w.Called(i))}
			for _, name := range []string{"requests", "calls"} {
				t.Stats[name+"_per_second"] = 0
				if before != nil {
					t.Stats[name+"_per_second"] = (t.Stats[name] - before[i].Stats[name]) / interval.Seconds()
				}
			}
		}
		all = append(all, t)
	}
	return append(all, telemetry.Node{Name: format.ClientName, Service: format.ClientName, Number: 1, ID: "simulated-client", Kind: format.ClientName,
		Role: format.ClientName, Phase: engine.PhaseRunning, Health: telemetry.HealthReady})
}

// describeLinks returns the links that requests use, for the picture in the report. A simulation counts neither packets
// nor bytes, so expectations cannot use them.
func (w *world) describeLinks(faults []*standing) []telemetry.Link {
	if w.clients > maxListed {
		return nil
	}
	var all []telemetry.Link
	added := map[[2]int]bool{}
	add := func(from, to int) {
		if added[[2]int{from, to}] {
			return
		}
		added[[2]int{from, to}] = true

		l := telemetry.Link{From: w.nodes[from].name, To: w.nodes[to].name, Declared: true}
		for _, f := range faults {
			if f.link != nil && (f.link.Between(from, to) || f.link.Between(to, from)) {
				l.Faults = append(l.Faults, f.ID)
			}
		}
		all = append(all, l)
	}
	for from, n := range w.nodes[:w.clients] {
		for _, call := range w.model.Services[n.service].Calls {
			for _, to := range call.To {
				for _, target := range w.groups[to] {
					add(from, target)
				}
			}
		}
	}
	for _, s := range w.sources {
		for _, target := range s.asks {
			add(s.client, target)
		}
	}
	return all
}

// illustrate adds data for display to a record that has been judged: the links and, if there are thousands of nodes,
// those that faults or failures affected.
func (p *player) illustrate(links [][]telemetry.Link) {
	snapshots := slices.Clone(p.record.Snapshots)
	for i := range snapshots {
		snapshots[i].Links = links[i]
	}
	p.record.Snapshots = snapshots
	if p.world.clients <= maxListed {
		return
	}
	listed := map[string]bool{}
	for _, s := range snapshots {
		for _, n := range s.Nodes {
			if n.Health != telemetry.HealthReady && len(listed) < maxListed {
				listed[n.Name] = true
			}
		}
	}
	for i := range snapshots {
		s := &snapshots[i]
		nodes := slices.DeleteFunc(slices.Clone(s.Nodes), func(n telemetry.Node) bool { return n.Number > 1 && !listed[n.Name] })
		text := fmt.Sprintf("%d of %d nodes are listed: the first of each service, and those that faults or failures affected", len(nodes), len(s.Nodes))
		s.Nodes = nodes
		s.Sources = append(slices.Clip(s.Sources), telemetry.Source{Name: "nodes", State: "degraded", Text: text})
	}
}
