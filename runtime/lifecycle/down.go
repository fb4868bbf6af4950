package lifecycle

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/plan"
	"github.com/ddsctl/ddsctl/runtime/userdata"
)

// DownOptions configure Down. The zero value removes a teaching lab completely, and keeps the volumes of a user's own
// project.
type DownOptions struct {
	// KeepVolumes also keeps the named volumes of a teaching lab.
	KeepVolumes bool
	// DeleteVolumes deletes a user's volumes. Only the user can ask for that.
	DeleteVolumes bool
	// Private means that the project is a private copy, which goes with all its volumes, whoever has created them.
	Private bool
	// Grace is the grace period for stopping containers. nil means the container's own period if it sets one or has
	// data that outlives the lab, and at most plan.ShortGrace otherwise.
	Grace  *time.Duration
	DryRun bool
	// Unless is an optional function. It is called with the project's state while no other process can change the
	// project. If it returns true, nothing is removed.
	Unless func(engine.State) bool
}

const (
	// manyLeavers is the minimum number of containers that are stopped and removed concurrently, because most of the
	// time is spent waiting for their programs to end. Higher numbers are not faster (thirty containers on two
	// processors: 2.3 s with 8 and with 16, 2.7 s with 64).
	manyLeavers = 16
	// fewLeavers is the maximum for Docker before 28.1. It counts the endpoints of a network, and can lose an update
	// if many containers leave together. It then refuses to remove the empty network until it is restarted:
	// https://github.com/moby/moby/issues/42119. A low number makes that rarer, but cannot rule it out.
	fewLeavers = 4
	// privateLeavers applies to a private copy on such an engine. An experiment removes up to 24 copies, and each
	// could leave a network behind.
	privateLeavers = 1
)

// rounds is how often Down checks again for objects that appeared while it was working.
const rounds = 5

// Down removes everything that ddsctl created for the project, and nothing else; plan.Deletion describes which
// volumes stay. After a failure it continues with everything that does not depend on the failed step.
func (l *Lifecycle) Down(ctx context.Context, project string, options DownOptions, progress func(Progress)) (Result, error) {
	begin := l.options.Clock.Now()
	report := newReporter(progress, l.options)
	result := Result{Project: project}
	if options.DryRun {
		state, err := l.ownState(ctx, project)
		if err != nil {
			return result, err
		}
		if isAttachedToOwnNodes(state) {
			state = helpersOf(state)
		}
		result.Plan = teardown(state, options)
		result.Outcomes = slices.Concat(result.Plan.Outcomes, deletedWithContainers(result.Plan))
		return result, nil
	}
	held, err := l.lock(ctx, project, report)
	if err != nil {
		return result, err
	}
	defer l.release(ctx, held)
	if err := l.quiet(ctx, project, held); err != nil {
		return result, err
	}
	onlyHelpers := false
	var spared []string
	for round := 0; ; round++ {
		state, err := l.ownState(ctx, project)
		if err != nil {
			return result, err
		}
		if round == 0 && options.Unless != nil && options.Unless(state) {
			return result, nil
		}
		if onlyHelpers = onlyHelpers || isAttachedToOwnNodes(state); onlyHelpers {
			state = helpersOf(state)
		}
		state.Volumes = slices.DeleteFunc(state.Volumes, func(v engine.Volume) bool {
			return slices.Contains(spared, v.Name)
		})
		p := teardown(state, options)
		spared = append(spared, sparedData(state, p)...)
		result.Duration = l.options.Clock.Now().Sub(begin)
		if p.Empty() {
			return result, nil
		}
		if round == rounds {
			return result, hint.Wrap(fmt.Errorf("project %s: still not removed after %d attempts: %s", project, rounds, left(state)),
				"another process keeps creating them; run `docker events` to see which")
		}
		result.Plan.Steps = append(result.Plan.Steps, p.Steps...)
		result.Outcomes = append(result.Outcomes, p.Outcomes...)
		run := newRun(l, p, report)
		run.goOn = true
		if l.options.Workers == 0 {
			run.workers = make(chan struct{}, l.leavers(ctx, options.Private))
		}
		err = run.all(ctx)
		result.Warnings = append(result.Warnings, run.unmountedVolumes()...)
		if err != nil {
			result.Outcomes = nil
			return result, err
		}
	}
}

// sparedData returns the names of the user's volumes that a plan keeps. Later rounds must keep them too, although the
// containers that showed whose data they hold are gone by then.
func sparedData(state engine.State, p plan.Plan) []string {
	var names []string
	for _, v := range userdata.Volumes(state) {
		removes := func(s plan.Step) bool { return s.Kind == plan.RemoveVolume && s.ID == v.Name }
		if !slices.ContainsFunc(p.Steps, removes) {
			names = append(names, v.Name)
		}
	}

	return names
}

// isAttachedToOwnNodes reports whether ddsctl is attached to a project of which Docker Compose has taken over only some
// nodes. Detaching must leave the others running too.
func isAttachedToOwnNodes(state engine.State) bool {
	return state.Attached() && userdata.HasOwnNodes(state)
}

// helpersOf returns the helpers of a project with their journal.
func helpersOf(state engine.State) engine.State {
	isNode := func(c engine.Container) bool { return c.Helper() == "" }
	isData := func(v engine.Volume) bool { return v.Labels[engine.LabelAttached] == "" }

	return engine.State{
		Containers: slices.DeleteFunc(slices.Clone(state.Containers), isNode),
		Volumes:    slices.DeleteFunc(slices.Clone(state.Volumes), isData),
	}
}

// leavers returns how many containers may be removed concurrently.
func (l *Lifecycle) leavers(ctx context.Context, isPrivate bool) int {
	switch {
	case !l.mayMiscount(ctx):
		return max(manyLeavers, defaultWorkers())
	case isPrivate:
		return privateLeavers
	}
	return fewLeavers
}

// mayMiscount reports whether the engine counts the endpoints of networks, or is unknown.
func (l *Lifecycle) mayMiscount(ctx context.Context) bool {
	described, ok := l.engine.(interface {
		Info(ctx context.Context) (engine.Info, error)
	})
	if !ok {
		return true
	}

	info, err := described.Info(ctx)
	return err != nil || countsEndpoints(info)
}

// countsEndpoints reports whether the engine is Docker before 28.1, or of an unknown version.
func countsEndpoints(info engine.Info) bool {
	if info.Name != "docker" {
		return false
	}
	var major, minor int
	_, err := fmt.Sscanf(info.Version, "%d.%d", &major, &minor)
	return err != nil || major < 28 || major == 28 && minor < 1
}

func (o DownOptions) deletion() plan.Deletion {
	switch {
	case o.KeepVolumes:
		return plan.DeleteAnonymous
	case o.Private:
		return plan.DeleteAll
	case o.DeleteVolumes:
		return plan.DeleteData
	}

	return plan.DeleteDisposable
}

func teardown(state engine.State, options DownOptions) plan.Plan {
	p := plan.Teardown(state, options.deletion())
	if options.Grace != nil {
		for i := range p.Steps {
			p.Steps[i].Grace = options.Grace
		}
	}
	return p
}

func left(state engine.State) string {
	var names []string
	for _, c := range state.Containers {
		names = append(names, "container "+c.Name)
	}
	for _, n := range state.Networks {
		names = append(names, "network "+n.Name)
	}
	for _, v := range state.Volumes {
		names = append(names, "volume "+v.Name)
	}
	return strings.Join(names, ", ")
}

// gone ignores errors about objects that no longer exist.
func gone(err error) error {
	if errors.Is(err, engine.ErrNotFound) {
		return nil
	}
	return err
}
