package scenario

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/scenarios/live"
	"github.com/ddsctl/ddsctl/scenarios/script"
)

// scaleBackTimeout limits how long it takes to undo the scale steps of a run.
const scaleBackTimeout = 2 * time.Minute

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
	request.Loan = &workspace.Loan{Scales: len(scaleSteps(r.found.Scenario)) > 0}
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

func scaleSteps(s *script.Scenario) (all []map[string]int) {
	for _, phase := range s.Phases {
		for _, step := range phase.Steps {
			if step.Scale != nil {
				all = append(all, step.Scale)
			}
		}
	}
	return all
}

// remember notes what Ensure has done, so that it can be undone, and tells the user which design the run tests.
func (r *scenarioRuns) remember(ctx context.Context, up *workspace.Ensured, failure error) {
	if up.Started() {
		r.started = up
	}
	if r.started != nil || !up.Reached() || failure != nil {
		return
	}

	name, first := up.Lab.Name, r.replicas == nil
	r.replicas = up.Lab.State.Replicas()
	if !up.Kept || !first {
		return
	}

	if up.Files.Disposable() {
		r.ws.Say("note: the scenario tests %s as it is running: %s, with the files in %s",
			name, designOf(up.Files.Variant), placeOf(up.Files))
	}
	if services := r.ws.Outdated(ctx, up.Lab); len(services) > 0 {
		r.ws.Say("note: %s is used as it is running, although its files differ for %s; "+
			"`ddsctl lab apply %[1]s` applies them", name, strings.Join(services, ", "))
	}
}

// scaleBack undoes the scale steps of a run in a lab that existed before, even if ctx has ended.
func (r *scenarioRuns) scaleBack(ctx context.Context, lab *live.Lab) {
	counts := map[string]int{}
	for _, step := range scaleSteps(r.found.Scenario) {
		for service := range step {
			counts[service] = r.replicas[service]
		}
	}
	if r.replicas == nil || len(counts) == 0 {
		return
	}

	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), scaleBackTimeout)
	defer cancel()
	if err := lab.Scale(ctx, counts); err != nil {
		r.ws.Warn("restore the number of nodes: " + err.Error())
	}
}

// end removes a lab that was started for the runs, or restores one that existed before.
func (r *scenarioRuns) end(ctx context.Context) {
	err := r.lab.Loan.End(ctx, r.ws)
	if r.started != nil && !r.options.Keep {
		err = r.started.Cleanup(ctx)
	}

	if err != nil {
		r.ws.Say("%v", err)
	}
}

func designOf(variant string) string {
	if variant == "" {
		return "the lab without a variant"
	}
	return "the variant " + variant
}

func placeOf(lab *labs.Lab) string {
	if lab.Source == labs.SourceCatalogue {
		return "the catalogue"
	}
	return lab.Source
}
