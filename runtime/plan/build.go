package plan

import (
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/userdata"
)

// builder turns decisions into steps. Edges between the steps, which are not sorted yet, record which step waits for
// which.
type builder struct {
	*maker
	removals map[string]int // of containers, by ID
	byName   map[string]int // of containers, by name
	stops    []int          // removals and stops: steps that free ports and addresses
	gone     map[string]int // removals of networks, by ID
	made     map[string]int // creations of networks and volumes, "KIND NAME"
	creates  map[*action]int
	begins   map[*action]int // starts and resumptions
	waits    map[*action]int
}

func (m *maker) build() (Plan, error) {
	b := &builder{maker: m,
		removals: map[string]int{}, byName: map[string]int{}, gone: map[string]int{}, made: map[string]int{},
		creates: map[*action]int{}, begins: map[*action]int{}, waits: map[*action]int{}}
	b.removeContainers()
	b.networkSteps()
	b.volumeSteps()
	for _, name := range m.order {
		for _, a := range m.actions[name] {
			b.containerSteps(a)
		}
	}
	b.recordOptions()
	b.followProviders()
	b.completePods()
	m.plan.settleDeletes(m.actual)
	if err := m.plan.sort(); err != nil {
		return Plan{}, err
	}
	return m.plan, nil
}

func (b *builder) removeContainers() {
	for _, s := range b.surplus {
		b.remove(s.container, s.reason)
		b.plan.outcome(engine.KindContainer, s.container.Name, s.container.Service, Removed, s.reason)
	}
	for _, name := range slices.Backward(b.order) {
		for _, a := range b.actions[name] {
			if a.existing != nil && a.creates() {
				b.remove(*a.existing, a.reason)
			}
		}
	}
}

func (b *builder) remove(c engine.Container, reason string) {
	i := b.plan.add(removal(c, reason, false))
	b.removals[c.ID], b.byName[c.Name] = i, i
	b.stops = append(b.stops, i)
}

func removal(c engine.Container, reason string, volumesGo bool) Step {
	step := Step{Kind: RemoveContainer, Object: c.Name, ID: c.ID, Service: c.Service, Number: c.Number,
		Reason: reason, Running: runs(c), Grace: grace(c, volumesGo)}
	if !volumesGo {
		step.Keeps = userdata.AnonymousData(c)
	}
	if len(step.Keeps) > 0 {
		return step
	}

	for _, name := range userdata.Anonymous(c) {
		if !slices.Contains(userdata.Inherited(c), name) {
			step.Deletes = append(step.Deletes, shortName(name))
		}
	}
	return step
}

func runs(c engine.Container) bool {
	return c.Phase == engine.PhaseRunning || c.Phase == engine.PhasePaused || c.Phase == engine.PhaseRestarting
}

func (b *builder) networkSteps() {
	names := slices.Sorted(maps.Keys(b.networks))
	for _, name := range names {
		for _, n := range b.networks[name].remove {
			b.gone[n.ID] = b.plan.add(Step{Kind: RemoveNetwork, Object: name, ID: n.ID, Reason: b.networks[name].reason,
				After: slices.Sorted(maps.Values(b.removals))})
		}
	}
	for _, name := range names {
		d := b.networks[name]
		b.plan.outcome(engine.KindNetwork, name, "", d.change, d.reason)
		if d.change != Created && d.change != Recreated {
			continue
		}
		i := slices.IndexFunc(b.desired.Networks, func(n Network) bool { return n.Name == name })
		b.made[engine.KindNetwork+" "+name] = b.plan.add(Step{Kind: CreateNetwork, Object: name, Reason: d.reason,
			Network: &b.desired.Networks[i].NetworkSpec, After: slices.Sorted(maps.Values(b.gone))})
	}
}

