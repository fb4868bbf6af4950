package diagram

import (
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// Declaration is what a lab's files expect to be running. The zero value expects nothing.
type Declaration struct {
	lab      *labs.Lab
	services []plan.Service
}

// Declare returns the Declaration of a lab, which may be nil.
func Declare(lab *labs.Lab) Declaration {
	if lab == nil {
		return Declaration{}
	}
	desired, err := plan.Want(lab.Spec())
	if err != nil {
		return Declaration{} // starting the lab reports this error
	}
	return Declaration{lab, desired.Services}
}

// Missing returns the declared nodes that are not among the existing ones, or nil. A job that has been removed is not
// missing, and neither is anything in a lab that was taken down.
func (d Declaration) Missing(existing []telemetry.Node) *telemetry.Missing {
	var missing telemetry.Missing
	for _, s := range d.services {
		if !s.OneShot && !s.Helper {
			missing.Nodes = append(missing.Nodes, d.missingReplicas(s, existing)...)
		}
	}
	if len(missing.Nodes) == 0 || len(existing) == 0 {
		return nil
	}
	all := slices.Concat(existing, missing.Nodes)
	for _, l := range d.lab.FoundLinks() {
		if l.Shared {
			continue
		}
		for _, from := range named(all, l.From) {
			for _, to := range named(all, l.To) {
				if from.Health == telemetry.HealthMissing || to.Health == telemetry.HealthMissing {
					missing.Links = append(missing.Links, telemetry.Link{From: from.Name, To: to.Name, Port: l.Port,
						Protocol: l.Protocol, Declared: true, Pull: l.Pull})
				}
			}
		}
	}
	return &missing
}

// missingReplicas returns all replicas of a service that has none, or else the gaps in their numbers. Scaling down
// removes the highest numbers, so those are not missing.
func (d Declaration) missingReplicas(s plan.Service, existing []telemetry.Node) (missing []telemetry.Node) {
	var numbers []int
	for _, n := range existing {
		if n.Service == s.Name {
			numbers = append(numbers, n.Number)
		}
	}
	last := s.Scale
	if len(numbers) > 0 {
		last = slices.Max(numbers)
	}
	for number := 1; number <= last && len(numbers)+len(missing) < s.Scale; number++ {
		if slices.Contains(numbers, number) {
			continue
		}
		about := d.lab.Service(s.Name)
		n := telemetry.Node{Name: s.Name, Service: s.Name, Number: number, Kind: about.Kind, Role: about.Role,
			Machine: about.Machine, Health: telemetry.HealthMissing}
		if s.Scale > 1 {
			n.Name = engine.ReplicaName(s.Name, number)
		}
		missing = append(missing, n)
	}
	return missing
}

func named(nodes []telemetry.Node, name string) []telemetry.Node {
	other := func(n telemetry.Node) bool { return n.Name != name && n.Service != name }
	return slices.DeleteFunc(slices.Clone(nodes), other)
}

// Offline reports whether a running node has lost all the networks that it is declared to be on.
func (d Declaration) Offline(n telemetry.Node) bool {
	if d.lab == nil || n.Phase != engine.PhaseRunning || n.Address != "" || n.NetworkOf != "" {
		return false
	}
	service := d.lab.Project.Services[n.Service]
	return service.NetworkMode == "" && len(service.Networks) > 0
}

// WithMissing returns a Snapshot whose nodes and links include the missing ones, as pictures show them.
func WithMissing(s telemetry.Snapshot) telemetry.Snapshot {
	if s.Missing != nil {
		s.Nodes = slices.Concat(s.Nodes, s.Missing.Nodes)
		s.Links = slices.Concat(s.Links, s.Missing.Links)
		s.Missing = nil
	}
	return s
}

// Restore returns the command that brings a node back if it is missing, offline or down, or else "".
func Restore(project string, attached bool, n telemetry.Node) string {
	switch {
	case n.Health != telemetry.HealthMissing && n.Health != telemetry.HealthOffline && n.Health != telemetry.HealthDown:
		return ""
	case !attached:
		return "ddsctl lab apply " + project
	case n.Health == telemetry.HealthOffline:
		return "docker compose -p " + project + " up -d --force-recreate " + n.Service
	}
	return "docker compose -p " + project + " up -d " + n.Service
}

// RestoreWire returns the command that starts the wire of a project again.
func RestoreWire(project string, attached bool) string {
	if attached {
		return "ddsctl attach " + project
	}
	return "ddsctl lab apply " + project
}
