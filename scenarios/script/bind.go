package script

import (
	"fmt"
	"slices"

	"github.com/ddsctl/ddsctl/labs/code/workload"
)

// Bind gives the scenario's workloads and changes of traffic their variables and their CSV files, which read returns.
func (s *Scenario) Bind(environment map[string]string, read func(name string) ([]byte, error)) error {
	for i, spec := range s.Workloads {
		var err error
		if s.Workloads[i], err = spec.Bind(environment, read); err != nil {
			return fmt.Errorf("workload %s: %w", spec.WithDefaults().Name, err)
		}
	}
	for _, t := range s.changes() {
		bound, err := workload.Spec{Mix: t.Mix}.Bind(environment, read)
		if err != nil {
			return fmt.Errorf("%s: %w", t.words(), err)
		}
		t.variables = bound.Inputs.Variables
	}
	return nil
}

// Traffic returns everything that the scenario sends: its workloads, and one for each mix that it changes to.
func (s *Scenario) Traffic() []workload.Spec {
	all := slices.Clone(s.Workloads)
	for _, t := range s.changes() {
		if t.Mix != nil {
			all = append(all, t.Change().WithMix(workload.Spec{}))
		}
	}
	return all
}

// changes returns all changes of traffic.
func (s *Scenario) changes() []*Traffic {
	var all []*Traffic
	for _, phase := range s.Phases {
		for i := range phase.Traffic {
			all = append(all, &phase.Traffic[i])
		}
		for _, step := range phase.Steps {
			if step.Traffic != nil {
				all = append(all, step.Traffic)
			}
		}
	}
	return all
}