func (b *builder) volumeSteps() {
	for _, v := range b.volumes {
		step := Step{Kind: CreateVolume, Object: v.Name, Volume: &v.VolumeSpec}
		b.made[engine.KindVolume+" "+v.Name] = b.plan.add(step)
		b.plan.outcome(engine.KindVolume, v.Name, "", Created, "")
	}
}

func (b *builder) containerSteps(a *action) {
	s := a.service
	if a.existing == nil && !a.creates() {
		return // not selected
	}
	b.plan.outcome(engine.KindContainer, a.spec.Name, s.Name, a.change, a.reason)
	step := Step{Object: a.spec.Name, Service: s.Name, Number: a.number, Container: &a.spec, Optional: s.Optional}
	if !a.creates() {
		step.Object, step.ID = a.existing.Name, a.existing.ID
		step.Keeps = userdata.AnonymousData(*a.existing) // in case the engine cannot start it again
	}
	begin := -1
	switch a.change {
	case Created, Recreated:
		create := step
		create.Kind, create.Reason, create.Joins = CreateContainer, a.reason, b.joins(s)
		create.After = b.afterCreate(a)
		b.creates[a] = b.plan.add(create)
		begin = b.start(a, step, b.creates[a])
	case Restarted:
		stop := step
		stop.Kind, stop.Reason, stop.Running, stop.Grace = StopContainer, a.reason, true, grace(*a.existing, false)
		i := b.plan.add(stop)
		b.stops = append(b.stops, i)
		begin = b.start(a, step, i)
	case Started:
		step.Reason = a.reason
		begin = b.start(a, step)
		step.Reason = ""
	case Resumed:
		resume := step
		resume.Kind, resume.Reason = ResumeContainer, a.reason
		begin = b.plan.add(resume)
		b.begins[a] = begin
	}
	if s.Helper || !b.selected[s.Name] && begin < 0 || begin < 0 && !b.worthWaiting(a) {
		return
	}
	wait := step
	wait.Kind, wait.Probes, wait.OneShot, wait.Restarts, wait.Joins = WaitReady, s.Probes, s.OneShot, s.Restarts, b.joins(s)
	wait.Ends = s.Ends
	if begin >= 0 {
		wait.After = []int{begin}
	} else {
		wait.After = b.changedDependencies(s)
	}
	wait.Revive = begin < 0 && !s.OneShot && !b.provides(s.Name)
	b.waits[a] = b.plan.add(wait)
}

// changedDependencies returns the waits of those dependencies that the plan starts, or that depend on such a service.
// An unchanged container is probed after them: a proxy can be ready before its backends are replaced, but not just after.
func (b *builder) changedDependencies(s *Service) []int {
	var waits []int
	for _, d := range s.DependsOn {
		for _, dependency := range b.actions[d.Service] {
			if i, ok := b.waits[dependency]; ok && len(b.plan.Steps[i].After) > 0 {
				waits = append(waits, i)
			}
		}
	}
	return waits
}

// provides reports whether other services share this service's namespaces and would lose them if it is restarted.
func (m *maker) provides(service string) bool {
	return slices.ContainsFunc(m.desired.Services, func(s Service) bool {
		return slices.ContainsFunc(s.Shares, func(share Share) bool { return share.Service == service })
	})
}

// worthWaiting reports whether an unchanged container has a readiness condition to wait for.
func (b *builder) worthWaiting(a *action) bool {
	if a.service.OneShot {
		return a.existing.Phase != engine.PhaseExited
	}
	return len(a.service.Probes) > 0
}

func (b *builder) afterCreate(a *action) []int {
	var after []int
	if i, ok := b.byName[a.spec.Name]; ok {
		after = append(after, i)
	}
	for _, attachment := range a.spec.Networks {
		if i, ok := b.made[engine.KindNetwork+" "+attachment.Network]; ok {
			after = append(after, i)
		}
	}
	for _, mount := range a.spec.Mounts {
		if i, ok := b.made[engine.KindVolume+" "+mount.Source]; ok && mount.Kind == engine.MountVolume {
			after = append(after, i)
		}
	}
	providers := slices.Clone(a.service.volumesOf)
	for _, share := range a.service.Shares {
		providers = append(providers, share.Service)
	}
	for _, name := range providers {
		if i, ok := b.creates[b.actions[name][0]]; ok {
			after = append(after, i)
		}
	}
	return after
}

