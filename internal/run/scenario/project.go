package scenario

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/scenarios/live"
	"github.com/ddsctl/ddsctl/scenarios/script"
)

// restoreTimeout limits how long it takes to undo what a scenario has changed in a user's own project.
const restoreTimeout = 2 * time.Minute

// ownProject is a user's own project that existed before the runs, and is left as it was.
type ownProject struct {
	before   workspace.Lab
	replicas map[string]int // by service, at the start of the current run
	switched bool           // a run has needed another variant
}

// withLab calls play once the runs know their lab: a running one, or else a private copy. Afterwards it undoes what the
// runs have done to the lab.
func (r *scenarioRuns) withLab(ctx context.Context, play func() error) error {
	request, err := r.named(ctx)
	if err != nil {
		return err
	}

	kind := workspace.KeptIf(r.options.Keep)
	return r.ws.ForTest(ctx, request, kind, func(ws *workspace.Workspace, lab workspace.Request) error {
		r.ws, r.lab = ws, lab
		defer r.end(ctx)
		return play()
	})
}

// request returns the request for the lab of an entry.
func (r *scenarioRuns) request(entry script.Compare) workspace.Request {
	request := r.lab
	if !request.AnyVariant {
		request.Source.Variant = r.source(entry).Variant
	}
	if r.started != nil { // each run gets it as its files describe it
		request.IfRunning = workspace.Update
	}
	return request
}

// named returns the request for the lab that the scenario and the flags name.
func (r *scenarioRuns) named(ctx context.Context) (workspace.Request, error) {
	request := workspace.Request{Ref: r.found.Lab(), Source: r.source(script.Compare{}), IfRunning: workspace.Adapt}
	request.Source.Name = r.options.Name
	request.AnyVariant = !namesVariant(r.found.Scenario)
	if r.ws.Named == "" {
		return request, nil
	}

	if r.options.Name != "" {
		return request, exit.Usagef("use either --lab or --name, not both")
	}
	lab, err := r.ws.Lookup(ctx, r.ws.Named)
	if err != nil {
		return request, err
	}
	request.Source.Name = lab.Name

	// A project that the user has chosen keeps its own files, even if the scenario is in another checkout.
	if files, err := workspace.Read(ctx, request.Ref); err == nil && !lab.Disposable() && !lab.Attached() {
		if files.Slug == lab.Slug && !files.Disposable() {
			request.Ref = lab.Ref()
		}
	}

	return request, nil
}

func namesVariant(s *script.Scenario) bool {
	return s.Variant != "" || slices.ContainsFunc(s.Compare, func(c script.Compare) bool { return c.Variant != "" })
}

// remember notes what Ensure has done, so that end can undo it, and tells the user which files the run is about.
func (r *scenarioRuns) remember(ctx context.Context, up *workspace.Ensured, failure error) {
	if up.Started() {
		r.started = up
	}
	if r.started != nil || !up.Reached() {
		return
	}
	if failure == nil {
		up.SayReplacedCopy()
	}
	if up.Files.Disposable() {
		return
	}

	first := r.project == nil
	if first {
		r.project = &ownProject{before: up.Before}
	}
	r.project.replicas = up.Lab.State.Replicas()

	switch name := up.Lab.Name; {
	case !up.Kept && !r.project.switched:
		r.project.switched = true
		r.ws.Say("note: the scenario switches the variant of %s, and switches back at its end", name)
	case up.Kept && first && failure == nil:
		if services := r.ws.Outdated(ctx, up.Lab); len(services) > 0 {
			r.ws.Say("note: %s is used as it is running, although its files differ for %s; "+
				"`ddsctl lab apply %[1]s` applies them", name, strings.Join(services, ", "))
		}
	}
}

// scaleBack undoes the scale steps of a run in a user's own project, even if ctx has ended.
func (r *scenarioRuns) scaleBack(ctx context.Context, lab *live.Lab) {
	if r.project == nil {
		return
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), restoreTimeout)
	defer cancel()

	counts := map[string]int{}
	for _, phase := range r.found.Scenario.Phases {
		for _, step := range phase.Steps {
			for service := range step.Scale {
				counts[service] = r.project.replicas[service]
			}
		}
	}
	if len(counts) == 0 {
		return
	}

	if err := lab.Scale(ctx, counts); err != nil {
		r.ws.Warn("restore the number of nodes: " + err.Error())
	}
}

// end removes a lab that was started for the runs, or restores a user's own project.
func (r *scenarioRuns) end(ctx context.Context) {
	var err error
	switch {
	case r.started != nil && !r.options.Keep:
		err = r.started.Cleanup(ctx)
	case r.project != nil:
		err = r.project.restore(ctx, r.ws)
	}

	if err != nil {
		r.ws.Say("%v", err)
	}
}

// restore gives the project its variant and its number of nodes back, and stops traffic that it was started without. It
// does so even if ctx has ended.
func (p *ownProject) restore(ctx context.Context, ws *workspace.Workspace) error {
	request := p.before.Again()
	if !p.switched && !request.Source.NoTraffic {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), restoreTimeout)
	defer cancel()

	request.IfRunning, request.Quiet = workspace.Adapt, true
	up, err := ws.Ensure(ctx, request)
	if err == nil && p.switched {
		request.Scale = p.before.State.Replicas()
		maps.DeleteFunc(request.Scale, func(service string, _ int) bool {
			_, declared := up.Files.Project.Services[service]
			return !declared
		})
		request.IfRunning = workspace.Update
		_, err = ws.Ensure(ctx, request)
	}
	if err != nil {
		return fmt.Errorf("restore %s after the scenario: %w", p.before.Name, err)
	}

	return ws.RemoveVariantImages(ctx, p.before.Name)
}
