package workspace

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/runtime/diagnosis"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/plan"
)

// scaled returns a copy of a project in which some services have other numbers of nodes.
func scaled(project *types.Project, counts map[string]int) *types.Project {
	other := *project
	other.Services = maps.Clone(project.Services)
	for name, count := range counts {
		service := other.Services[name]
		if service.Deploy != nil {
			service.Deploy = new(*service.Deploy)
		}
		service.SetScale(count)
		other.Services[name] = service
	}
	return &other
}

// CheckScale returns an error if services of a lab in this state cannot have these numbers of nodes.
func (ws *Workspace) CheckScale(lab *labs.Lab, state engine.State, counts map[string]int) error {
	err := lab.CheckScale(state.Replicas(), counts)
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		if err == nil {
			err = plan.CheckReplicas(lab.Project.Services[name], counts[name], ws.InCluster())
		}
	}
	return err
}

// checkSize refuses a scale that the lab does not support, and warns if new nodes may not fit into the engine's memory.
func (e *Ensured) checkSize(ctx context.Context, client Engine, r Request, project *types.Project) error {
	running, wanted := e.Lab.State.Replicas(), map[string]int{}
	for name, service := range project.Services {
		wanted[name] = service.GetScale()
	}
	if r.Scale != nil || e.Kept {
		maps.Copy(wanted, running)
	}
	if r.Scale != nil {
		if err := e.ws.CheckScale(e.Files, e.Lab.State, r.Scale); err != nil {
			return err
		}
		maps.Copy(wanted, r.Scale)
	}

	grows := false
	for name := range project.Services {
		grows = grows || wanted[name] > running[name]
	}
	if grows && !r.Quiet && !e.ws.InCluster() {
		available := func() int64 { return diagnosis.InfoOf(ctx, client).MemoryBytes }
		e.ws.Warn(memoryWarnings(project, wanted, available)...)
	}
	return nil
}

const (
	// minNodeMemory is counted for a node without a limit or a reservation. It is the lowest limit that engines accept.
	minNodeMemory = 6 << 20
	// usualEngineMemory is what any engine is assumed to have, so that the start of a small lab does not ask.
	usualEngineMemory = 1 << 30
)

// memoryWarnings returns a warning if these numbers of nodes may use more memory than the engine has. available returns
// 0 if that is unknown.
func memoryWarnings(project *types.Project, counts map[string]int, available func() int64) []string {
	var total, most float64
	var nodes int
	var largest string
	for _, name := range project.ServiceNames() {
		need := float64(counts[name]) * float64(memoryOf(project.Services[name]))
		total, nodes = total+need, nodes+counts[name]
		if need > most {
			most, largest = need, name
		}
	}
	if total <= usualEngineMemory {
		return nil
	}

	has := float64(available())
	if has == 0 || total <= has {
		return nil
	}
	return []string{fmt.Sprintf("%s may not fit into the engine's %s of memory: with %s, it may use %s (%s for %s)\n"+
		"use fewer replicas or lower memory limits, or give the engine more memory", project.Name, numfmt.Bytes(has),
		plural.Count(nodes, "node"), numfmt.Bytes(total), numfmt.Bytes(most), largest)}
}

// memoryOf returns how much memory to expect for one node of a service: its limit, or else its reservation.
func memoryOf(s types.ServiceConfig) types.UnitBytes {
	var limit, reservation types.UnitBytes
	if s.Deploy != nil && s.Deploy.Resources.Limits != nil {
		limit = s.Deploy.Resources.Limits.MemoryBytes
	}
	if s.Deploy != nil && s.Deploy.Resources.Reservations != nil {
		reservation = s.Deploy.Resources.Reservations.MemoryBytes
	}
	return max(minNodeMemory, cmp.Or(limit, s.MemLimit, reservation, s.MemReservation))
}
