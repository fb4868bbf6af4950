package plan

import (
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/runtime/engine"
)

// RestartOptions configure Restart.
type RestartOptions struct {
	// Only selects the containers to restart. nil means all containers of the lab except the helpers.
	Only func(engine.Container) bool
	// Services contains the known properties of the services by name: how to tell that one is ready, and whether it is
	// meant to end by itself. It may be empty.
	Services map[string]Service
}

// Restart returns the steps that stop containers and start them again without changes. Each start waits for the
// container's dependencies as it does in Make. Configuration changes are not applied. Containers that share the
// namespace of a restarted one are restarted too, because that namespace is a new one. So are running containers that
// depend on it with `restart: true`.
func Restart(actual engine.State, options RestartOptions) Plan {
	r := restart{options: options, chosen: map[string]bool{}, seen: map[string]bool{},
		stops: map[string]int{}, starts: map[string]int{}, ready: map[string]int{}}
	r.containers = slices.DeleteFunc(slices.Clone(actual.Containers), func(c engine.Container) bool { return !ours(c.Labels) })
	engine.Sort(r.containers)
	for _, c := range r.containers {
		r.chosen[c.ID] = c.Helper() == "" && options.Only == nil || options.Only != nil && options.Only(c)
	}
	for more := true; more; {
		more = false
		for _, c := range r.containers {
			if !r.chosen[c.ID] && r.follows(c) {
				r.chosen[c.ID], more = true, true
			}
		}
	}
	for _, c := range r.containers {
		if r.chosen[c.ID] && runs(c) {
			r.stops[c.ID] = r.plan.add(Step{Kind: StopContainer, Object: c.Name, ID: c.ID, Service: c.Service, Number: c.Number,
				Reason: "requested", Running: true, Grace: grace(c, false)})
		}
	}
	for _, c := range r.containers {
		r.visit(c)
	}
	return r.plan
}

type restart struct {
	options    RestartOptions
	containers []engine.Container
	chosen     map[string]bool // by ID
	plan       Plan
	stops      map[string]int // by ID: the step that stops it
	seen       map[string]bool
	starts     map[string]int // by ID: the step that starts it
	ready      map[string]int // by ID: the step after which it is ready
}

// follows reports whether a container must restart because of those that are chosen.
func (r *restart) follows(c engine.Container) bool {
	declared, providers := declaredBy(c), providersOf(c)
	return slices.ContainsFunc(r.containers, func(other engine.Container) bool {
		isLeader := declared[other.Service].Restart && runs(c) || slices.Contains(providers, other.ID)
		return isLeader && r.chosen[other.ID]
	})
}

// visit adds a container's steps after those of its dependencies. Labels from different versions of a project can form
// a cycle, which is broken at the point where it closes.
func (r *restart) visit(c engine.Container) {
	if r.seen[c.ID] || !r.chosen[c.ID] {
		return
	}
	r.seen[c.ID] = true
	service := r.options.Services[c.Service]
	known := service.template // the zero value if nothing is known about it
	step := Step{Object: c.Name, ID: c.ID, Service: c.Service, Number: c.Number, Container: &known}
	step.Optional = service.Optional
	var after []int
	for _, other := range r.containers {
		// Containers that share its namespace must stop before the namespace is replaced.
		if i, ok := r.stops[other.ID]; ok && (other.ID == c.ID || slices.Contains(providersOf(other), c.ID)) {
			after = append(after, i)
		}
	}

	start := step
	start.Kind, start.After = StartContainer, append(after, r.visitDependencies(c)...)
	r.starts[c.ID] = r.plan.add(start)
	r.ready[c.ID] = r.starts[c.ID]
	r.plan.outcome(engine.KindContainer, c.Name, c.Service, Restarted, "requested")
	if c.Helper() != "" || service.Ends && !service.OneShot {
		return // nothing indicates when the latter is finished
	}
	wait := step
	wait.Kind, wait.After, wait.Probes, wait.OneShot, wait.Restarts = WaitReady, []int{r.ready[c.ID]}, service.Probes, service.OneShot, service.Restarts
	for _, id := range providersOf(c) {
		if strings.Contains(c.Labels[LabelShares], ShareNetwork+"="+id) {
			wait.Joins = append(wait.Joins, Join{Namespace: ShareNetwork, ID: id})
		}
	}
	r.ready[c.ID] = r.plan.add(wait)
}

// visitDependencies visits the dependencies of a container, and returns the steps that its start waits for.
func (r *restart) visitDependencies(c engine.Container) (after []int) {
	dependencies := declaredBy(c)
	for _, other := range r.containers {
		dependency, declared := dependencies[other.Service]
		if other.ID == c.ID || (!declared && !slices.Contains(providersOf(c), other.ID)) {
			continue
		}

		r.visit(other)
		steps := r.starts
		if declared && awaitsReadiness(dependency.Condition) {
			steps = r.ready
		}
		if i, ok := steps[other.ID]; ok {
			after = append(after, i)
		}
	}

	return after
}
