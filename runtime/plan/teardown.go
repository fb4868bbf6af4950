package plan

import (
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/internal/userdata"
	"github.com/ddsctl/ddsctl/runtime/engine"
)

// TeardownOptions configure Teardown.
type TeardownOptions struct {
	// KeepVolumes keeps the project's volumes and their contents. A teaching lab still loses its anonymous ones.
	// A user's own project also keeps one network, which shows later whether Docker Compose has used the volumes.
	KeepVolumes bool
}

// Teardown returns the steps that remove everything in actual that ddsctl created: containers, with dependents before
// their dependencies, then networks and volumes. It never deletes a user's volumes that belong to another folder, or
// that Docker Compose may have used.
func Teardown(actual engine.State, options TeardownOptions) Plan {
	t := teardown{visited: map[string]departure{}, byService: map[string][]*engine.Container{}}
	containers := slices.DeleteFunc(slices.Clone(actual.Containers), func(c engine.Container) bool { return !ours(c.Labels) })
	engine.Sort(containers)
	// The search starts at the dependencies, so that each removal is added after the removals it waits for.
	for i := range containers {
		c := &containers[i]
		if c.Helper() != engine.HelperClient { // its last requests do not matter, so no node waits for it
			for _, service := range dependenciesOf(*c) {
				t.byService[service] = append(t.byService[service], c)
			}
		}
		if c.Helper() == engine.HelperClient && userdata.NeedsSentinel(actual) {
			t.first = c
		}
		for _, id := range providersOf(*c) {
			t.byService["\x00"+id] = append(t.byService["\x00"+id], c)
		}
	}
	protected := userdata.Having(userdata.Volumes(actual), userdata.OtherFolder, userdata.Shared)
	for i := range containers {
		t.visit(&containers[i], !options.KeepVolumes && len(protected) == 0)
	}
	removed := make([]int, len(t.plan.Steps))
	for i := range removed {
		removed[i] = i
	}

	sentinel := sentinelOf(actual)
	networks := unusedNetworks(actual)
	for _, n := range networks {
		if n.ID != sentinel {
			t.removeNetwork(n, removed)
		}
	}

	last := slices.Clone(removed)
	for _, v := range doomedVolumes(actual, options, protected) {
		name := v.Name
		if v.Key == "" {
			name = shortName(name)
		}
		step := Step{Kind: RemoveVolume, Object: name, ID: v.Name, After: slices.Clone(removed)}
		last = append(last, t.plan.add(step))
		t.plan.outcome(engine.KindVolume, name, "", Removed, "")
	}

	// The sentinel goes last, so that the next command can complete an interrupted removal.
	for _, n := range networks {
		if n.ID == sentinel && !options.KeepVolumes {
			t.removeNetwork(n, last)
		}
	}
	t.plan.settleDeletes(actual)

	return t.plan
}

func (t *teardown) removeNetwork(n engine.Network, after []int) {
	t.plan.add(Step{Kind: RemoveNetwork, Object: n.Name, ID: n.ID, After: slices.Clone(after)})
	t.plan.outcome(engine.KindNetwork, n.Name, "", Removed, "")
}

// sentinelOf returns the ID of the network that stays as long as a user's volumes, or "". Only a network without
// settings is suitable, because others may reserve a name or addresses that another project needs.
func sentinelOf(actual engine.State) string {
	if !userdata.NeedsSentinel(actual) {
		return ""
	}

	id := ""
	for _, n := range unusedNetworks(actual) {
		name := n.Project + "_" + n.Key
		suitable := []string{
			userdata.SentinelHash,
			networkHash(name, types.NetworkConfig{}),
			networkHash(name, types.NetworkConfig{Driver: "bridge"}),
		}
		if slices.Contains(suitable, n.Labels[engine.LabelConfigHash]) && (id == "" || n.Key == "default") {
			id = n.ID
		}
	}

	return id
}

