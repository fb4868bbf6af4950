package workspace

import (
	"context"
	"maps"
	"os"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/runtime/helper"
)

// settleVariables removes from a request those variables of the lab's start that must not apply any more: all of them
// on request, and otherwise those that the user has since given a value in an env file.
func (ws *Workspace) settleVariables(ctx context.Context, r *Request) error {
	source, was := &r.Source, r.Source.started
	if r.ResetVariables {
		source.started = nil
	}
	if !source.shellFirst || len(source.started.unset()) == 0 {
		return nil
	}

	stored, err := was.read(ctx)
	if err != nil {
		return err
	}
	environment, err := source.variables(ctx)
	if err != nil {
		return err
	}

	kept := helper.StartVariables{Values: map[string]string{}, Overridden: stored.Overridden}
	maps.Copy(kept.Values, stored.Values)
	for _, name := range was.unset() {
		now, defined := source.envFileValue(ctx, r.Ref, environment, name)
		then, wasDefined := stored.Overridden[name]
		edited := stored.Overridden != nil && (!wasDefined || now != then)
		if defined && (edited || source.envFilesFirst) {
			delete(kept.Values, name)
			ws.Say("note: %s now has its value from the env file, not the one that %s was started with",
				name, was.project)
		}
	}

	names := slices.Sorted(maps.Keys(kept.Values))
	source.started = &startVariables{engine: was.engine, project: was.project, names: names, stored: kept}

	return nil
}

// envFileValue returns the value that a variable gets from the lab's env files if the environment lacks it.
func (o Source) envFileValue(
	ctx context.Context, ref string, environment map[string]string, name string,
) (value string, defined bool) {
	environment = maps.Clone(environment)
	delete(environment, name)

	o.Lenient = true
	lab, err := o.readWith(ctx, ref, environment)
	if err != nil { // the files require the variable; Open reports any other cause
		return "", false
	}
	value, defined = lab.Project.Environment[name]

	return value, defined
}

// withVariables returns the project with the variables that one of its helpers is to store.
func (e *Ensured) withVariables(ctx context.Context, r Request, project *types.Project) (*types.Project, error) {
	if _, canRead := e.ws.client.(fileReader); !canRead {
		return project, nil
	}

	used, err := r.Source.usedVariables(ctx, r.Ref, e.Files)
	if err != nil || len(used) == 0 {
		return project, err
	}
	overridden, err := r.Source.overridden(ctx, r.Ref, used)
	if err != nil {
		return nil, err
	}

	variables := helper.StartVariables{Values: used, Overridden: overridden}
	if r.Source.shellFirst || (!r.Quiet && !e.Kept && r.Scale == nil) {
		e.sayKept(variables)
	}

	return helper.WithStartVariables(project, variables), nil
}

// overridden returns helper.StartVariables.Overridden for the variables in use.
func (o Source) overridden(ctx context.Context, ref string, used map[string]string) (map[string]string, error) {
	environment, err := o.variables(ctx)
	if err != nil {
		return nil, err
	}

	var stored helper.StartVariables
	if o.started != nil && !o.shellFirst { // an edit since the start is still waiting for `lab apply`
		if stored, err = o.started.read(ctx); err != nil {
			return nil, err
		}
	}

	overridden := map[string]string{}
	for name := range used {
		value, defined := stored.Overridden[name]
		if _, kept := stored.Values[name]; !kept || stored.Overridden == nil {
			value, defined = o.envFileValue(ctx, ref, environment, name)
		}
		if defined {
			overridden[name] = value
		}
	}

	return overridden, nil
}

// sayKept names the variables whose values do not come from this shell, and tells how to drop them.
func (e *Ensured) sayKept(variables helper.StartVariables) {
	var kept, overriding []string
	for _, name := range slices.Sorted(maps.Keys(variables.Values)) {
		if value, set := os.LookupEnv(name); set && value == variables.Values[name] {
			continue
		}
		kept = append(kept, name)
		if _, overrides := variables.Overridden[name]; overrides {
			overriding = append(overriding, name)
		}
	}
	if len(kept) == 0 {
		return
	}

	e.ws.Say("note: %s keeps the variables that it was started with: %s", e.Lab.Name, strings.Join(kept, ", "))
	if len(overriding) > 0 {
		e.ws.Say("note: that overrides the env file for %s", strings.Join(overriding, ", "))
	}
	e.ws.Say("note: `ddsctl lab apply %s --reset-variables` drops them", e.Lab.Name)
}
