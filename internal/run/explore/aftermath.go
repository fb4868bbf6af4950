package explore

import (
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/scenarios/explore"
)

// describe adds what the exploration needs to know about a running lab. definition may be nil.
func (o *Options) describe(running workspace.Lab, definition *labs.Lab) {
	if running.Attached() { // `ddsctl lab restart` only changes its own labs
		containers, names := map[string]string{}, engine.NodeNames(running.State.Containers)
		for _, c := range running.State.Containers {
			containers[names[c.ID]] = c.Name
		}
		o.Repair = func(nodes []string) string {
			words := []string{"docker", "restart"}
			for _, node := range nodes {
				words = append(words, containers[node])
			}
			return strings.Join(words, " ")
		}
	}
	if definition == nil {
		return
	}
	if definition.Format != nil {
		o.Invariants = definition.Format.Invariants
	}
	o.DependsOn = map[string][]string{}
	for name, service := range definition.Project.Services {
		o.DependsOn[name] = slices.Sorted(maps.Keys(service.DependsOn))
	}
}

// tellAftermath prints what could not be confirmed or checked, and what is still wrong with the lab.
func tellAftermath(con *console.Console, r explore.Result) {
	for _, v := range r.BrokenBefore {
		consequence := "no fault could be judged by it"
		checked := func(o explore.Outcome) bool { return !slices.Contains(o.Unchecked, v.Invariant) }
		if slices.ContainsFunc(r.Outcomes, checked) {
			consequence = "faults were judged by the change"
		}
		con.Say("%q did not hold in the beginning (measured: %s), so %s", v.Invariant, v.Measured, consequence)
	}
	for _, f := range r.Unconfirmed {
		con.Say("\nseen in only one of two tries: %s", f.Text)
	}
	unchecked := map[string][]string{}
	for _, o := range r.Outcomes {
		for _, name := range o.Unchecked {
			unchecked[name] = append(unchecked[name], o.Words())
		}
	}
	for _, name := range slices.Sorted(maps.Keys(unchecked)) {
		con.Say("%q could not be checked after %s: it did not hold before, or could not be measured", name, strings.Join(unchecked[name], ", "))
	}
	if r.Broken != "" {
		con.Say("\n%s is left broken: %s", r.Project, r.Broken)
	}
	if r.Repair != "" {
		con.Say("to repair its nodes: %s", r.Repair)
	}
}
