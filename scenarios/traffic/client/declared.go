package client

import (
	"context"
	"maps"
	"reflect"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/runtime/control"
)

// methodStartDeclared takes a StartAsk whose Workloads are all that the lab's file declares.
const methodStartDeclared = "traffic.start-declared"

// StartDeclared is like StartOwn, but first makes declared the lab's own workloads: the named ones, or all of them
// without names. Without names, it also restarts running workloads whose declaration has changed, and stops those that
// are no longer declared. It returns the workloads that it has started or stopped.
func (c *Client) StartDeclared(ctx context.Context, declared []workload.Spec, names ...string) ([]Status, error) {
	ask, err := c.pack(ctx, declared)
	if err != nil {
		return nil, err
	}
	ask.Names = names
	var changed []Status
	err = c.to.Call(ctx, methodStartDeclared, ask, &changed)
	return changed, err
}

func (r *Role) startDeclared(_ context.Context, ask StartAsk) ([]Status, error) {
	specs, err := r.unpack(ask)
	if err != nil {
		return nil, err
	}
	before := r.declared()
	own, err := byName(specs)
	if err != nil {
		return nil, &control.Error{Code: control.CodeArguments, Text: err.Error()}
	}
	for name, spec := range own {
		own[name] = withVariablesOf(before[name], spec)
	}
	names, err := known(ask.Names, slices.Sorted(maps.Keys(own)))
	if err != nil {
		return nil, err
	}
	var starting []workload.Spec
	for _, name := range names {
		if len(ask.Names) > 0 || r.needsStart(before[name], own[name]) {
			starting = append(starting, own[name])
		}
	}
	if err := expandable(starting); err != nil {
		return nil, err
	}
	if len(ask.Names) > 0 {
		own = withReplaced(before, starting)
	}
	removed := slices.DeleteFunc(r.runningNames(), func(name string) bool {
		return before[name].Name == "" || own[name].Name != ""
	})
	r.own.Store(&own)
	r.haltAll(removed)
	started, err := r.launchAll(starting)
	return append(started, r.status(removed, false)...), err
}

// makeManual keeps the lab's own workloads with these names from being restored. Without names, it changes all of them.
func (r *Role) makeManual(names []string) {
	own := maps.Clone(r.declared())
	for name, spec := range own {
		spec.Manual = spec.Manual || len(names) == 0 || slices.Contains(names, name)
		own[name] = spec
	}
	r.own.Store(&own)
}

// needsStart reports whether a workload that was not named must be started, or restarted with its new declaration.
func (r *Role) needsStart(before, now workload.Spec) bool {
	if !r.runs(now.Name) {
		return !now.Manual
	}
	before.Manual = now.Manual
	return !reflect.DeepEqual(before, now)
}

// withReplaced returns own with some workloads replaced or added. None of them becomes one that starts with the lab,
// because the user has only asked for it once.
func withReplaced(own map[string]workload.Spec, specs []workload.Spec) map[string]workload.Spec {
	own = maps.Clone(own)
	for _, spec := range specs {
		before, existed := own[spec.Name]
		spec.Manual = spec.Manual || before.Manual || !existed
		own[spec.Name] = spec
	}
	return own
}

// withVariablesOf adds the variables that a workload lacks from its earlier declaration, so that the user need not set
// them again. They can be secret, so they are never sent to another target.
func withVariablesOf(before, now workload.Spec) workload.Spec {
	if !slices.Equal(before.Target, now.Target) {
		return now
	}
	for _, name := range now.Variables() {
		value := before.Inputs.Variables[name]
		if value == "" || now.Inputs.Variables[name] != "" {
			continue
		}
		if now.Inputs.Variables == nil {
			now.Inputs.Variables = map[string]string{}
		}
		now.Inputs.Variables[name] = value
	}
	return now
}
