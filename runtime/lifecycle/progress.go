package lifecycle

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/lock"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/ready"
)

// StepState is the state of a step.
type StepState string

// The states of a step. StepWaiting is only used for the lock: another process is working on the project.
const (
	StepWaiting StepState = "waiting"
	StepStarted StepState = "started"
	StepDone    StepState = "done"
	StepFailed  StepState = "failed"
	StepSkipped StepState = "skipped"
)

// Progress is a single event for a live display. Events are reported by one goroutine at a time.
type Progress struct {
	Time    time.Time
	Step    int       // the step's index in the plan, -1 for the lock and for a node without steps
	Kind    plan.Kind // "" while waiting for the lock
	Object  string    // the container, network or volume
	Service string
	Node    string // the node name of a container: SERVICE, or SERVICE-NUMBER if there are several
	State   StepState
	Text    string        // a description, including what the step waits for
	Awaited string        // what the step waits for, if it has probes
	Elapsed time.Duration // since the step started; StepDone and StepFailed only
	Err     error         // StepFailed
	Done    int           // finished steps
	Total   int
	Last    bool // the plan has no further step for this object
	Begun   bool // StepSkipped: the container was started, and nothing waits until it is ready
}

// noStep is the index of something that is not a step of the plan.
const noStep = -1

type reporter struct {
	mu       sync.Mutex
	progress func(Progress)
	clock    ready.Clock
	done     int
	total    int
	last     map[string]int  // the last step for each object, by kind of object and name
	several  map[string]bool // services that have, or had, several containers
}

func newReporter(progress func(Progress), options Options) *reporter {
	if progress == nil {
		progress = func(Progress) {}
	}
	return &reporter{progress: progress, clock: options.Clock}
}

// waiting returns a function that reports who holds the lock of a project.
func (r *reporter) waiting(project string) func(lock.Holder) {
	return func(h lock.Holder) {
		who := fmt.Sprintf("process %d", h.PID)
		if h.PID == 0 {
			who = "another process"
		}
		text := fmt.Sprintf("%s is working on %s; waiting for it to finish", who, project)

		r.mu.Lock()
		defer r.mu.Unlock()
		r.progress(Progress{Time: r.clock.Now(), Step: noStep, Object: project, State: StepWaiting, Text: text})
	}
}

func (r *reporter) step(step plan.Step, state StepState, elapsed time.Duration, err error) {
	r.report(step, state, elapsed, err, false)
}

// skip reports that a step is left out. begun means that it would have waited for a container that was started.
func (r *reporter) skip(step plan.Step, elapsed time.Duration, begun bool) {
	r.report(step, StepSkipped, elapsed, nil, begun)
}

func (r *reporter) report(step plan.Step, state StepState, elapsed time.Duration, err error, begun bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if state != StepStarted {
		r.done++
	}
	r.progress(Progress{Begun: begun, Time: r.clock.Now(), Step: step.Index, Kind: step.Kind, Object: step.Object, Service: step.Service,
		State: state, Text: words(step), Awaited: awaited(step), Elapsed: elapsed, Err: err,
		Done: r.done, Total: r.total, Last: r.last[object(step)] == step.Index, Node: r.node(step)})
}

// exited reports that a container has failed, although its steps may have succeeded.
func (r *reporter) exited(step plan.Step, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.last[object(step)] = noStep // if its wait is canceled now, that is not the last word
	r.progress(Progress{Time: r.clock.Now(), Step: step.Index, Kind: step.Kind, Object: step.Object,
		Service: step.Service, Node: r.node(step), State: StepFailed, Text: words(step), Err: err,
		Done: r.done, Total: r.total, Last: true})
}

// begin passes the plan to the reporter before its steps are reported.
func (r *reporter) begin(p plan.Plan) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.total += len(p.Steps)
	r.last = map[string]int{}
	for _, step := range p.Steps {
		r.last[object(step)] = max(r.last[object(step)], step.Index)
	}
	r.several = map[string]bool{}
	count := map[string]int{}
	for _, o := range p.Outcomes {
		if o.Kind == engine.KindContainer {
			count[o.Service]++
			r.several[o.Service] = count[o.Service] > 1
		}
	}
}

func (r *reporter) node(step plan.Step) string {
	if r.several[step.Service] {
		return fmt.Sprintf("%s-%d", step.Service, step.Number)
	}
	return step.Service
}

// object distinguishes a container from a network with the same name.
func object(step plan.Step) string {
	switch step.Kind {
	case plan.CreateNetwork, plan.RemoveNetwork:
		return engine.KindNetwork + " " + step.Object
	case plan.CreateVolume, plan.RemoveVolume, plan.RecordOptions:
		return engine.KindVolume + " " + step.Object
	}
	return engine.KindContainer + " " + step.Object
}

func words(step plan.Step) string {
	if what := awaited(step); what != "" {
		return step.String() + ": " + what
	}
	return step.String()
}

func awaited(step plan.Step) string {
	if step.Kind != plan.WaitReady || step.OneShot {
		return ""
	}

	what := make([]string, len(step.Probes))
	for i, p := range step.Probes {
		what[i] = p.String()
	}
	return strings.Join(what, ", ")
}

// Result describes what was done.
type Result struct {
	Project  string
	Plan     plan.Plan
	Outcomes []plan.Outcome // the outcome for each container, network and volume; nil after a failure
	Warnings []string
	Duration time.Duration
}

// Changed reports whether anything was changed, or would be changed with DryRun.
func (r Result) Changed() bool { return !r.Plan.Empty() }

// Containers returns the names of the containers with the given change.
func (r Result) Containers(change plan.Change) []string { return r.names("container", change) }

func (r Result) names(kind string, change plan.Change) []string {
	var names []string
	for _, o := range r.Outcomes {
		if o.Kind == kind && o.Change == change {
			names = append(names, o.Name)
		}
	}
	return names
}

// Summary returns a one-line summary: "created 4 containers and 1 network", or "nothing to change".
func (r Result) Summary() string {
	var parts []string
	for _, change := range []plan.Change{plan.Created, plan.Recreated, plan.Started, plan.Restarted, plan.Resumed, plan.Removed} {
		var things []string
		for _, kind := range []string{"container", "network", "volume"} {
			if n := len(r.names(kind, change)); n > 0 {
				things = append(things, plural.Count(n, kind))
			}
		}
		if len(things) > 0 {
			parts = append(parts, string(change)+" "+enumerate(things))
		}
	}

	switch {
	case len(parts) > 0:
		return strings.Join(parts, "; ")
	case slices.ContainsFunc(r.Plan.Steps, func(s plan.Step) bool { return s.Kind == plan.RecordOptions }):
		return "changed only its options"
	}
	return "nothing to change"
}

func enumerate(things []string) string {
	if len(things) < 2 {
		return strings.Join(things, "")
	}
	return strings.Join(things[:len(things)-1], ", ") + " and " + things[len(things)-1]
}