// unusedNetworks returns the networks of ddsctl that no container of Docker Compose uses, sorted by name.
func unusedNetworks(actual engine.State) []engine.Network {
	networks := slices.DeleteFunc(slices.Clone(actual.Networks), func(n engine.Network) bool {
		uses := func(c engine.Container) bool { _, in := c.Addresses[n.Name]; return in }
		return !ours(n.Labels) || others(actual, uses)
	})
	slices.SortFunc(networks, func(a, b engine.Network) int { return strings.Compare(a.Name+a.ID, b.Name+b.ID) })

	return networks
}

// doomedVolumes returns the volumes to remove after the containers, sorted by name.
func doomedVolumes(actual engine.State, options TeardownOptions, protected []userdata.Volume) []engine.Volume {
	data := userdata.Volumes(actual)
	takenOver := others(actual, func(engine.Container) bool { return true })
	volumes := slices.DeleteFunc(Own(actual).Volumes, func(v engine.Volume) bool {
		isThis := func(other userdata.Volume) bool { return other.Name == v.Name }
		switch {
		case slices.ContainsFunc(data, isThis):
			return options.KeepVolumes || slices.ContainsFunc(protected, isThis)
		case v.Key == "":
			return false
		}
		return options.KeepVolumes || (takenOver && !userdata.IsJournal(v))
	})

	if !options.KeepVolumes && len(protected) == 0 {
		for _, c := range Own(actual).Containers {
			for _, name := range userdata.Inherited(c) {
				volumes = append(volumes, engine.Volume{Name: name})
			}
		}
	}
	slices.SortFunc(volumes, func(a, b engine.Volume) int { return strings.Compare(a.Name, b.Name) })

	return slices.CompactFunc(volumes, func(a, b engine.Volume) bool { return a.Name == b.Name })
}

// others reports whether Docker Compose has taken over the project, with a container for which in returns true.
func others(actual engine.State, in func(engine.Container) bool) bool {
	return slices.ContainsFunc(actual.Containers, func(c engine.Container) bool { return !ours(c.Labels) && in(c) })
}

type teardown struct {
	plan      Plan
	visited   map[string]departure           // by container ID
	byService map[string][]*engine.Container // dependents by service, and by "\x00" and a provider's ID
	// first is removed before all nodes, or nil. A client without nodes is what `docker compose down` leaves, so an
	// interrupted removal must not.
	first *engine.Container
}

// departure contains the indexes of the steps after which a container has stopped and has been removed. They are -1
// while its steps are being added.
type departure struct{ ended, removed int }

// visit stops c after its dependents have stopped. It removes c while the next containers are being stopped, but not
// before the containers that share its namespaces, because Podman refuses that. Labels from different versions of a
// project can form a cycle, which is broken at the point where it closes.
func (t *teardown) visit(c *engine.Container, volumesGo bool) departure {
	if d, ok := t.visited[c.ID]; ok {
		return d
	}
	t.visited[c.ID] = departure{-1, -1}
	var ended, removed []int
	for _, dependent := range t.byService[c.Service] {
		ended = append(ended, t.visit(dependent, volumesGo).ended)
	}
	for _, guest := range t.byService["\x00"+c.ID] {
		d := t.visit(guest, volumesGo)
		ended, removed = append(ended, d.ended), append(removed, d.removed)
	}
	if t.first != nil && c.Helper() == "" {
		removed = append(removed, t.visit(t.first, volumesGo).removed)
	}
	var d departure
	step := removal(*c, "", volumesGo)
	runs := step.Running
	if runs {
		stop := step
		stop.Kind, stop.After, stop.Deletes = StopContainer, steps(ended), nil
		d.ended = t.plan.add(stop)
		step.Running, step.Grace, ended = false, nil, []int{d.ended}
	}
	step.After = steps(append(ended, removed...))
	d.removed = t.plan.add(step)
	if !runs {
		d.ended = d.removed
	}
	t.visited[c.ID] = d
	t.plan.outcome(engine.KindContainer, c.Name, c.Service, Removed, "")
	return d
}

// steps returns the valid indexes, sorted and without duplicates.
func steps(indices []int) []int {
	some := slices.DeleteFunc(indices, func(i int) bool { return i < 0 })
	slices.Sort(some)
	return slices.Compact(some)
}