// start adds a start step that waits for the service's dependencies, as each of them requires.
func (b *builder) start(a *action, step Step, after ...int) int {
	for _, d := range a.service.DependsOn {
		for _, dependency := range b.actions[d.Service] {
			steps := b.begins
			if awaitsReadiness(d.Condition) {
				steps = b.waits
			}
			if i, ok := steps[dependency]; ok {
				after = append(after, i)
			}
		}
	}
	if claimsPlace(a.spec) {
		after = append(after, b.stops...)
	}
	step.Kind, step.After = StartContainer, after
	b.begins[a] = b.plan.add(step)
	return b.begins[a]
}

// claimsPlace reports whether the container needs a host port or an address that a departing container may still hold.
func claimsPlace(c engine.ContainerSpec) bool {
	return len(c.Service.Ports) > 0 || c.NetworkMode == "host" ||
		slices.ContainsFunc(c.Networks, func(a engine.Attachment) bool { return a.IPv4Address != "" || a.IPv6Address != "" })
}

func (b *builder) joins(s *Service) []Join {
	var joins []Join
	for _, share := range s.Shares {
		provider := b.actions[share.Service][0]
		join := Join{Share: share, Container: provider.spec.Name}
		if provider.existing != nil && !provider.creates() {
			join.Container, join.ID = provider.existing.Name, provider.existing.ID
		}
		joins = append(joins, join)
	}
	return joins
}

// followProviders removes containers that share a namespace before anything happens to the provider of that namespace.
// If the process is interrupted in between, they are missing, which the next plan notices, instead of running with a
// dead namespace.
func (b *builder) followProviders() {
	sharers := map[string][]int{} // removals, by the provider's ID
	for _, c := range b.actual.Containers {
		i, goes := b.removals[c.ID]
		if !goes {
			continue
		}
		for _, id := range providersOf(c) {
			sharers[id] = append(sharers[id], i)
		}
	}
	for i := range b.plan.Steps {
		step := &b.plan.Steps[i]
		switch step.Kind {
		case RemoveContainer, StopContainer, StartContainer:
			step.After = append(step.After, sharers[step.ID]...)
		}
	}
}

// providersOf returns the IDs of the containers whose namespaces c uses.
func providersOf(c engine.Container) []string {
	var ids []string
	for word := range strings.SplitSeq(c.Labels[LabelShares], ",") {
		if _, id, _ := strings.Cut(word, "="); id != "" {
			ids = append(ids, id)
		}
	}
	return ids
}

// sort orders the steps so that they could be executed one by one, and otherwise keeps their order.
func (p *Plan) sort() error {
	place := make([]int, len(p.Steps)) // by previous index
	sorted := make([]Step, 0, len(p.Steps))
	done := make([]bool, len(p.Steps))
	for len(sorted) < len(p.Steps) {
		before := len(sorted)
		for i := range p.Steps {
			if !done[i] && !slices.ContainsFunc(p.Steps[i].After, func(j int) bool { return !done[j] }) {
				done[i], place[i] = true, len(sorted)
				sorted = append(sorted, p.Steps[i])
			}
		}
		if len(sorted) == before {
			return errors.New("the steps of the plan wait for each other")
		}
	}
	for i := range sorted {
		step := &sorted[i]
		step.Index = i
		after := make([]int, len(step.After))
		for k, j := range step.After {
			after[k] = place[j]
		}
		slices.Sort(after)
		step.After = slices.Compact(after)
	}
	p.Steps = sorted
	return nil
}
