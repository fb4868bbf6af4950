package plan

import (
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/userdata"
)

// Deletion selects the volumes that Teardown deletes.
type Deletion int

const (
	// DeleteDisposable deletes the volumes that hold none of a user's data: those of a teaching lab, and the journal.
	DeleteDisposable Deletion = iota
	// DeleteAnonymous deletes only the anonymous volumes of a teaching lab.
	DeleteAnonymous
	// DeleteData also deletes a user's volumes, unless they belong to another folder or to Docker Compose.
	DeleteData
	// DeleteAll deletes every volume of the project, whoever has created it.
	DeleteAll
)

// Teardown returns the steps that remove what ddsctl created in actual: containers, with dependents before their
// dependencies, then networks and the selected volumes. If nothing of a teaching lab or a private copy stays, its nodes
// have nothing to save, so they are killed in any order.
func Teardown(actual engine.State, deletion Deletion) Plan {
	t := teardown{visited: map[string]departure{}, byService: map[string][]*engine.Container{}}
	containers := slices.DeleteFunc(slices.Clone(actual.Containers), func(c engine.Container) bool { return !ours(c.Labels) })
	engine.Sort(containers)
	// The search starts at the dependencies, so that each removal is added after the removals it waits for.
	for i := range containers {
		c := &containers[i]
		if c.Helper() == "" {
			t.nodes = append(t.nodes, c)
		}
		if c.Helper() != engine.HelperClient { // its last requests do not matter, so no node waits for it
			for _, service := range dependenciesOf(*c) {
				t.byService[service] = append(t.byService[service], c)
			}
		}
		for _, id := range providersOf(*c) {
			t.byService["\x00"+id] = append(t.byService["\x00"+id], c)
		}
	}

	kept := keptData(actual, deletion)
	volumesGo := deletion != DeleteAnonymous && len(kept) == 0
	t.discards = volumesGo && (deletion == DeleteAll || userdata.Disposable(actual))
	for i := range containers {
		t.visit(&containers[i], volumesGo)
	}
	removed := make([]int, len(t.plan.Steps))
	for i := range removed {
		removed[i] = i
	}

	for _, n := range unusedNetworks(actual) {
		t.plan.add(Step{Kind: RemoveNetwork, Object: n.Name, ID: n.ID, After: slices.Clone(removed)})
		t.plan.outcome(engine.KindNetwork, n.Name, "", Removed, "")
	}

	for _, v := range doomedVolumes(actual, deletion, kept) {
		name := v.Name
		if v.Key == "" {
			name = shortName(name)
		}
		t.plan.add(Step{Kind: RemoveVolume, Object: name, ID: v.Name, After: slices.Clone(removed)})
		t.plan.outcome(engine.KindVolume, name, "", Removed, "")
	}
	t.plan.settleDeletes(actual)

	return t.plan
}

// keptData returns the volumes with a user's data that stay.
func keptData(actual engine.State, deletion Deletion) []userdata.Volume {
	switch deletion {
	case DeleteAll:
		return nil
	case DeleteData:
		return userdata.Having(userdata.Volumes(actual), userdata.OtherFolder, userdata.Shared)
	default:
		return userdata.Volumes(actual)
	}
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
func doomedVolumes(actual engine.State, deletion Deletion, kept []userdata.Volume) []engine.Volume {
	takenOver := others(actual, func(engine.Container) bool { return true })
	volumes := slices.DeleteFunc(slices.Clone(actual.Volumes), func(v engine.Volume) bool {
		isThis := func(other userdata.Volume) bool { return other.Name == v.Name }
		switch {
		case deletion == DeleteAll, v.Revision() > 0:
			return false
		case !ours(v.Labels), slices.ContainsFunc(kept, isThis):
			return true
		case v.Key == "":
			return false
		}
		return deletion == DeleteAnonymous || (takenOver && !userdata.IsInternal(v))
	})

	if deletion != DeleteAnonymous && len(kept) == 0 {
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
	nodes     []*engine.Container            // all containers but the helpers
	discards  bool                           // nothing of the project stays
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
	step := removal(*c, "", volumesGo)
	dependents := t.byService[c.Service]
	if hasOwnGrace := step.Grace == nil; t.discards && c.Helper() == "" && !hasOwnGrace {
		step.Grace, dependents = new(time.Duration(0)), nil
	}

	if t.discards && c.Labels[engine.LabelMachine] != "" { // a cluster kills nodes through the wire on their machine
		dependents = t.nodes
	}

	var ended, removed []int
	for _, dependent := range dependents {
		ended = append(ended, t.visit(dependent, volumesGo).ended)
	}
	for _, guest := range t.byService["\x00"+c.ID] {
		d := t.visit(guest, volumesGo)
		ended, removed = append(ended, d.ended), append(removed, d.removed)
	}
	var d departure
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
